package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.Misconduct;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.ReportWire;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InvalidMessageTest {

    private static Wire.MarketMessage.Builder announce(Wire.OfferState.Builder offer) {
        return NodeContext.message()
                .setAnnounce(Wire.Announce.newBuilder().setSequence(1).setOffer(offer));
    }

    private static Wire.OfferState.Builder offer(ByteString envelope) {
        return Wire.OfferState.newBuilder().setSignedTerms(envelope);
    }

    @Test
    void forged_and_overbooked_offers_are_refused() {
        MarketScenario.empty(s -> {
            ByteString own = SignedTerms.sign(SimulatedMarket.offer(4, 1), s.user().envelopes)
                    .envelope();
            ByteString foreign = SignedTerms.sign(SimulatedMarket.offer(4, 1), s.cheap().envelopes)
                    .envelope();
            s.broker().receive(s.user().peer, announce(offer(foreign)));
            s.broker().receive(s.user().peer, announce(offer(own.concat(ByteString.copyFromUtf8("x")))));
            s.broker().receive(s.user().peer, announce(offer(own).setInUse(WireValues.write(Amounts.of(5, 0)))));
            assertThat(s.broker().view().offers()).isEmpty();
            assertThat(s.broker().reports).hasSize(3).allMatch(report -> report.kind() == Misconduct.INVALID_MESSAGE);
        });
    }

    @Test
    void other_members_cannot_assign_release_or_end_a_grant() {
        MarketScenario.shared(s -> {
            String id = s.granted(60);
            String grant = s.cheap().core.grants().getFirst().id();
            s.cheap()
                    .receive(
                            s.dear().peer,
                            NodeContext.message()
                                    .setRelease(Wire.Release.newBuilder().setGrant(grant)));
            s.user()
                    .receive(
                            s.dear().peer,
                            NodeContext.message()
                                    .setEnded(Wire.Ended.newBuilder()
                                            .setGrant(grant)
                                            .setRequest(id)));
            s.dear()
                    .receive(
                            s.user().peer,
                            NodeContext.message()
                                    .setAssign(Wire.Assign.newBuilder()
                                            .addAssignments(Wire.Assignment.newBuilder()
                                                    .setGrant("g-1")
                                                    .setRequest(id)
                                                    .setDuration(1000)
                                                    .setRequester(WireValues.write(s.user().peer))
                                                    .setAmounts(WireValues.write(Amounts.of(1, 0))))));
            assertThat(s.dear().reservations).isEmpty();
            s.run(1);
            assertThat(s.user().events).hasSize(1);
            assertThat(s.cheap().reservations).containsOnlyKeys(grant);
        });
    }

    @Test
    void a_requester_declines_a_reservation_above_its_price_limit() {
        MarketScenario.shared(s -> {
            s.cheap().outgoing = message -> message.hasReserved()
                    ? message.toBuilder()
                            .setReserved(message.getReserved().toBuilder().setPrice(9000))
                            .build()
                    : message;
            s.awaitGrant(0.2, s.user().request(SimulatedMarket.cpus(4, 60).withMaxPrice(Price.of(3))), s.dear());
            assertThat(s.cheap().events).isEmpty();
            assertThat(s.cheap().reservations).isEmpty();
        });
    }

    @Test
    void a_falsified_round_fails_its_check() throws Exception {
        var market = new SimulatedMarket(1, 2);
        market.node(0).share(SimulatedMarket.offer(4, 1));
        market.node(1).request(SimulatedMarket.cpus(1, 60));
        market.run(1);
        Envelopes envelopes = market.node(1).envelopes;
        ReportWire.RoundRecord round = ReportWire.RoundRecord.parseFrom(
                market.node(0).core.rounds().getLast().toBytes());
        for (ReportWire.RoundRecord.Builder changed : List.of(
                round.toBuilder().clearMatches(),
                round.toBuilder().clearRequests(),
                round.toBuilder().setBound(1))) {
            assertThat(PublishedRound.parse(changed.build().toByteArray(), envelopes)
                            .check())
                    .isNotEmpty();
        }
        ReportWire.RoundRecord.Builder forged = round.toBuilder();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PublishedRound.parse(
                        round.toBuilder().setRules(99).build().toByteArray(), envelopes))
                .withMessageContaining("version 99");
        forged.getOffersBuilder(0).getStateBuilder().setSignedTerms(ByteString.copyFrom(new byte[40]));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PublishedRound.parse(forged.build().toByteArray(), envelopes));
    }

    @Test
    void queues_and_messages_have_limits() {
        var market = new SimulatedMarket(1, 2);
        SimulatedNode broker = market.node(0);
        SimulatedNode user = market.node(1);
        ResourceRequest request = SimulatedMarket.cpus(1, 60);
        IntStream.range(0, MarketNode.MAX_OPEN).forEach(_ -> user.request(request));
        assertThatThrownBy(() -> user.core.request(request, Optional.empty())).hasMessageContaining("1,000 open");
        market.run(1);
        Wire.Ask extra = Wire.Ask.newBuilder()
                .setId("r-extra")
                .setNeed(WireValues.write(request, user.now()))
                .build();
        broker.receive(
                user.peer,
                NodeContext.message().setDemand(Wire.Demand.newBuilder().addAsks(extra)));
        assertThat(broker.view().queue()).hasSize(MarketNode.MAX_OPEN);

        broker.receive(
                user.peer,
                NodeContext.message().setDemand(Wire.Demand.newBuilder().addAllAsks(Collections.nCopies(1001, extra))));
        broker.core.receive(user.peer, new byte[MarketNode.MAX_MESSAGE_BYTES + 1]);
        broker.core.receive(user.peer, new byte[] {0x12, 0x7f});
        assertThat(broker.reports).hasSize(3);
    }

    @Test
    @Tag("slow")
    void large_requests_are_limited_in_bytes_and_sent_in_batches() {
        var market = new SimulatedMarket(1, 2);
        Set<PeerId> many = IntStream.range(0, 1000)
                .mapToObj(i ->
                        PeerId.ofPublicKey(ByteBuffer.allocate(36).putInt(i).array()))
                .collect(Collectors.toSet());
        ResourceRequest large = SimulatedMarket.cpus(1, 60).withDistrusted(many);
        IntStream.range(0, 52).forEach(_ -> market.node(1).request(large));
        assertThatThrownBy(() -> market.node(1).core.request(large, Optional.empty()))
                .hasMessageContaining("2 MiB");
        market.run(0.5);
        assertThat(market.node(0).view().queue()).hasSize(52);
    }

    @Test
    @Tag("slow")
    void damaged_messages_of_one_member_never_stop_the_others() {
        Seeds.each(10, seed -> {
            var market = new SimulatedMarket(seed, 4);
            Random random = market.simulation.random();
            SimulatedNode faulty = market.node(random.nextInt(3));
            faulty.outgoing = message -> random.nextBoolean() ? message : (Wire.MarketMessage) damage(message, random);
            market.nodes.forEach(node -> node.share(SimulatedMarket.offer(2, 1)));
            for (int i = 0; i < 100; i++) {
                SimulatedNode user = market.node(random.nextInt(4));
                user.request(SimulatedMarket.cpus(1, 1 + random.nextInt(12))
                        .withDeadline(user.now().plusSeconds(30)));
                market.run(1);
            }
            faulty.machine.crash();
            market.run(200);
            assertThat(market.nodes.stream().flatMap(node -> node.reports.stream()))
                    .contains(new SimulatedNode.Report(faulty.peer, Misconduct.INVALID_MESSAGE));
            assertThat(market.node(3).core.status().activeRequests()).isZero();
            assertThat(market.nodes).allMatch(node -> node.reservations.isEmpty());
        });
    }

    /// Sets one field, at any depth, to an extreme value.
    private static Message damage(Message message, Random random) {
        var fields = List.copyOf(message.getAllFields().keySet());
        if (fields.isEmpty()) {
            return message;
        }
        var field = fields.get(random.nextInt(fields.size()));
        Object old = field.isRepeated() ? message.getRepeatedField(field, 0) : message.getField(field);
        Object value = switch (old) {
            case Message inner -> damage(inner, random);
            case Long _ ->
                List.of(0L, -1L, Long.MAX_VALUE, Long.MIN_VALUE, 1L << 47).get(random.nextInt(5));
            case Integer _ -> List.of(0, -1, Integer.MAX_VALUE).get(random.nextInt(3));
            case String _ -> List.of("", "\u001b[2J", "x".repeat(5000)).get(random.nextInt(3));
            case Double _ -> List.of(Double.NaN, -1.0, 1e300).get(random.nextInt(3));
            case Boolean flag -> !flag;
            case ByteString bytes -> bytes.substring(random.nextInt(bytes.size() + 1));
            default -> old;
        };
        Message.Builder builder = message.toBuilder();
        return (field.isRepeated() ? builder.setRepeatedField(field, 0, value) : builder.setField(field, value))
                .build();
    }

    @Test
    void replayed_messages_start_no_grant_and_change_no_account() {
        MarketScenario.shared(s -> {
            record Sent(PeerId from, SimulatedNode to, Wire.MarketMessage message) {}
            List<Sent> history = new ArrayList<>();
            s.market()
                    .nodes
                    .forEach(node -> node.ignores = (from, message) -> !history.add(new Sent(from, node, message)));
            IntStream.range(0, 4).forEach(_ -> s.request(4, 12));
            s.run(15);
            s.dear().restart();
            s.run(45);
            s.market().nodes.forEach(node -> node.ignores = (_, _) -> false);
            BrokerView before = s.broker().view();
            int events = s.cheap().events.size()
                    + s.dear().events.size()
                    + s.user().events.size();
            Collections.shuffle(history, s.market().simulation.random());
            for (Sent sent : history) {
                sent.to().receive(sent.from(), sent.message().toBuilder());
                s.run(0.02);
            }
            s.run(30);
            assertThat(s.cheap().events.size()
                            + s.dear().events.size()
                            + s.user().events.size())
                    .isEqualTo(events);
            assertThat(s.broker().view()).isEqualTo(before);
            assertThat(s.market().nodes).allMatch(node -> node.reservations.isEmpty());
            s.granted(5);
        });
    }

    @Test
    void messages_and_fields_of_a_later_version_are_ignored() {
        MarketScenario.shared(s -> {
            UnknownFieldSet later =
                    UnknownFieldSet.newBuilder().mergeVarintField(99, 1).build();
            s.market()
                    .nodes
                    .forEach(node -> node.outgoing = message -> {
                        var body = message.getAllFields().keySet().iterator().next();
                        Message extended = ((Message) message.getField(body))
                                .toBuilder().setUnknownFields(later).build();
                        return message.toBuilder().setField(body, extended).build();
                    });
            s.broker().receive(s.user().peer, NodeContext.message().setUnknownFields(later));
            String id = s.granted(15);
            s.run(12);
            s.user()
                    .receive(
                            s.cheap().peer,
                            NodeContext.message()
                                    .setEnded(Wire.Ended.newBuilder()
                                            .setGrant(s.cheap()
                                                    .core
                                                    .grants()
                                                    .getFirst()
                                                    .id())
                                            .setRequest(id)
                                            .setCauseValue(99)));
            s.awaitState(10, id, RequestStatus.State.COMPLETED);
            assertThat(s.reports()).isEmpty();
        });
    }

    @Test
    @Tag("slow")
    void long_refusals_do_not_make_a_broker_exceed_the_message_limit() {
        var market = new SimulatedMarket(1, 3);
        market.node(1).share(SimulatedMarket.offer(1000, 1));
        market.node(1).capacity = Amounts.of(1000, 0);
        market.node(1).onReserve = () -> market.node(1).reservations.put("deployment", Amounts.of(1000, 0));
        market.node(1).outgoing = message -> {
            Wire.MarketMessage.Builder changed = message.toBuilder();
            changed.getAnnounceBuilder()
                    .getDecisionsBuilderList()
                    .forEach(decision -> decision.setRefusal("\u20ac".repeat(330)));
            return changed.build();
        };
        market.run(4.5);
        IntStream.range(0, MarketNode.MAX_OPEN).forEach(_ -> market.node(2).request(SimulatedMarket.cpus(1, 60)));
        market.run(0.5);
        List<String> waiting =
                market.node(2).core.requests().stream().map(RequestStatus::id).toList();
        market.node(0)
                .receive(
                        market.node(2).peer,
                        NodeContext.message()
                                .setDemand(
                                        Wire.Demand.newBuilder().setPoll(true).addAllWaiting(waiting)));
        market.run(0.3);
        assertThat(market.node(2).core.requests())
                .allMatch(request -> request.reason().contains("refused it"));
    }

    @Test
    @Tag("slow")
    void an_overloaded_broker_takes_an_equal_part_of_each_queue_into_a_round() {
        var market = new SimulatedMarket(1, 13);
        market.node(0).share(SimulatedMarket.offer(1, 1));
        for (SimulatedNode node : market.nodes.subList(1, 12)) {
            IntStream.range(0, MarketNode.MAX_OPEN).forEach(_ -> node.request(SimulatedMarket.cpus(1, 60)));
        }
        market.run(0.2);
        String id = market.node(12).request(SimulatedMarket.cpus(1, 60));
        market.run(0.2);
        assertThat(market.node(0).core.rounds().getLast().input().requests()).hasSize(11 * (10_000 / 12) + 1);
        assertThat(market.node(12).status(id).place()).isPositive();
    }

    @Test
    void random_changes_of_bytes_are_refused_or_handled() {
        MarketScenario.shared(s -> {
            Random random = s.market().simulation.random();
            List<Wire.MarketMessage> samples = new ArrayList<>();
            s.market().nodes.forEach(node -> node.ignores = (_, message) -> !samples.add(message));
            s.granted(12);
            s.run(13);
            s.market().nodes.forEach(node -> node.ignores = (_, _) -> false);
            byte[] round = s.broker().core.rounds().getLast().toBytes();
            byte[] view = s.broker().view().toBytes();
            for (int i = 0; i < 500; i++) {
                byte[] message =
                        flip(samples.get(random.nextInt(samples.size())).toByteArray(), random);
                s.market().node(random.nextInt(2)).call(node -> node.receive(s.dear().peer, message));
                s.run(0.01);
                assertThat(Stream.of(
                                catchThrowable(() -> PublishedRound.parse(flip(round, random), s.user().envelopes)
                                        .check()),
                                catchThrowable(() -> BrokerView.parse(flip(view, random)))))
                        .allMatch(error -> error == null || error instanceof IllegalArgumentException);
            }
            s.run(30);
            assertThat(s.reports()).contains(new SimulatedNode.Report(s.dear().peer, Misconduct.INVALID_MESSAGE));
            s.granted(5);
        });
    }

    private static byte[] flip(byte[] original, Random random) {
        byte[] bytes = original.clone();
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        return bytes;
    }
}
