package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.core.fairness.FairShare;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MarketFairnessTest {
    private static double secondsServed(SimulatedNode user) {
        return user.core.requests().stream()
                .filter(request -> request.state() == RequestStatus.State.COMPLETED)
                .mapToDouble(request -> request.request().duration().toSeconds()
                        * request.request().amounts().cpus())
                .sum();
    }

    /// One member queues 1,000 critical requests, then four others queue 40 each. The broker dies halfway.
    static double jainUnderFlood(long seed) {
        var market = new SimulatedMarket(seed, 8);
        market.nodes.subList(1, 3).forEach(node -> node.share(SimulatedMarket.offer(4, 1)));
        List<SimulatedNode> users = market.nodes.subList(3, 8);
        Random random = market.simulation.random();
        for (SimulatedNode user : users) {
            boolean floods = user.equals(users.getFirst());
            for (int i = 0; i < (floods ? MarketNode.MAX_OPEN : 40); i++) {
                user.request(SimulatedMarket.cpus(1, 2 + random.nextInt(7))
                        .withUrgency(floods ? Urgency.CRITICAL : Urgency.NORMAL));
            }
            market.run(1);
        }
        market.run(30);
        market.node(0).machine.crash();
        market.run(30);
        double[] served =
                users.stream().mapToDouble(MarketFairnessTest::secondsServed).toArray();
        assertThat(Arrays.stream(served).sum()).as("CPU seconds served, of 520").isGreaterThan(400);
        return FairShare.jain(served);
    }

    @Test
    @Tag("slow")
    void a_flood_by_one_member_leaves_the_shares_fair() {
        Seeds.each(2, seed -> assertThat(jainUnderFlood(seed)).isGreaterThanOrEqualTo(0.9));
    }

    @Test
    void a_second_member_gets_the_next_free_capacity_despite_a_flood() {
        MarketScenario.shared(s -> {
            IntStream.range(0, MarketNode.MAX_OPEN)
                    .forEach(_ -> s.broker().request(SimulatedMarket.cpus(4, 5).withUrgency(Urgency.CRITICAL)));
            s.run(2);
            String id = s.request(4, 5);
            s.run(0.1);
            assertThat(s.user().status(id).place()).isEqualTo(1);
            s.awaitState(3.1, id, RequestStatus.State.GRANTED);
        });
    }

    @Test
    void small_requests_do_not_starve_a_large_one() {
        MarketScenario.empty(s -> {
            s.cheap().share(SimulatedMarket.offer(4, 1));
            Random random = s.market().simulation.random();
            IntStream.range(0, 60).forEach(_ -> s.broker().request(SimulatedMarket.cpus(1, 3 + random.nextInt(6))));
            s.run(10);
            s.awaitGrant(8.2, s.request(4, 5), s.cheap());
        });
    }

    @Test
    void equal_offers_are_used_in_turn() {
        MarketScenario.shared(s -> {
            s.dear().share(SimulatedMarket.offer(4, 1));
            for (int i = 0; i < 10; i++) {
                s.request(1, 1);
                s.run(2);
            }
            assertThat(s.cheap().events).hasSize(10).hasSameSizeAs(s.dear().events);
        });
    }

    @Test
    @Tag("slow")
    void a_member_that_gave_capacity_gets_up_to_twice_the_share() {
        MarketScenario.empty(s -> {
            s.dear().share(SimulatedMarket.offer(16, 1));
            s.cheap().request(SimulatedMarket.cpus(16, 30));
            s.run(32);
            s.dear().call(MarketNode::unshare);
            s.cheap().share(SimulatedMarket.offer(3, 1));
            for (int i = 0; i < 60; i++) {
                s.dear().request(SimulatedMarket.cpus(1, 3));
                s.request(1, 3);
            }
            s.run(62);
            assertThat(secondsServed(s.dear()) / secondsServed(s.user())).isBetween(1.7, 2.2);
        });
    }

    @Test
    void members_of_one_group_have_one_share() {
        MarketScenario.empty(s -> {
            s.dear().group = s.broker().peer;
            s.cheap().share(SimulatedMarket.offer(4, 1));
            s.run(1);
            for (int i = 0; i < 30; i++) {
                List.of(s.broker(), s.dear(), s.user()).forEach(node -> node.request(SimulatedMarket.cpus(1, 3)));
            }
            s.run(32);
            assertThat(secondsServed(s.broker()) + secondsServed(s.dear()))
                    .isCloseTo(secondsServed(s.user()), within(7.0));
        });
    }

    @Test
    void a_very_short_grant_is_charged_for_one_round() {
        MarketScenario.shared(s -> {
            IntStream.range(0, 40)
                    .forEach(_ -> s.user().request(ResourceRequest.of(Amounts.of(4, 0), Duration.ofMillis(1))));
            s.run(5);
            assertThat(s.usedSeconds(s.broker())).isCloseTo(2, within(0.01));
            assertThat(s.reports()).isEmpty();
        });
    }

    @Test
    void a_member_that_never_renews_does_not_stay_first_in_line() {
        MarketScenario.empty(s -> {
            s.cheap().share(SimulatedMarket.offer(4, 1));
            s.broker().request(SimulatedMarket.cpus(4, 100));
            s.run(101);
            s.user().outgoing = message ->
                    message.getRenew().getNumber() > 0 || message.hasRelease() || message.hasReceipt() ? null : message;
            IntStream.range(0, 10).forEach(_ -> s.request(4, 30));
            s.run(1);
            String honest = s.broker().request(SimulatedMarket.cpus(4, 100));
            s.market().await(25, () -> s.broker().isGrantedBy(honest, s.cheap()));
        });
    }

    @Test
    @Tag("slow")
    void a_member_that_declines_every_reservation_does_not_stay_first_in_line() {
        MarketScenario.empty(s -> {
            s.cheap().share(SimulatedMarket.offer(16, 1));
            s.broker().request(SimulatedMarket.cpus(16, 20));
            s.run(21);
            s.user().outgoing = message -> message.hasRenew()
                    ? NodeContext.message()
                            .setRelease(Wire.Release.newBuilder()
                                    .setGrant(message.getRenew().getGrant()))
                            .build()
                    : message.hasDemand()
                            ? message.toBuilder()
                                    .setDemand(message.getDemand().toBuilder().clearAvoided())
                                    .build()
                            : message;
            s.user().ignores = (_, message) -> message.hasEnded();
            IntStream.range(0, MarketNode.MAX_OPEN).forEach(_ -> s.request(1, 1));
            s.run(0.1);
            String honest = s.broker().request(SimulatedMarket.cpus(16, 20));
            s.market().await(1, () -> s.broker().isGrantedBy(honest, s.cheap()));
        });
    }
}
