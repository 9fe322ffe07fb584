package network.mycelium.component.director;

import static network.mycelium.component.director.StatefulNetwork.KEY;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.State;
import network.mycelium.component.director.StatefulNetwork.Node;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateHolder;
import network.mycelium.component.state.StateUnavailableException;

/// A model of one node's part of a workload that stores values. It uses the state API as its real counterpart does.
final class StatefulWorkload implements StateHolder {
    static final long SAVE_MILLIS = 60_000;
    static final String PATH = "/srv/db";

    enum Kind {
        LOCAL_VOLUME(State.Kind.PER_REPLICA, Once.NO, 1),
        HOST_PATH(State.Kind.PER_REPLICA, Once.NO, 1),
        /// Signed by a version that did not pin host paths.
        UNDECLARED_HOST_PATH(State.Kind.NONE, Once.NO, 1),
        NETWORK_VOLUME(State.Kind.NONE, Once.FENCED, 1),
        VM_DISK(State.Kind.PER_REPLICA, Once.NO, 1),
        REPLICATED_VM(State.Kind.REPLICATED, Once.NO, 2);

        final State.Kind state;
        final Once once;
        final int places;

        Kind(State.Kind state, Once once, int places) {
            this.state = state;
            this.once = once;
            this.places = places;
        }

        boolean isPath() {
            return this == HOST_PATH || this == UNDECLARED_HOST_PATH;
        }

        State declared() {
            return this == HOST_PATH
                    ? new State(state, List.of(), Optional.of(List.of(new SharedData(PATH, true))))
                    : State.of(state);
        }
    }

    private final Kind kind;
    private final Node node;
    private final StatefulNetwork network;
    /// Null while this node has no copy.
    Set<String> data;
    /// What an earlier version wrote to a host path, of which it kept no record. Null if nothing.
    Set<String> unrecorded;
    /// What an empty start set aside.
    final List<Set<String>> retained = new ArrayList<>();
    boolean serving;
    /// It reports no copy, although it may have one.
    boolean scanning;
    /// Why it does not start.
    String problem = "";
    private long writtenMillis;
    private long savedMillis;
    /// The node that gets each write too; null if there is none.
    private Node standby;

    StatefulWorkload(Kind kind, Node node, StatefulNetwork network) {
        this.kind = kind;
        this.node = node;
        this.network = network;
    }

    @Override
    public String component() {
        return "containers";
    }

    @Override
    public List<StateCopy> copies() {
        var use = kind == Kind.NETWORK_VOLUME ? StateCopy.Use.CACHE : StateCopy.Use.PRIMARY;
        return data == null || scanning
                ? List.of()
                : List.of(new StateCopy(
                        KEY,
                        "volume",
                        kind.isPath() ? PATH : "db",
                        data.size(),
                        0,
                        Instant.ofEpochMilli(writtenMillis),
                        use));
    }

    @Override
    public void adopt(Directive directive) {
        if (unrecorded != null) {
            inherit(unrecorded, network.now);
            unrecorded = null;
        }
    }

    @Override
    public boolean isListed() {
        return !scanning || !node.awaited.isEmpty();
    }

    @Override
    public boolean isStateful(Directive directive) {
        return kind != Kind.NETWORK_VOLUME;
    }

    @Override
    public boolean canMove(String instance) {
        return serving && (kind == Kind.VM_DISK || kind == Kind.REPLICATED_VM);
    }

    String state() {
        boolean standsBy = network.nodes.stream().anyMatch(other -> node.equals(other.workload.standby));
        return serving || standsBy ? NodeState.ACTIVE : NodeState.STARTING;
    }

    /// Data that an older version left on this node.
    void inherit(Set<String> values, long atMillis) {
        data = new HashSet<>(values);
        writtenMillis = atMillis;
    }

    /// Copies what is on the disk. The result puts that copy back.
    Runnable snapshot() {
        Set<String> values = Set.copyOf(data);
        long written = writtenMillis;
        long saved = savedMillis;
        return () -> {
            inherit(values, written);
            savedMillis = saved;
        };
    }

