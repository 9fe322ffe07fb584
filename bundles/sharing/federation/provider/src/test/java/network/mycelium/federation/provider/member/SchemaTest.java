package network.mycelium.federation.provider.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.DynamicMessage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.Answer;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.federation.core.Export;
import network.mycelium.federation.core.Isolation;
import network.mycelium.federation.core.Level;
import network.mycelium.federation.core.Limits;
import network.mycelium.federation.core.Offer;
import network.mycelium.federation.core.ProvenAgreement;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.core.Side;
import network.mycelium.federation.core.Suspension;
import network.mycelium.federation.core.Terms;
import network.mycelium.federation.provider.bridge.BridgeStatus;
import network.mycelium.federation.provider.bridge.LinkStatus;
import network.mycelium.federation.provider.service.ServiceRequest;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.StreamRequest;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import org.junit.jupiter.api.Test;

/// Each message passes through protobuf-java, which drops what the schema does not declare.
class SchemaTest {
    private static final Schema SCHEMA = Schema.of("mycelium/federation/v1/federation.proto");
    private static final String NETWORK = "a".repeat(64);
    private static final String NONCE = "1".repeat(32);
    private static final Instant TIME = Instant.parse("2030-01-01T00:00:00Z");

    private final BridgeEntry bridge = new BridgeEntry(
            PeerId.ofPublicKey(new byte[] {1}),
            PeerId.ofPublicKey(new byte[] {2}),
            List.of(Multiaddr.parse("/ip4/192.0.2.1/tcp/4002")));
    private final List<Export> exports = List.of(Export.parse("service/shop"));
    private final Side side = new Side(NETWORK, Level.MIGRATION, exports, List.of(bridge));
    private final Limits limits = new Limits(3, 4);

    private static byte[] through(String message, byte[] bytes) throws IOException {
        var parser = DynamicMessage.getDefaultInstance(SCHEMA.message(message)).getParserForType();
        return DiscardUnknownFieldsParser.wrap(parser).parseFrom(bytes).toByteArray();
    }

    private static <T> void check(String message, T value, Function<T, byte[]> write, Function<byte[], T> read)
            throws IOException {
        byte[] bytes = write.apply(value);
        assertThat(write.apply(read.apply(through(message, bytes)))).as(message).isEqualTo(bytes);
    }

    @Test
    void documents_follow_the_schema() throws IOException {
        assertThat(SCHEMA.objections()).isEmpty();
        var offer = new Offer(side, "acme", NONCE, new Terms("T"), limits, Duration.ofDays(1), TIME);
        check("Offer", offer, Offer::toBytes, Offer::parse);
        check("Answer", new Answer(new byte[] {1}, side, "bob"), Answer::toBytes, Answer::parse);
        check("Suspension", new Suspension(NONCE, 2), Suspension::toBytes, Suspension::parse);
        check("Isolation", new Isolation(Isolation.Mode.PERMISSIVE, exports), Isolation::toBytes, Isolation::parse);
    }

    @Test
    void requests_and_reports_follow_the_schema() throws IOException {
        var half = new Agreement(
                side,
                NETWORK,
                "bob",
                NONCE,
                List.of(bridge),
                new Terms("T"),
                limits,
                TIME,
                1,
                true,
                List.of(NONCE),
                TIME);
        var link = new LinkStatus(
                NETWORK,
                LinkStatus.State.REFUSED,
                Optional.of(new ProvenAgreement(half, 2)),
                "why",
                List.of(new ServiceListing("shop.default", List.of(new ServiceListing.Port("dns", 53, true)), true)));
        check(
                "MemberUpdate",
                new MemberProtocol.Update(
                        Optional.of(new BridgeStatus(bridge, List.of(link))), Map.of(NETWORK, Duration.ofMillis(5))),
                MemberProtocol.Update::toBytes,
                MemberProtocol.Update::parse);
        check(
                "MemberRequest",
                new MemberProtocol.Request(true, Optional.of(new StreamRequest(NETWORK, "service", new byte[] {1}))),
                MemberProtocol.Request::toBytes,
                MemberProtocol.Request::parse);
        check("Reply", new Reply(Reply.Code.REFUSED, "why"), Reply::toBytes, Reply::parse);
        byte[] request = new ServiceRequest("shop.default", 53, true).toBytes();
        assertThat(through("ServiceRequest", request)).isEqualTo(request);
    }

    /// Most values are defaults, which nodes write too.
    @Test
    void messages_have_the_bytes_of_the_vectors() throws IOException {
        var blocked = new Side(NETWORK, Level.BLOCKED, List.of(), List.of());
        var none = new Terms("");
        var half = new Agreement(
                side, NETWORK, "bob", NONCE, List.of(), none, Limits.DEFAULT, TIME, 0, false, List.of(NONCE), TIME);
        var listing = new ServiceListing("shop.default", List.of(new ServiceListing.Port("", 80, false)), false);
        var link = new LinkStatus(
                NETWORK,
                LinkStatus.State.DISCONNECTED,
                Optional.of(new ProvenAgreement(half, 0)),
                "",
                List.of(listing));
        var update = new MemberProtocol.Update(
                Optional.of(new BridgeStatus(bridge, List.of(link))), Map.of(NETWORK, Duration.ZERO));
        var open = new StreamRequest(NETWORK, "service", new byte[0]);
        VectorPage.check(
                "federation.md",
                Map.of(
                        "offer", new Offer(blocked, "", NONCE, none, limits, Duration.ZERO, TIME).toBytes(),
                        "answer", new Answer(new byte[] {1}, blocked, "").toBytes(),
                        "isolation", new Isolation(Isolation.Mode.STRICT, List.of()).toBytes(),
                        "suspension", new Suspension(NONCE, 0).toBytes(),
                        "reply", Reply.OK.toBytes(),
                        "service", new ServiceRequest("shop.default", 80, false).toBytes(),
                        "request", new MemberProtocol.Request(false, Optional.of(open)).toBytes(),
                        "update", update.toBytes()));
    }
}
