package network.mycelium.identity.core.swim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.core.swim.SwimNetwork.Node;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.Suspicion;
import network.mycelium.identity.core.swim.message.Version;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.Simulation;
import org.junit.jupiter.api.Test;

/// Few members, some of them hostile: what one of those says comes by [Swim#receive], as from a neighbour.
class SwimTest {
    private final Simulation simulation = new Simulation(7);
    private final Links links = new Links(simulation, Conditions.LOCAL);

    private SwimNetwork strangers(int count) {
        return new SwimNetwork(simulation, links, count);
    }

    private SwimNetwork friends(int count) {
        SwimNetwork network = strangers(count);
        network.introduceAll();
        pass(2);
        return network;
    }

    private void pass(int seconds) {
        simulation.run(Duration.ofSeconds(seconds));
    }

    private static Alive word(Node by, Version version, byte[] report) {
        byte[] hash = Alive.hash(report);
        byte[] signature = by.sign(Alive.DOMAIN, Alive.payload(version, hash));
        return new Alive(by.place, version, hash, Optional.of(report), signature);
    }

    private static Suspicion suspicion(Node of, List<Node> by) {
        Version version = of.swim.member(of.place).orElseThrow().version();
        Map<Long, byte[]> confirmations = new HashMap<>();
        by.forEach(
                one -> confirmations.put(one.place, one.sign(Suspicion.DOMAIN, Suspicion.payload(of.place, version))));
        return new Suspicion(of.place, version, confirmations);
    }

    private void tell(Node from, Node to, List<Alive> alive, List<Suspicion> suspected) {
        to.apply((swim, now) -> swim.receive(from.place, new Message.News(alive, suspected), now));
    }

    private static Liveness worst(SwimNetwork network, Node of) {
        return network.nodes.stream()
                .filter(node -> node != of && node.running)
                .map(node -> node.sees(of))
                .max(Enum::compareTo)
                .orElseThrow();
    }

    @Test
    void who_knows_one_member_soon_knows_all_and_is_known() {
        SwimNetwork network = strangers(30);
        for (int i = 1; i < 30; i++) {
            network.nodes.get(i).dial(network.nodes.getFirst());
        }
        pass(5);
        for (Node node : network.nodes) {
            assertThat(node.count()).containsExactly(Map.entry(Liveness.ALIVE, 30L));
            assertThat(node.swim.wanted()).hasSizeBetween(13, 13);
        }
    }

    /// A stream opens on an existing connection without any response from the peer.
    @Test
    void a_frozen_member_does_not_count_as_alive_because_its_link_is_opened_again() {
        SwimNetwork network = friends(20);
        Node frozen = network.nodes.get(2);
        frozen.pause(20_000);
        pass(7);
        List<Node> neighbours = List.copyOf(frozen.linked);

        neighbours.forEach(node -> node.apply((swim, now) -> swim.unlinked(frozen.place, now)));
        pass(1);
        neighbours.forEach(node -> node.apply((swim, now) -> swim.linked(frozen.place, now)));

        for (int second = 0; second < 5; second++) {
            assertThat(neighbours).noneMatch(node -> node.sees(frozen) == Liveness.ALIVE);
            pass(1);
        }
        pass(15);
        assertThat(worst(network, frozen)).isEqualTo(Liveness.ALIVE);
    }

    @Test
    void a_node_that_hears_nobody_stays_alone_although_its_links_are_opened_again() {
        SwimNetwork network = friends(20);
        Node alone = network.nodes.getFirst();
        network.nodes.stream().skip(1).forEach(node -> node.pause(60_000));
        pass(8);

        for (Node other : alone.linked) {
            alone.apply((swim, now) -> swim.unlinked(other.place, now));
        }
        pass(1);
        for (Node other : alone.linked) {
            alone.apply((swim, now) -> swim.linked(other.place, now));
        }
        pass(1);

        assertThat(alone.count()).containsEntry(Liveness.ALIVE, 1L);
    }

    @Test
    void changed_timeouts_apply_to_members_that_already_run() {
        SwimNetwork network = friends(5);
        network.nodes.forEach(node -> node.apply((swim, now) -> swim.retime(Timing.of(2000, 5, 2000), now)));
        Node frozen = network.nodes.get(2);
        pass(30);
        assertThat(worst(network, frozen)).isEqualTo(Liveness.ALIVE);

        frozen.pause(60_000);
        pass(7);
        assertThat(worst(network, frozen)).isEqualTo(Liveness.ALIVE);
        pass(7);
        assertThat(worst(network, frozen)).isEqualTo(Liveness.DEAD);
    }

