package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.component.state.StateUnavailableException;
import network.mycelium.containers.provider.machine.DiskOwnership.Choice;
import network.mycelium.containers.provider.machine.DiskOwnership.Claim;

/// Decides whether this node may start a VM from disk, and says why not. One thread at a time.
///
/// The node must own the current disk, and its standbys must have reported. A standby may have taken over and
/// acknowledged writes just before it failed, so that no other node knows of it.
final class StartGate {
    /// A reachable node has published its records by then.
    static final Duration SYNC = Duration.ofSeconds(5);
    /// A VM that waits longer is reported as failed.
    static final Duration GRACE = Duration.ofSeconds(20);

    private final DiskOwnership ownership;
    private final Supplier<List<NodeReport>> nodes;
    private final LongSupplier nanos;
    private final Map<String, Long> reachableSince = new HashMap<>();
    private long notBefore;
    private long lastRan;
    private String reason = "";
    private String incompatibility = "";

    /// @param nanos a clock, as [System#nanoTime]
    StartGate(DiskOwnership ownership, Supplier<List<NodeReport>> nodes, LongSupplier nanos) {
        this.ownership = ownership;
        this.nodes = nodes;
        this.nanos = nanos;
        this.notBefore = nanos.getAsLong();
        this.lastRan = notBefore;
    }

    boolean isOpen(Claim claim) throws IOException {
        try {
            Choice choice = ownership.choose(claim);
            reason = choice.isOrdered() ? "" : awaitedStandby(choice.binding().standbys());
        } catch (StateUnavailableException e) {
            reason = e.getMessage();
        }
        return reason.isEmpty() && !isPaused();
    }

    private String awaitedStandby(List<String> standbys) {
        long now = nanos.getAsLong();
        reachableSince.keySet().retainAll(standbys);
        String awaited = "";
        for (String standby : standbys) {
            Optional<NodeReport> report = nodes.get().stream()
                    .filter(node -> node.peer().equals(standby))
                    .findFirst();
            if (report.filter(NodeReport::alive).isEmpty()) {
                reachableSince.remove(standby);
            } else if (now - reachableSince.computeIfAbsent(standby, peer -> now) >= SYNC.toNanos()) {
                continue;
            }
            awaited = "its standby %s may have a newer disk; wait for that node, or run `vm use-disk`"
                    .formatted(report.map(NodeReport::name).orElse(standby));
        }
        return awaited;
    }

    /// Records why this node cannot resume the running VM. [#health] reports it, so the director chooses another node.
    ///
    /// @throws IOException unless that is empty
    void admitStandby(String why) throws IOException {
        incompatibility = why;
        if (!why.isEmpty()) {
            throw new IOException(why);
        }
    }

    /// The health of a node that neither runs the VM nor receives it.
    Health health(boolean runsElsewhere, String document) {
        if (runsElsewhere) {
            lastRan = nanos.getAsLong();
            return incompatibility.isEmpty()
                    ? new Health(State.STARTING, "it waits to receive the VM's memory and disk", document)
                    : new Health(State.UNFIT, incompatibility, document);
        }
        // Its next boot may have other hardware.
        incompatibility = "";
        if (reason.isEmpty()) {
            return new Health(State.STARTING, "it waits for its fencing lease", document);
        }
        boolean isLate = nanos.getAsLong() - lastRan >= GRACE.toNanos();
        return new Health(isLate ? State.FAILED : State.STARTING, reason, document);
    }

    /// Leaves the standby time to take over.
    void pause(Duration time) {
        notBefore = nanos.getAsLong() + time.toNanos();
    }

    boolean isPaused() {
        return nanos.getAsLong() - notBefore < 0;
    }

    /// The VM ran until now, so earlier reports of its standbys do not count.
    void reset() {
        reachableSince.clear();
        lastRan = nanos.getAsLong();
    }
}
