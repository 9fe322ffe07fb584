package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.containers.machines.qemu.Snapshot;

/// The snapshot from which the next start of a VM resumes.
///
/// @param disk that it had then
/// @param until by `System.nanoTime`; later it is of no use
/// @param begun set once, by that start or by who gives it up before
record Restoration(Snapshot snapshot, StoredDisk disk, long until, AtomicBoolean begun, CompletableFuture<Void> done) {
    /// Until that start. A node that has others before it may need a minute.
    private static final Duration SOON = Duration.ofMinutes(3);

    Restoration(Snapshot snapshot, StoredDisk disk) {
        this(snapshot, disk, System.nanoTime() + SOON.toNanos(), new AtomicBoolean(), new CompletableFuture<>());
    }

    /// @return false if somebody else did
    boolean begin() {
        return begun.compareAndSet(false, true);
    }

    boolean isTooLate() {
        return System.nanoTime() - until > 0;
    }

    void check() throws IOException {
        if (isTooLate()) {
            throw new IOException("too much time has passed");
        }
    }
}