    @Test
    void the_default_timing_is_the_documented_one_and_too_few_heartbeats_are_refused() {
        assertThat(Timing.DEFAULT).isEqualTo(new Timing(100, 1000, 3000, 5000, 10_000, 12_000, 36_000));
        assertThatIllegalArgumentException().isThrownBy(() -> Timing.of(1000, 2, 12_000));
    }

    @Test
    void a_frozen_member_is_suspected_after_three_seconds_and_back_at_once() {
        SwimNetwork network = friends(5);
        Node frozen = network.nodes.get(2);
        frozen.pause(8000);
        pass(2);
        assertThat(worst(network, frozen)).isEqualTo(Liveness.ALIVE);
        pass(3);
        assertThat(worst(network, frozen)).isEqualTo(Liveness.SUSPECTED);
        pass(4);
        assertThat(worst(network, frozen)).isEqualTo(Liveness.ALIVE);
        assertThat(frozen.count()).containsExactly(Map.entry(Liveness.ALIVE, 5L));
    }

    @Test
    void one_path_that_is_broken_is_nobodys_death() {
        SwimNetwork network = friends(6);
        Node one = network.nodes.get(0);
        Node other = network.nodes.get(1);
        links.cut(one.number, other.number);
        links.cut(other.number, one.number);
        for (int i = 0; i < 60; i++) {
            pass(1);
            assertThat(worst(network, one)).isEqualTo(Liveness.ALIVE);
            assertThat(worst(network, other)).isEqualTo(Liveness.ALIVE);
        }
    }

    @Test
    void one_liar_does_not_keep_a_dead_member_alive() {
        SwimNetwork network = friends(6);
        Node dead = network.nodes.get(0);
        Node liar = network.nodes.get(1);
        network.links.side(dead.number, 1);
        for (int i = 0; i < 250; i++) {
            for (Node to : network.nodes.subList(2, 6)) {
                to.swim.receive(liar.place, new Message.Heard(dead.place, 0), simulation.nowMillis());
            }
            simulation.run(Duration.ofMillis(100));
        }
        assertThat(worst(network, dead)).isEqualTo(Liveness.DEAD);
    }

    @Test
    void who_hears_nobody_knows_of_nobody() {
        SwimNetwork network = friends(40);
        Node alone = network.nodes.get(3);
        network.links.side(alone.number, 1);
        pass(10);
        assertThat(alone.count()).containsEntry(Liveness.ALIVE, 1L);
        assertThat(worst(network, alone)).isEqualTo(Liveness.SUSPECTED);
    }

    @Test
    void a_few_watchers_that_lie_kill_nobody() {
        SwimNetwork network = friends(8);
        Node victim = network.nodes.get(0);
        List<Node> liars = network.nodes.subList(1, 4);
        for (int second = 0; second < 60; second++) {
            for (Node to : network.nodes) {
                tell(liars.getFirst(), to, List.of(), List.of(suspicion(victim, liars)));
            }
            pass(1);
            assertThat(worst(network, victim)).isEqualTo(Liveness.ALIVE);
        }
        // It answers now and then, however often it is accused.
        assertThat(victim.swim.member(victim.place).orElseThrow().version().incarnation())
                .isBetween(5L, 20L);
    }

    @Test
    void made_up_accusers_do_not_make_a_member_speak_more_often() {
        SwimNetwork network = friends(8);
        Node victim = network.nodes.get(0);
        Node liar = network.nodes.get(1);
        for (int second = 0; second < 20; second++) {
            Suspicion told = suspicion(victim, List.of(liar));
            Map<Long, byte[]> by = new LinkedHashMap<>(told.confirmations());
            network.nodes.subList(2, 8).forEach(other -> by.put(other.place, new byte[8]));
            tell(liar, victim, List.of(), List.of(new Suspicion(victim.place, told.version(), by)));
            pass(1);
        }
        assertThat(victim.swim.member(victim.place).orElseThrow().version().incarnation())
                .isBetween(2L, 6L);
    }

    @Test
    void forged_deaths_count_nothing_and_who_passes_them_on_is_not_listened_to() {
        SwimNetwork network = friends(8);
        Node victim = network.nodes.get(0);
        Node liar = network.nodes.get(1);
        Node listener = network.nodes.get(2);
        Suspicion genuine = suspicion(victim, network.nodes.subList(1, 8));
        Map<Long, byte[]> forged = new HashMap<>(genuine.confirmations());
        forged.replaceAll((by, signature) -> new byte[8]);
        for (int i = 0; i < UpdateFilter.MAX_FORGED; i++) {
            tell(liar, listener, List.of(), List.of(new Suspicion(victim.place, genuine.version(), forged)));
        }
        assertThat(listener.sees(victim)).isEqualTo(Liveness.ALIVE);
        tell(liar, listener, List.of(word(liar, new Version(9, 9), new byte[3])), List.of());
        assertThat(listener.swim.member(liar.place).orElseThrow().version()).isNotEqualTo(new Version(9, 9));
    }

