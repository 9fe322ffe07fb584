package network.mycelium.mycorrhiza.core.card;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.mycorrhiza.core.card.wire.CardBody;
import network.mycelium.mycorrhiza.core.card.wire.CardEnvelope;
import network.mycelium.mycorrhiza.core.card.wire.CardLink;
import network.mycelium.mycorrhiza.core.card.wire.CardMessage;
import network.mycelium.mycorrhiza.mesh.ConnectionStrength;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeCard.Capacities;
import network.mycelium.mycorrhiza.mesh.NodeCard.Link;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.support.protobuf.StrictParser;

/// Signs, encodes and verifies cards and their messages. Thread-safe.
public final class CardCodec {
    /// The largest signed card. A card with all its limits used is smaller.
    public static final int MAX_CARD = 16 << 10;
    /// The bytes of the cards in one message.
    public static final int PAGE = 256 << 10;
    /// The largest message: a page, and the fingerprints of 30,000 members.
    public static final int MAX_MESSAGE = 512 << 10;

    static final String DOMAIN = "mycelium-card";
    /// Leaves room for the versions that follow.
    private static final long MAX_VERSION = 1L << 62;

    private static final StrictParser<CardBody> BODIES = new StrictParser<>(CardBody.getDescriptor(), CardBody.parser())
            .limit(CardBody.getDescriptor(), "links", NodeCard.MAX_LINKS)
            .limit(CardBody.getDescriptor(), "interests", NodeCard.MAX_INTERESTS)
            .limit(CardBody.getDescriptor(), "specializations", NodeCard.MAX_SPECIALIZATIONS);
    private static final StrictParser<CardMessage> MESSAGES = new StrictParser<>(
                    CardMessage.getDescriptor(), CardMessage.parser())
            .limit(CardMessage.getDescriptor(), "cards", PAGE / 64);

    private final Envelopes envelopes;

    public CardCodec(Envelopes envelopes) {
        this.envelopes = envelopes;
    }

    /// Signs this node's card, or its withdrawal.
    SignedCard sign(long version, Optional<NodeCard> card) {
        CardBody body = card.map(CardCodec::body)
                .orElseGet(() -> CardBody.newBuilder().setWithdrawn(true))
                .setVersion(version)
                .build();
        byte[] envelope = envelopes.seal(DOMAIN, new byte[0], body.toByteArray());
        return signed(envelopes.self(), body, ByteString.copyFrom(envelope));
    }

    public static byte[] encode(CardExchange message) {
        CardMessage.Builder out = CardMessage.newBuilder()
                .setKind(message.kind().ordinal())
                .setRoundTripMicros(micros(message.roundTrip()))
                .setLinked(message.linked())
                .setDigest(message.digest())
                .addAllKnown(message.known());
        for (SignedCard card : message.cards()) {
            out.addCards(CardEnvelope.newBuilder()
                    .setAuthor(ByteString.copyFrom(card.author().bytes()))
                    .setVersion(card.version())
                    .setEnvelope(card.envelope()));
        }
        return out.build().toByteArray();
    }

    /// @param wanted whether a card of this author and version is of use; others are skipped unverified
    /// @throws IllegalArgumentException if the message or a wanted card is invalid
    public CardExchange decode(byte[] bytes, BiPredicate<PeerId, Long> wanted) {
        CardMessage in = MESSAGES.parse(bytes);
        List<SignedCard> cards = new ArrayList<>();
        var authors = new HashSet<PeerId>();
        for (CardEnvelope one : in.getCardsList()) {
            PeerId author = PeerId.parse(one.getAuthor().toByteArray());
            if (wanted.test(author, one.getVersion()) && authors.add(author)) {
                cards.add(verify(author, one));
            }
        }
        Duration roundTrip = Duration.of(in.getRoundTripMicros(), ChronoUnit.MICROS);
        if (roundTrip.isNegative() || roundTrip.compareTo(Link.MAX_ROUND_TRIP) > 0) {
            throw new IllegalArgumentException("Invalid round trip %s: expected 0 to 60 s".formatted(roundTrip));
        }
        return new CardExchange(
                constant("kind", CardExchange.Kind.values(), in.getKind()),
                roundTrip,
                in.getLinked(),
                in.getDigest(),
                new HashSet<>(in.getKnownList()),
                cards);
    }

