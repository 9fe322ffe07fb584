package network.mycelium.mycorrhiza.core.card;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.card.CardExchange.Kind;
import network.mycelium.mycorrhiza.core.card.wire.CardBody;
import network.mycelium.mycorrhiza.core.card.wire.CardEnvelope;
import network.mycelium.mycorrhiza.core.card.wire.CardLink;
import network.mycelium.mycorrhiza.core.card.wire.CardMessage;
import network.mycelium.mycorrhiza.core.packet.NumberedSigner;
import network.mycelium.mycorrhiza.mesh.ConnectionStrength;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeCard.Link;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class CardCodecTest {
    private static final Envelopes AUTHOR = NumberedSigner.of(1);
    private static final Envelopes OTHER = NumberedSigner.of(2);
    private static final CardCodec CODEC = new CardCodec(AUTHOR);
    private static final CardLink LINK =
            CardLink.newBuilder().setPeer(bytes(OTHER.self())).setBandwidth(1).build();

    static NodeCard card(PeerId node, int maxConnections, List<String> interests, List<Link> links) {
        return new NodeCard(
                node,
                NodeType.BRIDGE_NODE,
                new NodeCard.Location("eu", "fra1"),
                new NodeCard.Capacities(4_000, 1, 8L << 30, 1L << 40, 0.25, 0.5, 0.75, "ssd", 200_000_000),
                maxConnections,
                List.of("routing"),
                interests,
                links);
    }

    private static NodeCard example() {
        var link = new Link(OTHER.self(), Duration.ofMillis(12), 16 << 20, 0.35, 0.99, ConnectionStrength.MODERATE);
        return card(AUTHOR.self(), 64, List.of("vision"), List.of(link));
    }

    private static ByteString bytes(PeerId peer) {
        return ByteString.copyFrom(peer.bytes());
    }

    private static CardExchange decode(byte[] message) {
        return CODEC.decode(message, (_, _) -> true);
    }

    /// A push of a valid card of the author, changed before the signer signs it.
    private static byte[] push(Envelopes signer, String domain, long version, UnaryOperator<CardBody.Builder> change) {
        CardBody body = change.apply(CardBody.newBuilder()
                        .setVersion(version)
                        .setMaxConnections(128)
                        .setStorageType("ssd"))
                .build();
        return CardMessage.newBuilder()
                .addCards(CardEnvelope.newBuilder()
                        .setAuthor(bytes(AUTHOR.self()))
                        .setVersion(version)
                        .setEnvelope(ByteString.copyFrom(signer.seal(domain, new byte[0], body.toByteArray()))))
                .build()
                .toByteArray();
    }

    private static void assertRefused(byte[] message, String reason) {
        assertThatIllegalArgumentException().isThrownBy(() -> decode(message)).withMessageContaining(reason);
    }

    private static void assertRefused(UnaryOperator<CardBody.Builder> change, String reason) {
        assertRefused(push(AUTHOR, CardCodec.DOMAIN, 1, change), reason);
    }

    @Test
    void a_message_keeps_every_field() {
        for (Optional<NodeCard> card : List.of(Optional.of(example()), Optional.<NodeCard>empty())) {
            SignedCard signed = CODEC.sign(7, card);
            var message = new CardExchange(Kind.SYNC, Duration.ofMillis(3), true, -5, Set.of(1L, -1L), List.of(signed));
            assertThat(signed.card()).isEqualTo(card);
            assertThat(decode(CardCodec.encode(message))).isEqualTo(message);
        }
    }

    @Test
    void the_page_has_the_bytes_of_a_card_and_a_heartbeat() throws IOException {
        SignedCard signed = CODEC.sign(7, Optional.of(example()));
        var response = new CardExchange(Kind.HEARTBEAT, Duration.ZERO, true, signed.fingerprint(), Set.of(), List.of());
        VectorPage.check(
                "cards.md",
                Map.of(
                        "card",
                                AUTHOR.open(CardCodec.DOMAIN, signed.envelope().toByteArray())
                                        .payload(),
                        "heartbeat", CardCodec.encode(response)));
    }

    @Test
    void the_schema_follows_the_conventions() {
        assertThat(Schema.of("mycelium/mycorrhiza/v1/card.proto").objections()).isEmpty();
    }

    private static NodeCard fullest(PeerId node) {
        List<String> names = IntStream.range(0, NodeCard.MAX_INTERESTS)
                .mapToObj(i -> "x".repeat(62) + (10 + i))
                .toList();
        List<Link> links = IntStream.range(0, NodeCard.MAX_LINKS)
                .mapToObj(i -> new Link(
                        PeerId.ofPublicKey(("x".repeat(39) + (100 + i)).getBytes(UTF_8)),
                        Link.MAX_ROUND_TRIP,
                        Link.MAX_BANDWIDTH,
                        1,
                        1,
                        ConnectionStrength.SYMBIOTIC))
                .toList();
        long most = Long.MAX_VALUE;
        return new NodeCard(
                node,
                NodeType.INFORMATION_HUB,
                new NodeCard.Location(names.get(0), names.get(1)),
                new NodeCard.Capacities(1L << 40, 1L << 20, most, most, 1, 1, 1, names.get(2), most),
                NodeCard.MAX_LINKS,
                names.subList(0, NodeCard.MAX_SPECIALIZATIONS),
                names,
                links);
    }

    @Test
    void the_fullest_cards_are_accepted_and_sync_in_pages() {
        var network = new SimulatedMembers(1);
        MeshMember member = network.add().start(NodeType.GENESIS_HIVE).member;
        List<SignedCard> cards = IntStream.range(1, 41)
                .mapToObj(_ -> network.add())
                .map(node -> new CardCodec(NumberedSigner.of(node.number)).sign(1, Optional.of(fullest(node.id))))
                .toList();
        member.respond(OTHER.self(), CardExchange.of(Kind.PUSH, cards), 0);
        SimulatedMembers.Node joiner = network.add().start(NodeType.GENESIS_HIVE);
        network.run(0);
        byte[] page = CardCodec.encode(member.respond(joiner.id, joiner.member.syncRequest(), 0));
        assertThat(page.length).isLessThan(CardCodec.MAX_MESSAGE);
        assertThat(decode(page).cards()).hasSizeBetween(16, 20);

        joiner.call(network.node(0).id, joiner.member.syncRequest());
        network.run(0.1);
        assertThat(cards).allMatch(card -> joiner.member.version(card.author()) == 1);
    }

    @Test
    void a_card_that_another_key_signed_or_that_was_signed_for_another_purpose_is_refused() {
        assertRefused(push(OTHER, CardCodec.DOMAIN, 1, body -> body), "another signer");
        assertRefused(body -> body.setVersion(2), "or version");
        assertThatIllegalArgumentException().isThrownBy(() -> decode(push(AUTHOR, "other", 1, body -> body)));
    }

    @Test
    void an_oversized_card_is_refused() {
        assertRefused(body -> body.setType("x".repeat(CardCodec.MAX_CARD)), "the limit is 16384");
        assertRefused(body -> body.addAllLinks(Collections.nCopies(129, LINK)), "links");
        assertRefused(body -> body.addAllInterests(Collections.nCopies(65, "a")), "interests");
        assertRefused(body -> body.addAllSpecializations(Collections.nCopies(17, "a")), "specializations");
        assertRefused(body -> body.setRegion("x".repeat(65)), "1 to 64 letters");
        assertRefused(
                CardMessage.newBuilder()
                        .addAllCards(Collections.nCopies(4_097, CardEnvelope.getDefaultInstance()))
                        .build()
                        .toByteArray(),
                "cards");
    }

    @Test
    void an_invalid_value_is_refused_with_its_name() {
        assertRefused(body -> body.setMaxConnections(0), "max_connections");
        assertRefused(body -> body.setCpuPercent(101), "CPU usage");
        assertRefused(body -> body.setMemoryBytes(-1), "memory capacity");
        assertRefused(body -> body.addInterests("a\u001b[2J"), "interest \"a?[2J\"");
        assertRefused(body -> body.addLinks(LINK).addLinks(LINK), "each other node once");
        assertRefused(body -> body.addLinks(LINK.toBuilder().setPeer(bytes(AUTHOR.self()))), "each other node once");
        assertRefused(body -> body.addLinks(LINK.toBuilder().setRoundTripMicros(-1)), "round trip");
        assertRefused(body -> body.addLinks(LINK.toBuilder().setBandwidth(0)), "bandwidth");
        assertRefused(body -> body.addLinks(LINK.toBuilder().setStrength(5)), "strength");
        assertRefused(push(AUTHOR, CardCodec.DOMAIN, Long.MAX_VALUE, body -> body), "invalid version");
        assertRefused(CardMessage.newBuilder().setKind(5).build().toByteArray(), "kind");
        assertRefused(CardMessage.newBuilder().setRoundTripMicros(-1).build().toByteArray(), "round trip");
    }

    @Test
    void an_unknown_type_counts_as_the_default_and_a_known_card_is_skipped_unverified() {
        assertThat(decode(push(AUTHOR, CardCodec.DOMAIN, 1, body -> body.setType("satellite")))
                        .cards())
                .extracting(signed -> signed.card().orElseThrow().type())
                .containsExactly(NodeType.GENESIS_HIVE);
        assertThat(CODEC.decode(push(OTHER, "other", 1, body -> body), (_, _) -> false)
                        .cards())
                .isEmpty();
    }

    @Test
    void a_damaged_message_is_refused_or_has_the_original_card() {
        byte[] valid = CardCodec.encode(CardExchange.of(Kind.OPEN, List.of(CODEC.sign(7, Optional.of(example())))));
        Seeds.each(1_000, seed -> {
            var random = new Random(seed);
            byte[] damaged = valid.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            Throwable refusal = catchThrowable(() -> assertThat(decode(damaged).cards())
                    .allMatch(one -> one.card().equals(Optional.of(example()))));
            assertThat(Optional.ofNullable(refusal).stream()).allMatch(IllegalArgumentException.class::isInstance);
        });
    }
}
