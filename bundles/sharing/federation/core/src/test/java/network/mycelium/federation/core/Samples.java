package network.mycelium.federation.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// Documents of two networks, A and B.
final class Samples {
    static final String A = "a".repeat(64);
    static final String B = "b".repeat(64);
    static final String NONCE = "1".repeat(32);
    static final String CID = "bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku";
    static final Instant END = Instant.parse("2030-01-01T00:00:00Z");

    private Samples() {}

    static Side side(String network, Level level, String... exports) {
        var bridge = new BridgeEntry(
                PeerId.ofPublicKey("member".getBytes(UTF_8)),
                PeerId.ofPublicKey("bridge".getBytes(UTF_8)),
                List.of(Multiaddr.parse("/ip4/192.0.2.1/tcp/4002")));
        return new Side(
                network, level, Arrays.stream(exports).map(Export::parse).toList(), List.of(bridge));
    }

    static Agreement half(Side own, String partner) {
        return half(own, partner, NONCE, "Research only.");
    }

    static Agreement half(Side own, String partner, String nonce, String terms) {
        return new Agreement(
                own,
                partner,
                "acme",
                nonce,
                own.bridges(),
                new Terms(terms),
                new Limits(7, 1_000),
                END,
                2,
                false,
                List.of("2".repeat(32)),
                Instant.EPOCH);
    }
}
