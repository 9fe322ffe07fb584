package network.mycelium.storage.provider.stores;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;
import network.mycelium.storage.StorageFullException;

/// The disk space that an open store reserves: what it uses, or the quota that an operator has set for it. The quota
/// that a bundle gives its store is only a limit. Few stores reach it, and together they exceed a small disk.
/// Thread-safe.
final class ReservedQuota implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ReservedQuota.class.getName());

    private final StoreFolder folder;
    private final Resources resources;
    /// Null while nothing is reserved.
    private Reservation reservation;
    private long operatorQuota;
    private boolean warned;
    private boolean closed;

    /// @param operatorQuota 0 if there is none
    ReservedQuota(StoreFolder folder, Resources resources, long operatorQuota) {
        this.folder = folder;
        this.resources = resources;
        this.operatorQuota = operatorQuota;
    }

    /// Follows the size of the store's files. Never fails: only a full disk stops a store.
    synchronized void update() {
        if (closed) {
            return;
        }
        try {
            reserve(operatorQuota > 0 ? operatorQuota : Math.max(1, folder.bytes()));
            warned = false;
        } catch (ResourcesException e) {
            LOG.log(warned ? Level.DEBUG : Level.WARNING, "the disk may be full soon: {0}", e.getMessage());
            warned = true;
        } catch (IOException | UncheckedIOException | IllegalStateException e) {
            LOG.log(Level.DEBUG, "the reservation follows with the next segment", e);
        }
    }

    /// @param quota 0 for none
    /// @throws StorageFullException if it is more than what is free; then all stays as it was
    synchronized void operatorQuota(long quota) {
        try {
            if (quota > 0) {
                reserve(quota);
            }
        } catch (ResourcesException e) {
            throw new StorageFullException(folder.title() + " cannot have its quota: " + e.getMessage(), e);
        }
        operatorQuota = quota;
        update();
    }

    private void reserve(long bytes) throws ResourcesException {
        Map<Resource, Long> disk = Map.of(Resource.DISK, bytes);
        if (reservation == null) {
            reservation = resources.reserve("store " + folder.name() + " of " + folder.bundle(), disk);
        } else {
            reservation.change(disk);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (reservation != null) {
            reservation.close();
        }
    }
}
