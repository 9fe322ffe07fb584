package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.mycorrhiza.core.market.context.Misconduct;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import org.junit.jupiter.api.Test;

class SlowMemberTest {
    private static String retained(MarketScenario s, double seconds) {
        String id = s.request(4, 36_000);
        s.user().core.retain(id);
        s.awaitGrant(0.1, id, s.cheap());
        s.run(seconds);
        return id;
    }

    private static String grantOf(MarketScenario s, String request) {
        return s.user().status(request).grant().orElseThrow().id();
    }

    @Test
    void a_provider_that_takes_ten_seconds_to_start_keeps_the_grant_and_nobody_is_reported() {
        MarketScenario.shared(s -> {
            s.cheap().ignores = (_, message) -> message.hasRenew();
            String id = s.request(4, 60);
            s.run(10);
            s.cheap().ignores = (_, _) -> false;
            s.awaitGrant(1.1, id, s.cheap());
            s.run(100);
            assertThat(s.reports()).isEmpty();
        });
    }

    @Test
    void a_broker_that_responds_late_is_not_reported_and_gets_longer() {
        MarketScenario.shared(s -> {
            for (SimulatedNode expected : List.of(s.cheap(), s.broker())) {
                s.broker().ignores = (_, message) -> message.hasDemand();
                String id = s.request(1, 5);
                s.run(4);
                assertThat(s.user().core.broker()).contains(expected.peer);
                s.broker().ignores = (_, _) -> false;
                Wire.Standing.Builder late = Wire.Standing.newBuilder()
                        .addPlaces(Wire.Place.newBuilder().setId(id));
                s.user()
                        .core
                        .receive(
                                s.broker().peer,
                                NodeContext.message().setStanding(late).build().toByteArray());
                s.run(70);
            }
            assertThat(s.reports()).isEmpty();
        });
    }

    @Test
    void a_retained_grant_outlasts_a_partition_that_is_shorter_than_its_age() {
        MarketScenario.shared(s -> {
            String id = retained(s, 600);
            String grant = grantOf(s, id);
            s.market().links.side(s.user().number, 1);
            s.run(500);
            s.market().links.heal();
            s.run(100);
            assertThat(grantOf(s, id)).isEqualTo(grant);
            assertThat(s.reports()).noneMatch(report -> report.kind() == Misconduct.UNSIGNED_USE);
            assertThat(s.usedSeconds(s.broker())).isGreaterThan(1_150);
        });
    }

    @Test
    void a_retained_grant_outlasts_a_pause_of_either_side() {
        MarketScenario.shared(s -> {
            String id = retained(s, 600);
            String grant = grantOf(s, id);
            for (SimulatedNode node : List.of(s.cheap(), s.user())) {
                node.machine.pause();
                s.run(300);
                node.machine.resume();
                s.run(100);
                assertThat(grantOf(s, id)).isEqualTo(grant);
            }
            assertThat(s.reports()).isEmpty();
        });
    }

    @Test
    void both_sides_end_a_retained_grant_after_a_partition_that_is_longer_than_its_age() {
        MarketScenario.shared(s -> {
            String id = retained(s, 60);
            s.market().links.side(s.cheap().number, 1);
            s.awaitGrant(81, id, s.dear());
            s.run(6);
            assertThat(s.cheap().reservations).isEmpty();
        });
    }

    @Test
    void a_retained_grant_moves_as_soon_as_its_provider_has_restarted() {
        MarketScenario.shared(s -> {
            String id = retained(s, 600);
            String grant = grantOf(s, id);
            s.cheap().machine.crash();
            s.run(5);
            s.cheap().machine.start();
            s.run(2);
            assertThat(grantOf(s, id)).isNotEqualTo(grant);
        });
    }

    @Test
    void grace_periods_do_not_evade_receipts() {
        MarketScenario.shared(s -> {
            retained(s, 600);
            s.user().drops(Wire.MarketMessage.BodyCase.RECEIPT);
            for (int i = 0; i < 3; i++) {
                s.user().machine.pause();
                s.run(60);
                s.user().machine.resume();
                s.run(1);
            }
            assertThat(s.cheap().reports).contains(new SimulatedNode.Report(s.user().peer, Misconduct.UNSIGNED_USE));
        });
    }
}
