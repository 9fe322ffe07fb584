package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.StateBinding;
import network.mycelium.libp2p.PeerId;

/// Where the network has the two nodes of a machine, as this one sees it. Thread-safe.
///
/// A node that was away comes back with its place, while another one has the copy by then. So nobody gives up what it
/// has at once: the node without a copy says that it is one too many, and is no longer chosen.
final class PairPlaces {
    /// For others to hear that a node died, or has a copy.
    private static final Duration HEARD = Duration.ofSeconds(10);
    /// By then one that is too many has left.
    private static final Duration SETTLED = Duration.ofSeconds(30);

    private static final int PAIR = 2;

    /// What brings a machine and its copy to where the network wants them.
    enum Move {
        NONE,
        /// The VM migrates to its standby.
        HAND_OVER,
        /// Another node gets the copy, or none does.
        COPY_ELSEWHERE
    }

    /// How long something is as it is.
    private static final class Lasting<T> {
        private T value;
        private long since;

        boolean is(T now, long nanos, Duration time) {
            if (!now.equals(value)) {
                value = now;
                since = nanos;
            }
            return nanos - since >= time.toNanos();
        }
    }

    private final Director director;
    private final InstanceStates states;
    private final PeerId self;
    private final String key;
    private final LongSupplier nanos;
    private final Lasting<Boolean> served = new Lasting<>();
    private final Lasting<Move> move = new Lasting<>();

    /// @param instance of the component `containers`
    /// @param nanos a clock, as [System#nanoTime]
    PairPlaces(Director director, InstanceStates states, PeerId self, String instance, LongSupplier nanos) {
        this.director = director;
        this.states = states;
        this.self = self;
        this.key = MachineEngine.key(instance);
        this.nanos = nanos;
    }

    private List<PeerId> all() {
        return director.directives().stream()
                .filter(each -> each.key().equals(key))
                .flatMap((Directive each) -> director.placement(each).stream())
                .map(PeerId::parse)
                .toList();
    }

    private Optional<StateBinding> binding() {
        return states.bindings(key).stream().findFirst();
    }

    /// The node that the VM is being migrated to.
    Optional<PeerId> target() {
        return binding()
                .filter(StateBinding::isMoving)
                .map(StateBinding::target)
                .map(PeerId::parse);
    }

    /// The nodes that may take over, as the director records them.
    List<String> standbys() {
        return binding().map(StateBinding::standbys).orElse(List.of());
    }

    /// Records them, unless another node has taken over meanwhile.
    void standbys(List<String> peers) throws IOException {
        if (!standbys().equals(peers) && !isOwnedElsewhere()) {
            states.standbys(key, peers);
        }
    }

    /// Whether another node has the current disk.
    boolean isOwnedElsewhere() {
        return binding().filter(one -> !one.owner().equals(self.toString())).isPresent();
    }

    List<NodeReport> nodes() {
        return director.nodes();
    }

    /// The nodes that should have it beside this one, the best first.
    List<PeerId> others() {
        return target().map(List::of)
                .orElseGet(
                        () -> all().stream().filter(peer -> !peer.equals(self)).toList());
    }

    /// Whether two others run it and have its copy, so that this node is one too many.
    synchronized boolean isSpare() {
        long having = director.liveNodesRunning(key).stream()
                .filter(node -> !node.peer().equals(self.toString()))
                .count();
        return served.is(having >= PAIR, nanos.getAsLong(), HEARD) && having >= PAIR;
    }

    /// What to do for a machine that runs here.
    ///
    /// @param backup who has its copy
    /// @param isReplicated whether it has a standby also while it is not migrated
    synchronized Move move(PeerId backup, boolean isReplicated) {
        Optional<PeerId> target = target();
        if (target.isPresent() || !isReplicated) {
            return target.filter(backup::equals).isPresent() ? Move.HAND_OVER : Move.COPY_ELSEWHERE;
        }
        List<PeerId> all = all();
        Move now = all.contains(backup)
                ? all.contains(self) ? Move.NONE : Move.HAND_OVER
                : others().isEmpty() ? Move.NONE : Move.COPY_ELSEWHERE;
        return move.is(now, nanos.getAsLong(), SETTLED) ? now : Move.NONE;
    }
}
