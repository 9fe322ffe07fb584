package network.mycelium.containers.provider.machine;

import java.io.Flushable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateUnavailableException;
import network.mycelium.containers.core.DiskOrder;
import network.mycelium.containers.provider.machine.StoredDisk.Lineage;

/// Decides which disk a VM runs from, and records it on this node and with the director in a crash-safe order.
/// Thread-safe.
record DiskOwnership(MachineDisks disks, InstanceStates states) {
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofMillis(250);

    /// The disk that a deployment asks for.
    ///
    /// @param order the operator's last order, as [DiskOrder#text]; empty if there was none
    record Claim(String deployment, String machine, String image, String order) {
        String key() {
            return MachineEngine.key(deployment);
        }
    }

    /// What a VM may start from.
    ///
    /// @param disk empty for a new disk
    /// @param isOrdered whether an operator's order is being carried out
    record Choice(StateBinding binding, Optional<StoredDisk> disk, boolean isOrdered) {}

    /// Changes nothing.
    ///
    /// @throws StateUnavailableException if the VM must not start on this node
    Choice choose(Claim claim) throws IOException {
        StateBinding binding = states.acquire(claim.key());
        Optional<StoredDisk> primary = disks.primary(claim.machine());
        if (!claim.order().isEmpty()
                && primary.filter(disk -> disk.lineage().order().equals(claim.order()))
                        .isEmpty()) {
            return new Choice(binding, ordered(claim, binding, primary), true);
        }
        if (binding.start() == Start.EMPTY && claim.order().isEmpty()) {
            return new Choice(binding, Optional.empty(), true);
        }
        Optional<StoredDisk> usable = primary.filter(disk -> StoredDisk.isOf(disk.id(), claim.image()));
        if (usable.isEmpty() && binding.start() == Start.EXISTING) {
            throw unavailable(claim, primary.isEmpty() ? "its disk is missing" : "its disk is of another image");
        }
        if (usable.filter(disk -> disk.state() == StoredDisk.State.COPY).isPresent()) {
            throw unavailable(claim, "this node has only a standby's copy of its disk");
        }
        return new Choice(binding, usable, false);
    }

    private Optional<StoredDisk> ordered(Claim claim, StateBinding binding, Optional<StoredDisk> primary)
            throws IOException {
        Optional<String> id = DiskOrder.parse(claim.order()).disk();
        if (id.isPresent()) {
            return Optional.of(disks.find(claim.machine(), id.get())
                    .filter(disk -> StoredDisk.isOf(disk.id(), claim.image()))
                    .orElseThrow(() -> unavailable(claim, "the chosen disk %s is missing".formatted(id.get()))));
        }
        // The order may have been carried out long ago, on a disk that was lost since.
        if (primary.isEmpty() && binding.start() == Start.EXISTING) {
            throw unavailable(claim, "its disk is missing");
        }
        return Optional.empty();
    }

    private static StateUnavailableException unavailable(Claim claim, String why) {
        return new StateUnavailableException(
                "%s; see `vm disks %s`, then `vm use-disk` or `vm reset`".formatted(why, claim.deployment()));
    }

    /// Waits until this node may use the disk. A node that has just booted must first sync with the network.
    void await(Claim claim) throws IOException, InterruptedException {
        long until = System.nanoTime() + SYNC_TIMEOUT.toNanos();
        while (true) {
            try {
                states.acquire(claim.key());
                return;
            } catch (StateUnavailableException e) {
                if (System.nanoTime() - until > 0) {
                    throw e;
                }
                Thread.sleep(RETRY);
            }
        }
    }

    /// The disk to start from, which is created if need be.
    StoredDisk select(Claim claim) throws IOException {
        Optional<StoredDisk> chosen = choose(claim).disk();
        return chosen.isPresent() ? chosen.get() : create(claim);
    }

    private StoredDisk create(Claim claim) throws IOException {
        StoredDisk disk = disks.create(claim.machine(), claim.image(), Lineage.NONE);
        disks.deployment(claim.machine(), claim.deployment());
        return disk;
    }

    /// The disk that a standby receives into.
    StoredDisk beginCopy(Claim claim, Lineage source) throws IOException {
        StoredDisk copy = disks.beginCopy(claim.machine(), claim.image(), source);
        disks.deployment(claim.machine(), claim.deployment());
        return copy;
    }

    /// Flushes a standby's disk, and records that it is complete.
    void completeCopy(StoredDisk copy, Flushable content) throws IOException {
        content.flush();
        disks.completeCopy(copy);
    }

    /// Makes a selected or restored disk the current one. The VM must not be reachable before this returns.
    StoredDisk start(Claim claim, StoredDisk disk, Flushable content) throws IOException {
        content.flush();
        states.acquire(claim.key());
        StoredDisk owned = disks.own(disk, claim.image(), claim.order(), false);
        states.commit(claim.key());
        return owned;
    }

    /// Makes a standby's disk the current one. The guest has flushed writes that only this node's page cache has, and
    /// will not flush them again, so the disk is made durable before ownership passes.
    StoredDisk takeOver(Claim claim, StoredDisk copy, Flushable content, long token) throws IOException {
        completeCopy(copy, content);
        states.takeOver(claim.key(), token);
        return disks.own(copy, claim.image(), claim.order(), true);
    }
}
