package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.containers.machines.qemu.Snapshot;
import network.mycelium.spores.service.Registration;

/// What the next start of a machine is to go on from.
///
/// @param disk that it had then
/// @param told has others wait for that start
/// @param until by `System.nanoTime`; later it is of no use
/// @param begun set once, by that start or by who gives it up before
record Restoration(
        Snapshot snapshot,
        Path disk,
        Optional<Registration> told,
        long until,
        AtomicBoolean begun,
        CompletableFuture<Void> done) {
    /// Until that start. A node that has others before it may need a minute.
    private static final Duration SOON = Duration.ofMinutes(3);

    Restoration(Snapshot snapshot, Path disk, Optional<Registration> told) {
        this(snapshot, disk, told, System.nanoTime() + SOON.toNanos(), new AtomicBoolean(), new CompletableFuture<>());
    }

    /// @return false if somebody else did
    boolean begin() {
        return begun.compareAndSet(false, true);
    }

    /// Whether others wait for a start that would be too late.
    boolean keepsOthersInVain() {
        return told.isPresent() && isTooLate();
    }

    private boolean isTooLate() {
        return System.nanoTime() - until > 0;
    }

    void check() throws IOException {
        if (isTooLate()) {
            throw new IOException("too much time has passed");
        }
    }
}
