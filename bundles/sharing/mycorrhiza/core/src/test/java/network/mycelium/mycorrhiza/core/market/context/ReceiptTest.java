package network.mycelium.mycorrhiza.core.market.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.market.FakeEnvelopes;
import network.mycelium.mycorrhiza.core.market.MarketScenario;
import network.mycelium.mycorrhiza.core.market.SimulatedMarket;
import network.mycelium.mycorrhiza.core.market.SimulatedNode;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import org.junit.jupiter.api.Test;

class ReceiptTest {
    private static final Consumption HOUR = Consumption.of(Amounts.of(1, 0), Duration.ofHours(1));

    private static void publish(MarketScenario s, SimulatedNode sender, Receipt receipt) {
        s.broker()
                .receive(
                        sender.peer,
                        NodeContext.message()
                                .setAnnounce(Wire.Announce.newBuilder().addReceipts(receipt.signed())));
    }

    private static Receipt next(Receipt last, long millis, SimulatedNode requester, SimulatedNode provider) {
        return last.next(HOUR, millis, requester.now(), requester.envelopes).countersigned(provider.envelopes);
    }

    @Test
    void receipts_merge_in_any_order() {
        Set<List<?>> results = new HashSet<>();
        MarketScenario.empty(s -> {
            List<Receipt> receipts = new ArrayList<>();
            for (SimulatedNode provider : List.of(s.cheap(), s.dear())) {
                Receipt last = Receipt.none(new Receipt.Pair(provider.peer, s.user().peer));
                for (int i = 0; i < 4; i++) {
                    // A requester can sign two bodies with one sequence number.
                    receipts.add(next(last, 2000, s.user(), provider));
                    last = next(last, 1000, s.user(), provider);
                    receipts.addAll(List.of(last, last));
                }
            }
            Random random = s.market().simulation.random();
            s.market().links.side(s.broker().number, 1);
            for (int order = 0; order < 20; order++) {
                s.broker().restart();
                s.broker()
                        .setMembers(s.market().nodes.stream()
                                .map(SimulatedNode::asMember)
                                .toList());
                Collections.shuffle(receipts, random);
                receipts.forEach(receipt -> publish(
                        s,
                        random.nextBoolean()
                                ? s.user()
                                : s.market().node(receipt.pair().provider()),
                        receipt));
                results.add(s.broker().view().usage());
                assertThat(s.usedSeconds(s.broker())).isBetween(8.0, 10.0);
            }
        });
        assertThat(results).hasSize(1);
    }

    @Test
    void a_receipt_counts_only_with_both_signatures_and_from_one_of_its_members() {
        MarketScenario.empty(s -> {
            Receipt none = Receipt.none(new Receipt.Pair(s.cheap().peer, s.user().peer));
            publish(s, s.user(), none.next(HOUR, 1, s.user().now(), s.user().envelopes));
            publish(s, s.cheap(), next(none, 1, s.cheap(), s.cheap()));
            publish(s, s.dear(), next(none, 1, s.user(), s.cheap()));
            assertThat(s.broker().reports).hasSize(3);
            assertThat(s.broker().view().usage()).isEmpty();
        });
    }

    @Test
    void a_requester_cannot_lower_its_totals_or_its_recent_use() {
        MarketScenario.shared(s -> {
            s.granted(20);
            s.run(22);
            var pair = new Receipt.Pair(s.cheap().peer, s.user().peer);
            for (Consumption total : List.of(Consumption.NONE, HOUR)) {
                var forgetful = new Receipt(
                        pair,
                        100,
                        60_000,
                        total,
                        Consumption.NONE,
                        Instant.EPOCH,
                        Wire.SignedReceipt.getDefaultInstance());
                Receipt lower = forgetful.next(Consumption.NONE, 1, s.user().now(), s.user().envelopes);
                s.cheap().receive(s.user().peer, NodeContext.message().setReceipt(lower.signed()));
            }
            s.run(1);
            assertThat(s.cheap().reports)
                    .hasSize(2)
                    .containsOnly(new SimulatedNode.Report(s.user().peer, Misconduct.INVALID_MESSAGE));
            assertThat(s.usedSeconds(s.broker())).isCloseTo(20, within(0.1));
        });
    }

    @Test
    void a_receipt_that_a_partition_delayed_arrives_when_the_partition_ends() {
        MarketScenario.shared(s -> {
            String id = s.granted(60);
            s.run(5);
            s.market().links.side(s.user().number, 1);
            s.user().call(node -> node.cancel(id));
            s.run(60);
            s.market().links.heal();
            s.run(1);
            assertThat(s.usedSeconds(s.broker())).isCloseTo(5, within(0.1));
        });
    }

    @Test
    void a_requester_whose_clock_was_a_day_ahead_signs_again() {
        MarketScenario.shared(s -> {
            s.user().clockAhead = Duration.ofDays(1);
            s.granted(5);
            s.run(30);
            assertThat(s.usedSeconds(s.broker())).isZero();
            s.user().clockAhead = Duration.ZERO;
            s.granted(5);
            s.run(7);
            assertThat(s.usedSeconds(s.broker())).isCloseTo(10, within(0.1));
        });
    }

    @Test
    void receipts_with_invented_partners_are_limited_in_rate_and_number() {
        var market = new SimulatedMarket(1, 2);
        SimulatedNode broker = market.node(0);
        SimulatedNode provider = market.node(1);
        for (int batch = 0; batch < 15; batch++) {
            Wire.Announce.Builder announce = Wire.Announce.newBuilder();
            for (int i = 0; i < WireValues.MAX_RECEIPTS; i++) {
                FakeEnvelopes partner = FakeEnvelopes.of(2 + batch * WireValues.MAX_RECEIPTS + i);
                announce.addReceipts(Receipt.none(new Receipt.Pair(provider.peer, partner.self()))
                        .next(HOUR, 1000, provider.now(), partner)
                        .countersigned(provider.envelopes)
                        .signed());
            }
            broker.receive(provider.peer, NodeContext.message().setAnnounce(announce));
        }
        assertThat(broker.view().usage().getFirst().gave()).hasSeconds(ReceiptBook.MAX_PAIRS);
    }

    @Test
    void one_member_causes_a_limited_number_of_signature_checks() {
        var market = new SimulatedMarket(1, 2);
        Wire.MarketMessage.Builder forged = NodeContext.message()
                .setAnnounce(Wire.Announce.newBuilder().setOffer(Wire.OfferState.getDefaultInstance()));
        IntStream.range(0, 5100).forEach(_ -> market.node(0).receive(market.node(1).peer, forged));
        assertThat(market.node(0).reports).hasSize(5000);
    }

    @Test
    void a_node_stores_the_receipts_of_its_most_recent_partners() {
        SimulatedNode node = new SimulatedMarket(1, 1).node(0);
        var book = new ReceiptBook(node);
        for (int i = 1; i <= ReceiptBook.MAX_PAIRS + 1; i++) {
            FakeEnvelopes partner = FakeEnvelopes.of(i);
            book.add(Receipt.none(new Receipt.Pair(node.peer, partner.self()))
                    .next(HOUR, 1, node.now().plusSeconds(i), partner));
        }
        assertThat(node.stored).hasSize(ReceiptBook.MAX_PAIRS);
        assertThat(book.pairs())
                .hasSize(ReceiptBook.MAX_PAIRS)
                .noneMatch(pair -> pair.includes(FakeEnvelopes.of(1).self()));
    }
}