    @Test
    void a_flood_of_incarnations_is_neither_taken_nor_passed_on() {
        SwimNetwork network = friends(4);
        Node hostile = network.nodes.get(0);
        Node listener = network.nodes.get(1);
        int taken = 0;
        for (int i = 10; i < 5010; i++) {
            tell(hostile, listener, List.of(word(hostile, new Version(1, i), new byte[] {2})), List.of());
            taken += listener.swim.member(hostile.place).orElseThrow().version().incarnation() == i ? 1 : 0;
        }
        assertThat(taken).isBetween(1, UpdateFilter.BURST);
    }

    @Test
    void a_report_that_is_too_large_or_another_one_than_was_signed_is_not_taken() {
        SwimNetwork network = friends(4);
        Node hostile = network.nodes.get(0);
        Node listener = network.nodes.get(1);
        Alive honest = word(hostile, new Version(2, 1), new byte[] {2});
        tell(hostile, listener, List.of(honest.with(new byte[] {3})), List.of());
        tell(hostile, listener, List.of(word(hostile, new Version(2, 2), new byte[Swim.MAX_REPORT + 1])), List.of());
        assertThat(listener.swim.member(hostile.place).orElseThrow().version().run())
                .isEqualTo(1);
        tell(hostile, listener, List.of(honest), List.of());
        assertThat(listener.swim.member(hostile.place).orElseThrow().report().orElseThrow())
                .containsExactly(2);
    }

    @Test
    void recorded_words_of_a_dead_member_revive_it_nowhere() {
        SwimNetwork network = friends(6);
        Node victim = network.nodes.get(0);
        Alive recorded = victim.swim.member(victim.place).orElseThrow();
        victim.kill();
        pass(20);
        Node newcomer = network.add();
        newcomer.swim.remember(victim.place, recorded.version());
        newcomer.dial(network.nodes.get(1));
        pass(5);
        Node restarted = network.add();
        restarted.dial(network.nodes.get(2));
        pass(15);
        for (Node node : network.nodes.subList(1, 8)) {
            tell(network.nodes.get(node.number == 1 ? 2 : 1), node, List.of(recorded), List.of());
            assertThat(node.sees(victim)).isEqualTo(Liveness.DEAD);
        }
    }

    @Test
    void a_restarted_node_believes_a_member_it_took_for_dead_when_that_speaks_itself() {
        SwimNetwork network = friends(3);
        Node living = network.nodes.getFirst();
        Node restarted = network.add();
        restarted.swim.remember(
                living.place, living.swim.member(living.place).orElseThrow().version());
        restarted.dial(living);
        pass(2);
        assertThat(restarted.sees(living)).isEqualTo(Liveness.ALIVE);
    }

    @Test
    void who_is_no_member_yet_is_heard_when_the_certificate_comes_and_not_after_it_was_taken_back() {
        SwimNetwork network = friends(3);
        Node listener = network.nodes.get(0);
        Node late = network.nodes.get(1);
        listener.expelled.add(late.place);
        listener.apply((swim, now) -> swim.forget(late.place, now));
        assertThat(listener.sees(late)).isEqualTo(Liveness.DEAD);
        Node friend = network.nodes.get(2);
        Alive word = word(late, new Version(4, 1), new byte[] {4});
        tell(late, friend, List.of(word), List.of());
        tell(friend, listener, List.of(word), List.of());
        assertThat(listener.swim.member(late.place)).isEmpty();

        listener.expelled.clear();
        listener.apply((swim, now) -> swim.admitted(late.place, now));
        assertThat(listener.swim.member(late.place))
                .as("no stranger's report is kept")
                .isEmpty();
        pass(1);
        assertThat(listener.swim.member(late.place).map(one -> one.version().run()))
                .contains(4L);
    }

    @Test
    void a_node_that_lost_the_number_of_its_run_counts_again_soon() {
        SwimNetwork network = friends(4);
        Node forgetful = network.nodes.get(0);
        Alive before = word(forgetful, new Version(50, 3), new byte[] {5});
        tell(network.nodes.get(1), network.nodes.get(2), List.of(before), List.of());
        forgetful.apply((swim, now) -> swim.report(new byte[] {6}, now));
        pass(15);
        for (Node node : network.nodes) {
            assertThat(node.swim.member(forgetful.place).flatMap(Alive::report).orElseThrow())
                    .containsExactly(6);
        }
    }
}