    private SignedCard verify(PeerId author, CardEnvelope one) {
        if (one.getEnvelope().size() > MAX_CARD) {
            throw new IllegalArgumentException("The card of %s has %d bytes; the limit is %d"
                    .formatted(author, one.getEnvelope().size(), MAX_CARD));
        }
        Envelopes.Opened opened = envelopes.open(DOMAIN, one.getEnvelope().toByteArray());
        CardBody body = BODIES.parse(opened.payload());
        if (!opened.signer().equals(author) || body.getVersion() != one.getVersion()) {
            throw new IllegalArgumentException("The card of %s has another signer or version".formatted(author));
        }
        if (body.getVersion() < 1 || body.getVersion() > MAX_VERSION) {
            throw new IllegalArgumentException("The card of %s has an invalid version".formatted(author));
        }
        return signed(author, body, one.getEnvelope());
    }

    private static SignedCard signed(PeerId author, CardBody body, ByteString envelope) {
        byte[] id = author.bytes();
        byte[] named = ByteBuffer.allocate(id.length + Long.BYTES)
                .put(id)
                .putLong(body.getVersion())
                .array();
        // After the two bytes that name the hash function and the length.
        long fingerprint = ByteBuffer.wrap(
                        Multihash.digest(Multicodec.SHA2_256, named).bytes())
                .getLong(2);
        Optional<NodeCard> card = body.getWithdrawn() ? Optional.empty() : Optional.of(card(author, body));
        return new SignedCard(author, body.getVersion(), card, envelope, fingerprint);
    }

    private static CardBody.Builder body(NodeCard card) {
        Capacities has = card.capacities();
        CardBody.Builder body = CardBody.newBuilder()
                .setType(card.type().text())
                .setRegion(card.location().region())
                .setDatacenter(card.location().datacenter())
                .setMaxConnections(card.maxConnections())
                .addAllSpecializations(card.specializations())
                .addAllInterests(card.interests())
                .setMilliCpus(has.milliCpus())
                .setGpus(has.gpus())
                .setMemoryBytes(has.memoryBytes())
                .setStorageBytes(has.storageBytes())
                .setCpuPercent(percent(has.cpuUsage()))
                .setMemoryPercent(percent(has.memoryUsage()))
                .setStoragePercent(percent(has.storageUsage()))
                .setStorageType(has.storageType())
                .setStorageSpeed(has.storageSpeed());
        for (Link link : card.links()) {
            body.addLinks(CardLink.newBuilder()
                    .setPeer(ByteString.copyFrom(link.peer().bytes()))
                    .setRoundTripMicros(micros(link.roundTrip()))
                    .setBandwidth(link.bandwidth())
                    .setUtilizationPercent(percent(link.utilization()))
                    .setDeliveryPercent(percent(link.delivery()))
                    .setStrength(link.strength().ordinal()));
        }
        return body;
    }

    private static NodeCard card(PeerId author, CardBody body) {
        return new NodeCard(
                author,
                Arrays.stream(NodeType.values())
                        .filter(type -> type.text().equals(body.getType()))
                        .findFirst()
                        .orElse(NodeType.GENESIS_HIVE),
                new NodeCard.Location(body.getRegion(), body.getDatacenter()),
                new Capacities(
                        body.getMilliCpus(),
                        body.getGpus(),
                        body.getMemoryBytes(),
                        body.getStorageBytes(),
                        body.getCpuPercent() / 100.0,
                        body.getMemoryPercent() / 100.0,
                        body.getStoragePercent() / 100.0,
                        body.getStorageType(),
                        body.getStorageSpeed()),
                body.getMaxConnections(),
                body.getSpecializationsList(),
                body.getInterestsList(),
                body.getLinksList().stream().map(CardCodec::link).toList());
    }

    private static Link link(CardLink link) {
        return new Link(
                PeerId.parse(link.getPeer().toByteArray()),
                Duration.of(link.getRoundTripMicros(), ChronoUnit.MICROS),
                link.getBandwidth(),
                link.getUtilizationPercent() / 100.0,
                link.getDeliveryPercent() / 100.0,
                constant("strength", ConnectionStrength.values(), link.getStrength()));
    }

    private static <E> E constant(String what, E[] all, int number) {
        if (number < 0 || number >= all.length) {
            throw new IllegalArgumentException(
                    "Invalid %s %d: expected 0 to %d".formatted(what, number, all.length - 1));
        }
        return all[number];
    }

    private static int percent(double share) {
        return (int) Math.round(100 * share);
    }

    private static int micros(Duration time) {
        return (int) (Math.min(time.toNanos(), Link.MAX_ROUND_TRIP.toNanos()) / 1_000);
    }
}
