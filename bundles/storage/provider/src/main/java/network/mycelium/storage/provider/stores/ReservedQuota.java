package network.mycelium.storage.provider.stores;

import java.lang.System.Logger.Level;
import java.util.Map;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;
import network.mycelium.storage.StorageFullException;

/// What a store may take of the node's disk, reserved while it is open: so all quotas together promise no more
/// than there is. Used under the lock of the registry.
final class ReservedQuota implements AutoCloseable {
    private static final long SMALL_DISK = 4L << 30;
    private static final int SMALL_SHARE = 64;

    private final StoreFolder folder;
    private final Resources resources;
    /// Null while nothing is reserved.
    private Reservation reservation;

    ReservedQuota(StoreFolder folder, Resources resources) {
        this.folder = folder;
        this.resources = resources;
    }

    /// What a store reserves. The quotas that bundles give their logs are limits that they rarely reach, and a few of
    /// them exceed a small disk, on which such a log therefore reserves only a share.
    ///
    /// @param disk the size of the file system; 0 if it is unknown
    static long bytes(StoreFolder.Description store, long disk) {
        boolean shared = disk > 0 && disk < SMALL_DISK && store.kind().equals("log") && store.operatorQuota() == 0;
        return shared ? Math.min(store.quota(), disk / SMALL_SHARE) : store.effective();
    }

    /// Of a store that holds something already: it opens in any case, for what is there must be had.
    void takeOrWarn(long quota) {
        try {
            take(quota);
        } catch (StorageFullException e) {
            System.getLogger(ReservedQuota.class.getName())
                    .log(Level.WARNING, "opened all the same, and the disk may be full first: {0}", e.getMessage());
        }
    }

    /// @throws StorageFullException if it is more than what is free; then all stays as it was
    void take(long quota) {
        Map<Resource, Long> disk = Map.of(Resource.DISK, quota);
        try {
            if (reservation == null) {
                reservation = resources.reserve("store " + folder.name() + " of " + folder.bundle(), disk);
            } else {
                reservation.change(disk);
            }
        } catch (ResourcesException e) {
            throw new StorageFullException(folder.title() + " cannot have its quota: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        if (reservation != null) {
            reservation.close();
        }
    }
}
