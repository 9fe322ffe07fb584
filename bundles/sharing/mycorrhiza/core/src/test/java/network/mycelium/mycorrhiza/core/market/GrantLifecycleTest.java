package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.mycorrhiza.core.market.context.GrantEvent;
import network.mycelium.mycorrhiza.core.market.context.HostState;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.DailyHours;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.simulation.Links;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class GrantLifecycleTest {
    private static final Optional<Job> JOB = Optional.of(new Job("sum", "1 2"));

    @Test
    void a_grant_is_renewed_metered_and_released() {
        MarketScenario.shared(s -> {
            String id = s.granted(95);
            s.run(94);
            assertThat(s.cheap().core.grants()).extracting(Grant::request).containsExactly(id);
            assertThat(s.usedSeconds(s.broker())).isCloseTo(90, within(0.1));
            s.awaitState(1.1, id, RequestStatus.State.COMPLETED);
            s.run(1);
            assertThat(s.usedSeconds(s.broker())).isCloseTo(95, within(0.1));
            assertThat(s.cheap().reservations).isEmpty();
            assertThat(s.user().stored.keySet()).noneMatch(key -> key.startsWith(OpenRequest.PREFIX));
            assertThat(s.user().events).hasSize(2).allMatch(GrantEvent::firstChoice);
            assertThat(s.reports()).isEmpty();
        });
    }

    @Test
    void a_grant_takes_five_one_way_messages() {
        Duration delay = Duration.ofMillis(100);
        var market = new SimulatedMarket(1, 3, new Links.Conditions(delay, delay, 0, 0, true, 100_000_000));
        market.node(1).share(SimulatedMarket.offer(4, 1));
        market.run(1);
        String id = market.node(2).request(SimulatedMarket.cpus(1, 60));
        market.run(0.51);
        assertThat(market.node(2).state(id)).isEqualTo(RequestStatus.State.GRANTED);
    }

    @Test
    void networks_of_one_and_two_nodes_work() {
        for (int size = 1; size <= 2; size++) {
            var market = new SimulatedMarket(Seeds.first(), size);
            SimulatedNode provider = market.node(size - 1);
            provider.share(SimulatedMarket.offer(2, 1));
            List<String> ids = market.nodes.stream()
                    .map(node -> node.request(SimulatedMarket.cpus(2, 30)))
                    .toList();
            market.run(30 * size + 2);
            for (SimulatedNode node : market.nodes) {
                assertThat(node.state(ids.get(node.number))).isEqualTo(RequestStatus.State.COMPLETED);
            }
            assertThat(market.node(0).view().usage())
                    .hasSize(size)
                    .allMatch(usage -> usage.used().toMillis() > 29_900);
            assertThat(provider.reservations).isEmpty();
        }
    }

    @Test
    void a_job_returns_its_result_or_fails() {
        MarketScenario.shared(s -> {
            String id = s.user().request(SimulatedMarket.cpus(1, 20), JOB);
            s.run(1);
            assertThat(s.user().status(id).reason()).contains("runs jobs of the kind sum");
            s.dear().call(node -> node.setJobKinds(Set.of("sum")));
            s.awaitGrant(0.1, id, s.dear());
            assertThat(s.dear().events.getLast().job()).isEqualTo(JOB);
            s.dear().call(node -> node.finish(node.grants().getFirst().id(), true, "3\n"));
            s.awaitState(0.1, id, RequestStatus.State.COMPLETED);
            assertThat(s.user().status(id).result()).contains("3\n");

            String failing = s.user().request(SimulatedMarket.cpus(1, 20), JOB);
            s.awaitGrant(0.1, failing, s.dear());
            s.dear().call(node -> node.finish(node.grants().getFirst().id(), true, "x".repeat(5000)));
            s.awaitState(0.1, failing, RequestStatus.State.FAILED);
            assertThat(s.user().status(failing).reason()).contains("the limit is 4096");

            String slow = s.user().request(SimulatedMarket.cpus(1, 20), JOB);
            s.awaitState(21, slow, RequestStatus.State.FAILED);
            assertThat(s.user().status(slow).reason()).contains("exceeded");
        });
    }

    @Test
    void the_next_renewal_recovers_a_lost_result() {
        MarketScenario.shared(s -> {
            s.cheap().call(node -> node.setJobKinds(Set.of("sum")));
            String id = s.user().request(SimulatedMarket.cpus(1, 60), JOB);
            s.awaitGrant(0.2, id, s.cheap());
            s.cheap().drops(Wire.MarketMessage.BodyCase.ENDED);
            s.cheap().call(node -> node.finish(node.grants().getFirst().id(), true, "3"));
            s.cheap().outgoing = message -> message;
            s.awaitState(10.1, id, RequestStatus.State.COMPLETED);
            assertThat(s.user().status(id).result()).contains("3");
        });
    }

    @Test
    void capacity_that_is_taken_back_is_replaced_for_the_remaining_time() {
        List<SimulatedNode.Call> causes = List.of(
                MarketNode::pause,
                MarketNode::unshare,
                MarketNode::stop,
                node -> node.share(SimulatedMarket.offer(2, 1)),
                node -> node.setHost(new HostState(true, false, false)),
                node -> node.setHost(new HostState(false, true, false)),
                node -> node.setHost(new HostState(false, false, true)));
        causes.forEach(cause -> MarketScenario.shared(s -> {
            s.cheap().share(SimulatedMarket.offer(4, 1).withWhenIdle(true).withNotOnBattery(true));
            String id = s.granted(100);
            s.run(35);
            s.cheap().call(cause);
            assertThat(s.cheap().reservations).isEmpty();
            s.awaitGrant(0.2, id, s.dear());
            assertThat(s.grantedSeconds(id)).isCloseTo(65, within(0.1));
            assertThat(s.reports()).isEmpty();
        }));
    }

    @Test
    void a_busy_host_on_battery_shares_if_the_terms_allow_it() {
        MarketScenario.shared(s -> {
            String id = s.granted(100);
            s.cheap().call(node -> node.setHost(new HostState(true, true, false)));
            s.run(1);
            assertThat(s.user().isGrantedBy(id, s.cheap())).isTrue();
        });
    }

    @Test
    void a_waiting_request_has_a_place_and_a_reason() {
        MarketScenario.empty(s -> {
            String first = s.request(4, 60);
            s.run(1);
            assertThat(s.user().status(first).reason()).isEqualTo("No member shares capacity.");
            s.cheap().share(SimulatedMarket.offer(4, 1));
            s.cheap().call(MarketNode::pause);
            String second = s.request(4, 60);
            s.run(1);
            assertThat(s.user().status(first).reason()).contains("paused");
            assertThat(s.user().core.requests())
                    .extracting(RequestStatus::place)
                    .containsExactly(1, 2);
            assertThat(BrokerView.parse(s.broker().view().toBytes()))
                    .isEqualTo(s.broker().view());
            s.cheap().call(MarketNode::resume);
            s.awaitGrant(0.1, first, s.cheap());
            s.user().call(node -> node.cancel(first));
            s.awaitGrant(0.1, second, s.cheap());
            assertThat(s.user().state(first)).isEqualTo(RequestStatus.State.CANCELLED);
        });
    }

    @Test
    void a_deadline_ends_only_a_request_that_has_not_started() {
        MarketScenario.shared(s -> {
            ResourceRequest request = SimulatedMarket.cpus(4, 60)
                    .withMaxPrice(Price.of(1))
                    .withDeadline(s.user().now().plusSeconds(10));
            String started = s.user().request(request);
            s.awaitGrant(0.1, started, s.cheap());
            String late = s.user().request(request);
            s.run(9.5);
            assertThat(s.user().state(late)).isEqualTo(RequestStatus.State.WAITING);
            s.cheap().call(MarketNode::pause);
            s.run(1);
            assertThat(s.user().state(late)).isEqualTo(RequestStatus.State.EXPIRED);
            assertThat(s.broker().view().queue())
                    .extracting(BrokerView.Entry::id)
                    .containsExactly(started);
            assertThatIllegalArgumentException().isThrownBy(() -> s.user().request(request));
            s.cheap().call(MarketNode::resume);
            s.awaitGrant(2, started, s.cheap());
        });
    }

    @Test
    void clocks_may_be_an_hour_apart() {
        MarketScenario.empty(s -> {
            s.cheap().clockAhead = Duration.ofHours(1);
            s.user().clockAhead = Duration.ofHours(-1);
            s.cheap().share(SimulatedMarket.offer(4, 1).withHours(DailyHours.parse("13:01-13:10", ZoneOffset.UTC)));
            String id = s.user()
                    .request(SimulatedMarket.cpus(4, 60)
                            .withDeadline(s.user().now().plusSeconds(90)));
            s.run(58);
            assertThat(s.user().state(id)).isEqualTo(RequestStatus.State.WAITING);
            s.awaitGrant(2, id, s.cheap());
            s.awaitState(60.1, id, RequestStatus.State.COMPLETED);
            s.run(1);
            assertThat(s.usedSeconds(s.broker())).isCloseTo(60, within(0.1));
            assertThat(s.reports()).isEmpty();
            assertThat(s.broker().core.rounds())
                    .isNotEmpty()
                    .allSatisfy(round -> assertThat(PublishedRound.parse(round.toBytes(), s.user().envelopes)
                                    .check())
                            .isEmpty());
        });
    }

    @Test
    void a_clock_that_steps_back_does_not_extend_a_grant() {
        MarketScenario.shared(s -> {
            String id = s.granted(60);
            s.run(5);
            s.market().nodes.forEach(node -> node.clockAhead = Duration.ofHours(-1));
            s.awaitState(66, id, RequestStatus.State.COMPLETED);
            s.run(1);
            assertThat(s.cheap().reservations).isEmpty();
        });
    }

    @Test
    void an_idle_node_sends_next_to_nothing() {
        MarketScenario.shared(s -> {
            s.granted(5);
            s.run(60);
            s.market().nodes.forEach(node -> node.sentBytes = 0);
            s.run(3600);
            assertThat(s.user().sentBytes).isZero();
            assertThat(s.user().core.nextDeadline()).isEmpty();
            assertThat(s.cheap().sentBytes + s.broker().sentBytes).isLessThan(3600);
            assertThat(s.broker().view().offers()).hasSize(2);
        });
    }

    @Test
    void rounds_are_50_ms_apart_and_any_member_can_repeat_them() {
        MarketScenario.shared(s -> {
            for (int i = 0; i < 150; i++) {
                s.user()
                        .request(ResourceRequest.of(Amounts.of(1, 0), Duration.ofMillis(90))
                                .withDeadline(s.user().now().plusSeconds(60)));
                s.run(0.01);
            }
            List<PublishedRound> rounds = s.broker().core.rounds();
            assertThat(rounds).hasSize(16);
            for (int i = 1; i < rounds.size(); i++) {
                assertThat(Duration.between(
                                rounds.get(i - 1).input().now(),
                                rounds.get(i).input().now()))
                        .isGreaterThanOrEqualTo(Duration.ofMillis(50));
                PublishedRound copy = PublishedRound.parse(rounds.get(i).toBytes(), s.user().envelopes);
                assertThat(copy.check()).isEmpty();
                assertThat(copy.input()).isEqualTo(rounds.get(i).input());
            }
        });
    }

    @Test
    void night_hours_follow_a_change_of_daylight_saving_time() {
        MarketScenario.empty(s -> {
            // The night is an hour shorter in Oslo, so its hours end at 05:00 UTC.
            Duration ahead = Duration.between(s.user().now(), Instant.parse("2026-03-28T22:00:00Z"));
            s.market().nodes.forEach(node -> node.clockAhead = ahead);
            s.cheap()
                    .share(SimulatedMarket.offer(4, 1)
                            .withHours(DailyHours.parse("19:00-07:00", ZoneId.of("Europe/Oslo"))));
            String tooLong = s.request(1, 7 * 3600 + 60);
            s.awaitGrant(1, s.request(1, 7 * 3600 - 60), s.cheap());
            s.run(1);
            assertThat(s.user().status(tooLong).reason()).contains("is free at 17:00 UTC");
        });
    }

    @Test
    void a_request_after_a_quiet_interval_does_not_wait_for_a_round() {
        MarketScenario.shared(s -> {
            for (int i = 0; i < 4; i++) {
                s.awaitGrant(0.011, s.request(1, 60), s.cheap());
                s.run(0.05);
            }
        });
    }

    @Test
    void the_broker_learns_of_a_deployment_without_a_request() {
        MarketScenario.shared(s -> {
            s.cheap().reservations.put("deployment", Amounts.of(63, 0));
            s.run(30);
            assertThat(s.broker().view().offers().getFirst().free().cpus()).isEqualTo(1);
        });
    }
}
