package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import network.mycelium.mycorrhiza.core.market.context.Misconduct;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.simulation.Links;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MarketLoadTest {
    @Test
    @Tag("slow")
    void a_thousand_kills_and_partitions_between_reserve_and_confirm_leave_no_grant_double_or_open() {
        Seeds.each(10, seed -> {
            var market = new SimulatedMarket(seed, 5, Links.Conditions.INTERNET.datagrams(0.02, 0.02));
            Random random = market.simulation.random();
            market.nodes.forEach(node -> node.share(SimulatedMarket.offer(2, 1)));
            for (int fault = 0; fault < 100; fault++) {
                SimulatedNode user = market.node(random.nextInt(5));
                String id = user.request(
                        SimulatedMarket.cpus(2, 1 + random.nextInt(15)).withDistrusted(Set.of(user.peer)));
                market.await(60, () -> market.nodes.stream().anyMatch(node -> !node.reservations.isEmpty()));
                SimulatedNode provider = market.nodes.stream()
                        .filter(node -> !node.reservations.isEmpty())
                        .findFirst()
                        .orElseThrow();
                assertThat(provider.core.grants())
                        .as("grants that are confirmed already")
                        .isEmpty();
                strike(market, List.of(user, provider, market.node(0)).get(random.nextInt(3)));
                market.run(random.nextDouble(30));
                market.links.heal();
                market.nodes.forEach(node -> node.machine.start());
                market.run(60);
                market.await(120, () -> user.core.status().activeRequests() == 0);
                market.run(26);
                assertThat(user.core.find(id).map(RequestStatus::state).orElse(RequestStatus.State.COMPLETED))
                        .isEqualTo(RequestStatus.State.COMPLETED);
                assertThat(market.nodes)
                        .allMatch(node -> node.reservations.isEmpty()
                                && node.core.grants().isEmpty());
            }
            assertThat(market.nodes.stream()
                            .flatMap(node -> node.reports.stream())
                            .map(SimulatedNode.Report::kind))
                    .contains(Misconduct.NOT_CONFIRMED)
                    .doesNotContain(Misconduct.INVALID_MESSAGE, Misconduct.UNSIGNED_USE);
        });
    }

    private static void strike(SimulatedMarket market, SimulatedNode victim) {
        switch (market.simulation.random().nextInt(4)) {
            case 0 -> victim.machine.crash();
            case 1 -> victim.restart();
            case 2 -> market.links.side(victim.number, 1);
            default ->
                market.nodes.stream()
                        .filter(other -> !other.equals(victim))
                        .forEach(other -> market.links.cut(other.number, victim.number));
        }
    }

    @Test
    @Tag("slow")
    void two_brokers_and_lossy_links_serve_every_request_without_a_double_grant() {
        Seeds.each(3, seed -> {
            SimulatedMarket market = contended(seed);
            market.await(
                    1800,
                    () -> market.nodes.stream()
                            .allMatch(node -> node.core.status().activeRequests() == 0));
            market.run(26);
            for (SimulatedNode node : market.nodes) {
                assertThat(node.core.requests())
                        .hasSize(20)
                        .allMatch(one -> one.state() == RequestStatus.State.COMPLETED);
                assertThat(node.reservations).isEmpty();
                assertThat(node.reports)
                        .extracting(SimulatedNode.Report::kind)
                        .doesNotContain(Misconduct.INVALID_MESSAGE, Misconduct.UNSIGNED_USE);
            }
        });
    }

    @Test
    @Tag("slow")
    void every_request_ends_and_no_honest_member_is_accused_after_any_mix_of_faults() {
        Seeds.each(10, seed -> {
            var market = new SimulatedMarket(seed, 5, Links.Conditions.INTERNET.datagrams(0.02, 0.02));
            Random random = market.simulation.random();
            market.nodes.forEach(node -> node.share(SimulatedMarket.offer(4, 1)));
            for (int step = 0; step < 200; step++) {
                disturb(market, market.node(random.nextInt(5)), random);
                market.run(random.nextDouble(3));
            }
            market.links.heal();
            for (SimulatedNode node : market.nodes) {
                node.machine.resume();
                node.machine.start();
                node.reservations.remove("deployment");
                node.call(MarketNode::resume);
            }
            market.await(
                    900,
                    () -> market.nodes.stream()
                            .allMatch(node -> node.core.status().activeRequests() == 0));
            market.run(26);
            for (SimulatedNode node : market.nodes) {
                assertThat(node.core.requests())
                        .extracting(RequestStatus::state)
                        .isSubsetOf(RequestStatus.State.COMPLETED, RequestStatus.State.CANCELLED);
                assertThat(node.reservations).isEmpty();
                assertThat(node.reports)
                        .extracting(SimulatedNode.Report::kind)
                        .doesNotContain(Misconduct.INVALID_MESSAGE, Misconduct.UNSIGNED_USE);
            }
            assertThat(market.nodes.stream().flatMap(node -> node.events.stream()))
                    .anyMatch(event -> event.grant().state() == Grant.State.BROKEN);
        });
    }

    private static void disturb(SimulatedMarket market, SimulatedNode node, Random random) {
        if (!node.machine.isUp()) {
            node.machine.resume();
            node.machine.start();
            return;
        }
        switch (random.nextInt(20)) {
            case 0 -> strike(market, node);
            case 1 -> node.machine.pause();
            case 2, 3 -> market.links.heal();
            case 4 -> node.clockAhead = Duration.ofMinutes(random.nextInt(-60, 61));
            case 5 -> node.call(MarketNode::pause);
            case 6, 7 -> node.call(MarketNode::resume);
            case 8 -> node.reservations.merge("deployment", node.free(), (_, _) -> null);
            case 9 ->
                node.core.requests().reversed().stream()
                        .findFirst()
                        .ifPresent(last -> node.call(core -> core.cancel(last.id())));
            default -> node.request(SimulatedMarket.cpus(1 + random.nextInt(4), 1 + random.nextInt(40)));
        }
    }

    @Test
    @Tag("slow")
    void the_same_seed_gives_the_same_run() {
        assertThat(contended(7).simulation.fingerprint())
                .isEqualTo(contended(7).simulation.fingerprint());
    }

    /// Nodes 0 and 1 cannot reach each other, so both act as the broker.
    private static SimulatedMarket contended(long seed) {
        var market = new SimulatedMarket(seed, 5, Links.Conditions.INTERNET.datagrams(0.05, 0.05));
        market.links.cut(0, 1);
        market.links.cut(1, 0);
        market.nodes.subList(2, 5).forEach(node -> node.share(SimulatedMarket.offer(4, 1)));
        Random random = market.simulation.random();
        for (int i = 0; i < 100; i++) {
            market.node(i % 5).request(SimulatedMarket.cpus(1 + random.nextInt(4), 1 + random.nextInt(12)));
        }
        market.run(20);
        return market;
    }
}
