package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.RequestStatus;
import org.junit.jupiter.api.Test;

/// A broker refuses a request only if it has every live member's present offer.
class RefusalTest {
    @Test
    void a_request_that_no_member_could_serve_is_refused_at_once() {
        MarketScenario.shared(s -> {
            s.run(2);
            String id = s.request(5, 60);
            s.awaitState(0.1, id, RequestStatus.State.FAILED);
            assertThat(s.user().status(id).reason())
                    .isEqualTo("No member could ever serve it. Of 2 offers: 2 have too few CPUs.");
            s.run(0.1);
            assertThat(s.broker().view().queue()).isEmpty();
        });
    }

    @Test
    void a_request_that_reaches_a_new_broker_before_the_offers_waits() {
        MarketScenario.shared(s -> {
            s.dear().share(SimulatedMarket.offer(8, 3));
            s.run(1);
            s.dear().drops(Wire.MarketMessage.BodyCase.ANNOUNCE);
            s.broker().machine.crash();
            String id = s.request(8, 5);
            s.run(20);
            assertThat(s.user().state(id)).isEqualTo(RequestStatus.State.WAITING);
            s.dear().outgoing = message -> message;
            s.awaitState(30, id, RequestStatus.State.COMPLETED);
        });
    }

    @Test
    void a_request_that_overtakes_a_new_offer_is_served() {
        MarketScenario.shared(s -> {
            s.run(10);
            s.dear().drops(Wire.MarketMessage.BodyCase.ANNOUNCE);
            s.dear().share(SimulatedMarket.offer(8, 3));
            String id = s.request(8, 5);
            s.run(1);
            s.dear().outgoing = message -> message;
            s.awaitGrant(2, id, s.dear());
        });
    }

    @Test
    void a_node_that_does_not_yet_know_the_other_members_refuses_nothing() {
        MarketScenario.shared(s -> {
            s.user().share(SimulatedMarket.offer(1, 1));
            s.market().links.side(s.user().number, 1);
            s.run(10);
            s.user().restart();
            String id = s.request(4, 60);
            s.run(2);
            assertThat(s.user().core.broker()).contains(s.user().peer);
            s.market().links.heal();
            s.awaitGrant(2, id, s.cheap());
        });
    }

    @Test
    void a_request_waits_for_a_member_that_left() {
        MarketScenario.shared(s -> {
            s.dear().share(SimulatedMarket.offer(8, 3));
            s.run(1);
            s.dear().machine.crash();
            s.run(5);
            String id = s.request(8, 5);
            s.run(10);
            s.dear().machine.start();
            s.awaitGrant(1, id, s.dear());
        });
    }

    @Test
    void a_node_in_a_partition_refuses_only_after_10_minutes() {
        MarketScenario.shared(s -> {
            s.user().share(SimulatedMarket.offer(1, 1));
            s.market().links.side(s.user().number, 1);
            String id = s.request(4, 60);
            s.run(600);
            assertThat(s.user().state(id)).isEqualTo(RequestStatus.State.WAITING);
            assertThat(s.user().status(id).place()).isZero();
            s.awaitState(10, id, RequestStatus.State.FAILED);
        });
    }

    @Test
    void a_job_waits_for_the_executor_of_the_only_provider_that_is_large_enough() {
        MarketScenario.shared(s -> {
            s.cheap().call(node -> node.setJobKinds(Set.of("sum")));
            s.dear().share(SimulatedMarket.offer(8, 3));
            String id = s.user().request(SimulatedMarket.cpus(8, 5), Optional.of(new Job("sum", "")));
            s.run(10);
            s.dear().call(node -> node.setJobKinds(Set.of("sum")));
            s.awaitGrant(0.1, id, s.dear());
        });
    }

    @Test
    void a_job_that_fits_no_offer_is_refused_although_nobody_runs_its_kind() {
        MarketScenario.shared(s -> {
            s.run(2);
            String id = s.user().request(SimulatedMarket.cpus(5, 5), Optional.of(new Job("sum", "")));
            s.awaitState(0.1, id, RequestStatus.State.FAILED);
            assertThat(s.user().status(id).reason()).contains("2 have too few CPUs", "jobs of the kind sum");
        });
    }

    @Test
    void a_request_that_was_admitted_survives_a_broker_that_never_saw_its_offer() {
        MarketScenario.shared(s -> {
            s.broker().share(SimulatedMarket.offer(8, 1));
            s.broker().call(MarketNode::pause);
            String id = s.request(8, 60);
            s.run(1);
            s.broker().machine.crash();
            s.run(20);
            s.broker().machine.start();
            s.broker().call(MarketNode::resume);
            s.awaitGrant(2, id, s.broker());
        });
    }

    @Test
    void a_flood_of_impossible_requests_causes_few_checks() {
        MarketScenario.shared(s -> {
            s.run(2);
            List<Wire.MarketMessage> sent = s.broker().recordMessages();
            for (int i = 0; i < 200; i++) {
                s.request(5, 60);
                s.run(0.01);
            }
            s.run(1);
            assertThat(s.user().core.requests()).allMatch(one -> one.state() == RequestStatus.State.FAILED);
            assertThat(sent).filteredOn(Wire.MarketMessage::hasSolicit).hasSizeBetween(3, 3 * 6);
        });
    }
}