    boolean write(String value) {
        if (standby != null) {
            if (!node.reaches(standby)) {
                return false;
            }
            standby.workload.data.add(value);
        }
        data.add(value);
        writtenMillis = network.now;
        return true;
    }

    void crash() {
        serving = false;
        standby = null;
    }

    void stop() {
        if (serving && kind == Kind.NETWORK_VOLUME && node.isInMajority()) {
            network.archive = Set.copyOf(data);
        }
        crash();
        if (kind == Kind.REPLICATED_VM) {
            node.wantFence(false);
        }
    }

    void step(boolean wanted) throws IOException {
        if (!wanted) {
            stop();
            return;
        }
        try {
            if (kind == Kind.NETWORK_VOLUME) {
                runFromArchive();
            } else {
                runFromDisk();
            }
            problem = "";
        } catch (StateUnavailableException e) {
            problem = e.getMessage();
        }
    }

    private void runFromArchive() {
        if (!serving && node.equals(network.fenceHolder)) {
            // A node that ran it last continues with its own disk.
            boolean isOwn = data != null && savedMillis == network.archivedMillis;
            data = isOwn ? data : new HashSet<>(network.archive);
            serving = true;
            savedMillis = -SAVE_MILLIS;
        }
        if (serving && network.now - savedMillis >= SAVE_MILLIS) {
            network.archive = Set.copyOf(data);
            savedMillis = network.now;
            network.archivedMillis = network.now;
        }
    }

    private void runFromDisk() throws IOException {
        if (kind == Kind.REPLICATED_VM && !serving && !failOver()) {
            return;
        }
        StateBinding binding = node.ownership.acquire(KEY);
        if (binding.start() == Start.EMPTY && data != null) {
            retained.add(data);
            data = null;
        }
        if (data == null && binding.start() == Start.EXISTING && !kind.isPath()) {
            throw new StateUnavailableException("its data is missing");
        }
        data = data == null ? new HashSet<>() : data;
        node.ownership.commit(KEY);
        serving = true;
        if (kind == Kind.REPLICATED_VM) {
            replicate();
        }
        if (binding.isMoving()) {
            migrate(network.node(binding.target()));
        }
    }

    /// The owner or a standby takes the fence.
    private boolean failOver() throws IOException {
        boolean mayRun = node.view.settled()
                && node.ledger.view().bindings(network.directive()).stream()
                        .anyMatch(one ->
                                one.owner().equals(node.peer) || one.standbys().contains(node.peer));
        // A standby learns from its own stream whether the owner continued without it.
        if (!mayRun || (data != null && writtenMillis < 0) || !node.wantFence(true)) {
            return false;
        }
        node.ownership.takeOver(KEY, network.token);
        return true;
    }

    private void replicate() throws IOException {
        if (standby != null && !(node.reaches(standby) && standby.terms.containsKey(KEY))) {
            standby = null;
        }
        if (standby == null) {
            network.nodes.stream()
                    .filter(other -> !other.equals(node) && other.workload.data != null)
                    .forEach(other -> other.workload.writtenMillis = -1);
            standby = network.nodes.stream()
                    .filter(other -> !other.equals(node) && node.reaches(other) && other.terms.containsKey(KEY))
                    .findFirst()
                    .orElse(null);
            if (standby != null) {
                standby.workload.inherit(data, network.now);
            }
        }
        node.ownership.standbys(KEY, standby == null ? List.of() : List.of(standby.peer));
    }

    private void migrate(Node target) throws IOException {
        if (node.reaches(target) && target.terms.containsKey(KEY)) {
            target.workload.inherit(data, network.now);
            if (kind == Kind.REPLICATED_VM) {
                network.nodes.stream()
                        .filter(other -> !other.equals(target))
                        .forEach(other -> other.workload.writtenMillis = -1);
            }
            stop();
            node.ownership.handOver(KEY);
        }
    }
}
