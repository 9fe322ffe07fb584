package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.rollout.Rollouts;
import network.mycelium.component.director.state.StateView;
import network.mycelium.component.state.DrainParticipant.Remaining;
import org.junit.jupiter.api.Test;

/// What one look decides for one node.
class LocalInstancesTest {
    private static final Directive DB = db(1, Once.FENCED, "db");

    private final LocalInstances local =
            new LocalInstances(new Rollouts(List.of(), all -> {}, 0, Optional::empty), () -> Instant.EPOCH);

    private static Directive db(int count, Once once, String document) {
        return new Directive(
                        "containers",
                        "",
                        Directive.Selector.EVERY,
                        count,
                        0,
                        Optional.empty(),
                        Instant.MAX,
                        1,
                        Instant.EPOCH,
                        List.of(),
                        Map.of("pid~db/document", document),
                        once)
                .of("db", Needs.NONE, Spread.NODES, List.of());
    }

    private static LiveMember member(int number, Running... running) {
        LiveMember plain = Members.heard(number, 0, running);
        return new LiveMember(plain.member(), plain.state().with(SimulatedInstances.OFFER), plain.roles(), false, 0);
    }

    /// Whether a node that has the fence keeps it, in a network of two.
    private boolean keepsFence(String state) {
        var view =
                Members.view(0, true, 0, List.of(member(0, new Running(DB.key(), "0.0.0.a", state, "why")), member(1)));
        return local.decide(List.of(DB), Set.of(), view, true, List.of(), Set.of(DB.key()))
                .fenced()
                .get(DB.key());
    }

    @Test
    void who_runs_what_runs_once_keeps_it_unless_another_node_alone_can() {
        assertThat(keepsFence(NodeState.ACTIVE)).isTrue();
        assertThat(keepsFence(NodeState.FAILED)).isTrue();
        assertThat(keepsFence(NodeState.UNFIT)).isFalse();
    }

    /// One look of a node that does not tell of the instance, while two others say that they have it in this state.
    private List<Terms> beside(
            String state, long nowMillis, Directive directive, List<Terms> held, Set<String> fences) {
        var there = new Running(DB.key(), "0.0.0.a", state, "");
        var view = Members.view(nowMillis, true, 0, List.of(member(0), member(1, there), member(2, there)));
        return local.decide(List.of(directive), Set.of(), view, true, held, fences)
                .terms();
    }

    @Test
    void who_had_the_fence_has_it_again_without_one_until_those_who_should_run_it_do() {
        List<Terms> fenced = beside(NodeState.STARTING, 0, DB, List.of(), Set.of(DB.key()));
        Directive pair = db(2, Once.NO, "pair");
        List<Terms> free = List.of(new Terms(DB.key(), pair.settings(), false));
        assertThat(beside(NodeState.STARTING, 0, pair, fenced, Set.of(DB.key())))
                .isEqualTo(free);
        // It is stopped, for its fence to be given up.
        assertThat(beside(NodeState.STARTING, 5000, pair, List.of(), Set.of())).isEqualTo(free);
        assertThat(local.having(List.of())).extracting(Terms::component).containsExactly(DB.key());

        assertThat(beside(NodeState.ACTIVE, 6000, pair, free, Set.of())).isEqualTo(free);
        assertThat(beside(NodeState.ACTIVE, 10_000, pair, free, Set.of())).isEmpty();
        assertThat(beside(NodeState.STARTING, 11_000, pair, List.of(), Set.of()))
                .isEmpty();
        assertThat(local.having(List.of())).isEmpty();
    }

    @Test
    void what_is_withdrawn_does_not_begin_again_without_its_fence() {
        assertThat(beside(NodeState.STARTING, 0, DB, List.of(), Set.of(DB.key())))
                .hasSize(1);
        assertThat(beside(NodeState.STARTING, 0, db(0, Once.NO, "db"), List.of(), Set.of()))
                .isEmpty();
        assertThat(local.having(List.of())).isEmpty();
    }

    /// What a drain waits for, after some looks of a node in maintenance whose replacement never becomes ready.
    private List<Remaining> drain(String stateHere) {
        Directive web = db(1, Once.NO, "web");
        var drain = new Drain(null);
        List<Terms> held = List.of(new Terms(web.key(), web.settings(), false));
        List<Remaining> left = List.of();
        for (long now : new long[] {0, 1000, 60_000}) {
            LiveMember self = held.isEmpty() ? member(0) : member(0, new Running(web.key(), "0.0.0.a", stateHere, ""));
            var view = Members.view(
                    now,
                    true,
                    0,
                    List.of(
                            new LiveMember(self.member(), self.state(), self.roles(), true, 0),
                            member(1, new Running(web.key(), "0.0.0.a", NodeState.STARTING, "its probe fails"))));
            Set<String> here = held.isEmpty() ? Set.of() : Set.of(web.key());
            held = local.decide(List.of(web), Set.of(), view, true, held, Set.of())
                    .terms();
            left = drain.look(List.of(web), here, local.placement(), view, StateView.EMPTY)
                    .orElseThrow();
        }
        return left;
    }

    @Test
    void a_drain_does_not_wait_for_what_was_not_ready_before() {
        assertThat(drain(NodeState.STARTING)).isEmpty();
        assertThat(drain(NodeState.FAILED)).isEmpty();
    }

    @Test
    void a_drain_waits_for_the_replacement_of_what_was_ready_and_says_why() {
        assertThat(drain(NodeState.ACTIVE))
                .extracting(Remaining::detail)
                .containsExactly("is not ready yet on node1: its probe fails");
    }
}
