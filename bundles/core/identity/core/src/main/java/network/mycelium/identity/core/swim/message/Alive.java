package network.mycelium.identity.core.swim.message;

import java.util.Arrays;
import java.util.Optional;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.wire.ProtoWriter;

/// A member's signed word that it lives, and what it tells of itself. The arrays are not copied: nobody changes them.
///
/// @param hash of what it tells: the first 16 bytes of the SHA-256
/// @param report what it tells; empty where only the word itself is passed on
/// @param signature over [#payload()], by the member
public record Alive(long place, Version version, byte[] hash, Optional<byte[]> report, byte[] signature) {
    /// What the signature is for.
    public static final String DOMAIN = "mycelium-alive";

    /// The longest report.
    public static final int MAX_REPORT = 32 * 1024;

    private static final int HASH = 16;

    public static byte[] hash(byte[] report) {
        return Arrays.copyOf(Hash.sha256(report).bytes(), HASH);
    }

    public byte[] payload() {
        return payload(version, hash);
    }

    public static byte[] payload(Version version, byte[] hash) {
        return new ProtoWriter()
                .varint(1, version.run())
                .varint(2, version.incarnation())
                .bytes(3, hash)
                .toBytes();
    }

    public Alive with(byte[] told) {
        return new Alive(place, version, hash, Optional.of(told), signature);
    }

    public Alive withoutReport() {
        return report.isEmpty() ? this : new Alive(place, version, hash, Optional.empty(), signature);
    }
}
