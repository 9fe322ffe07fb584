package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.DailyHours;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.simulation.Links;
import org.junit.jupiter.api.Test;

class MarketMessagesTest {
    @Test
    void the_page_has_the_bytes_of_a_simulated_grant() throws Exception {
        Duration delay = Duration.ofMillis(1);
        var market = new SimulatedMarket(1, 3, new Links.Conditions(delay, delay, 0, 0, true, Long.MAX_VALUE));
        market.node(1).share(SimulatedMarket.offer(4, 1));
        market.run(1);
        Map<Wire.MarketMessage.BodyCase, Wire.MarketMessage> first = new HashMap<>();
        market.nodes.forEach(node -> node.outgoing = message -> {
            first.putIfAbsent(message.getBodyCase(), message);
            return message;
        });
        String id = market.node(2).request(SimulatedMarket.cpus(2, 60));
        market.run(11);
        VectorPage.check(
                "market.md",
                Map.of(
                        "demand",
                        first.get(Wire.MarketMessage.BodyCase.DEMAND).toByteArray(),
                        "assign",
                        first.get(Wire.MarketMessage.BodyCase.ASSIGN).toByteArray(),
                        "confirm",
                        first.get(Wire.MarketMessage.BodyCase.RENEW).toByteArray(),
                        "stored",
                        market.node(2).stored.get(OpenRequest.PREFIX + id),
                        "receipt",
                        first.get(Wire.MarketMessage.BodyCase.RECEIPT)
                                .getReceipt()
                                .getBody()
                                .toByteArray()));
    }

    @Test
    void the_schema_follows_the_conventions() {
        for (String name : List.of("market", "market_report", "market_store")) {
            assertThat(Schema.of("mycelium/mycorrhiza/v1/" + name + ".proto").objections())
                    .isEmpty();
        }
    }

    @Test
    void terms_and_requests_keep_every_field() {
        PeerId one = FakeEnvelopes.of(1).self();
        PeerId two = FakeEnvelopes.of(2).self();
        var amounts = new Amounts(1, 2, 3, 4, 5);
        var terms = new OfferTerms(
                amounts,
                Price.of(2.5),
                DailyHours.parse("19:00-07:30", ZoneId.of("Europe/Oslo")),
                true,
                true,
                Map.of("arch", "arm"),
                "north",
                90,
                Set.of(one));
        assertThat(WireValues.read(WireValues.write(terms))).isEqualTo(terms);
        Instant now = SimulatedMarket.START;
        for (Urgency urgency : Urgency.values()) {
            var request = new ResourceRequest(
                    amounts,
                    Duration.ofHours(2),
                    urgency,
                    Optional.of(now),
                    Price.of(3),
                    Map.of("arch", "arm"),
                    Set.of(one, two),
                    Set.of(one),
                    Set.of(two),
                    "north",
                    9,
                    Map.of(one, 7L),
                    true);
            assertThat(WireValues.read(WireValues.write(request, now), now)).isEqualTo(request);
        }
    }
}
