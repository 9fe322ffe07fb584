package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.mirror.CopyNodes;
import network.mycelium.containers.core.mirror.VolumeWriter;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.node.command.Sizes;
import network.mycelium.support.thread.Uninterruptible;

/// A replicated volume that this node writes. It may wait for its other copies before it is mounted. Thread-safe.
final class ActiveVolume implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ActiveVolume.class.getName());
    /// How long a start waits for copies beyond `minCopies`. Other nodes may have to load the component first.
    private static final Duration FIRST_COPIES = Duration.ofSeconds(60);

    private static final Duration COMPARISON = Duration.ofSeconds(5);

    final VolumeName name;
    final Volume volume;
    final Mirroring mirroring;
    final MirroredDevice device;
    private final ReplicatedCopies copies;
    private final Supplier<CopyNodes> nodes;
    private final boolean isNew;
    private final long begun = System.nanoTime();
    private volatile DeviceMount mount;
    private volatile boolean isUsed;
    private boolean closed;

    ActiveVolume(
            VolumeName name,
            Volume volume,
            MirroredDevice device,
            ReplicatedCopies copies,
            Supplier<CopyNodes> nodes,
            boolean isNew) {
        this.name = name;
        this.volume = volume;
        this.mirroring = volume.mirroring().orElseThrow();
        this.device = device;
        this.copies = copies;
        this.nodes = nodes;
        this.isNew = isNew;
    }

    /// Why it cannot be mounted yet; empty if it can.
    Optional<String> awaited() {
        MirroredDevice.Status status = device.status();
        if (status.current() < mirroring.minCopies()) {
            return Optional.of("%s has %d of the %d in-sync copies that minCopies requires: %s"
                    .formatted(name, status.current(), mirroring.minCopies(), reasons()));
        }
        Set<String> reachable = nodes.get().reachable();
        boolean isSettling = status.isCommitting()
                || (status.current() < mirroring.wanted()
                        && status.members().stream()
                                .filter(one -> isNew || status.record().inSync().contains(one.peer()))
                                .anyMatch(one -> !one.current() && reachable.contains(one.peer())));
        return isSettling && System.nanoTime() - begun < (isNew ? FIRST_COPIES : COMPARISON).toNanos()
                ? Optional.of("is %s the copies of %s".formatted(isNew ? "creating" : "comparing", name))
                : Optional.empty();
    }

    /// A phrase for each member that is not in sync.
    List<String> lagging() {
        Set<String> reachable = nodes.get().reachable();
        return device.status().members().stream()
                .filter(one -> !one.current())
                .map(one -> copies.nodes.name(one.peer()) + " " + state(one, reachable.contains(one.peer())))
                .toList();
    }

    static String state(VolumeWriter.Member member, boolean isReachable) {
        if (member.connected()) {
            return "is rebuilding, with %s left".formatted(Sizes.text(member.bytesLeft()));
        }
        return !isReachable
                ? "is unreachable"
                : member.problem().isEmpty() ? "is connecting" : "has failed: " + member.problem();
    }

    /// Why it has too few copies.
    String reasons() {
        List<String> lagging = lagging();
        return lagging.isEmpty() ? "no other node can store a copy" : String.join("; ", lagging);
    }

    /// With fewer in-sync copies it is degraded.
    int expected() {
        return mirroring.expected(nodes.get().selected().size());
    }

    /// Call it on a platform thread.
    synchronized DeviceMount mount(Path runtime, Optional<byte[]> key) throws IOException {
        if (closed) {
            throw new IOException("The volume %s was closed: %s"
                    .formatted(name, device.status().failure()));
        }
        String text = name.toString();
        mount = DeviceMount.open(runtime, copies.store.mountPoint(text), device, copies.store.image(text), key);
        return mount;
    }

    /// From now on its container closes it.
    void use() {
        isUsed = true;
    }

    boolean isUsed() {
        return isUsed;
    }

    /// Bytes that its files take; empty unless it is mounted. The kernel answers without a disk access.
    Optional<Long> used() {
        try {
            if (mount != null) {
                FileStore files = Files.getFileStore(copies.store.mountPoint(name.toString()));
                return Optional.of(files.getTotalSpace() - files.getUnallocatedSpace());
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The volume is being unmounted", e);
        }
        return Optional.empty();
    }

    void sync() throws IOException {
        DeviceMount mounted = mount;
        if (mounted != null) {
            mounted.sync();
        }
    }

    /// For one whose device has failed. A container that gets it meanwhile is restarted for that failure.
    void closeIfUnused() {
        if (!isUsed) {
            close();
        }
    }

    /// Writes what is cached to the in-sync copies, and unmounts. Closing twice does nothing.
    @Override
    public void close() {
        device.mayWait(false);
        Uninterruptible.run("volume-unmount", () -> {
            synchronized (this) {
                if (!closed) {
                    closed = true;
                    DeviceMount mounted = mount;
                    mount = null;
                    try (device) {
                        if (mounted != null) {
                            mounted.close();
                        }
                        device.flush();
                    } catch (IOException e) {
                        LOG.log(Level.INFO, "{0} is closed without its unsynced writes: {1}", name, e.getMessage());
                    } finally {
                        copies.active.remove(name.toString(), this);
                    }
                }
            }
        });
    }
}
