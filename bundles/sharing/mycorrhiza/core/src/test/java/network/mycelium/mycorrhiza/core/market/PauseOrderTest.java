package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.RequestStatus;
import org.junit.jupiter.api.Test;

/// A provider's pause does not change the order of the line.
class PauseOrderTest {
    private static void share(MarketScenario s) {
        s.cheap().share(SimulatedMarket.offer(4, 1));
        s.run(1);
    }

    private static void pause(MarketScenario s, double seconds) {
        s.cheap().call(MarketNode::pause);
        s.run(seconds);
        s.cheap().call(MarketNode::resume);
    }

    @Test
    void an_interrupted_request_precedes_the_newer_ones_of_its_member() {
        // The broker believes one minute of earlier waiting.
        for (int seconds : List.of(10, 300)) {
            MarketScenario.empty(s -> {
                share(s);
                String older = s.granted(1000);
                s.run(1);
                String newer = s.request(4, 1000);
                s.run(seconds);
                pause(s, 5);
                s.awaitGrant(0.2, older, s.cheap());
                assertThat(s.user().state(newer)).isEqualTo(RequestStatus.State.WAITING);
            });
        }
    }

    @Test
    void interrupted_requests_keep_their_order_and_show_the_present_reason() {
        MarketScenario.empty(s -> {
            share(s);
            List<String> ids = IntStream.range(0, 24)
                    .mapToObj(_ -> {
                        s.run(0.1);
                        return s.request(1, 1000);
                    })
                    .toList();
            s.run(120);
            s.cheap().call(MarketNode::pause);
            s.run(6);
            assertThat(ids.stream().map(id -> s.user().status(id).place()))
                    .isSorted()
                    .doesNotHaveDuplicates();
            s.cheap().share(SimulatedMarket.offer(1, 1));
            s.cheap().call(MarketNode::resume);
            s.awaitGrant(0.2, ids.getFirst(), s.cheap());
            s.run(0.6);
            assertThat(s.user().status(ids.get(1)).reason())
                    .startsWith("Of 1 offer: 1 (")
                    .endsWith("ended early. The provider was paused.");
        });
    }

    @Test
    void a_short_pause_does_not_let_a_member_with_more_use_pass() {
        MarketScenario.empty(s -> {
            share(s);
            s.dear().request(SimulatedMarket.cpus(4, 60));
            s.run(61);
            String older = s.request(2, 100);
            s.request(2, 100);
            s.run(1);
            s.dear().request(SimulatedMarket.cpus(4, 100));
            s.run(1);
            pause(s, 0.5);
            s.awaitGrant(0.2, older, s.cheap());
        });
    }

    @Test
    void a_request_that_met_the_start_of_a_pause_keeps_its_turn() {
        MarketScenario.empty(s -> {
            share(s);
            s.cheap().drops(Wire.MarketMessage.BodyCase.ANNOUNCE);
            s.cheap().call(MarketNode::pause);
            String older = s.request(4, 100);
            s.run(0.1);
            s.cheap().outgoing = message -> message;
            s.request(4, 100);
            s.market().await(1, () -> s.user().status(older).reason().contains("refused it"));
            s.cheap().call(MarketNode::resume);
            s.awaitGrant(0.2, older, s.cheap());
        });
    }
}
