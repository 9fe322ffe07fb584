package network.mycelium.capsules.core.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.format.BodyCodec;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// A runner's hash of its outcome. The salt hides the outcome, and the runner's id makes a copy of the hash useless.
public record Commitment(Multihash hash) {
    public static final int SALT_BYTES = 32;

    private static final int DIGEST_BYTES = 32;
    private static final byte[] DOMAIN = "mycelium-job-commitment".getBytes(UTF_8);

    /// Hashes its arguments, each as a [#field].
    public static Commitment of(byte[] salt, PeerId runner, Cid job, Cid action, Outcome outcome) {
        var fields = new ByteArrayOutputStream();
        for (byte[] field :
                List.of(DOMAIN, salt, runner.bytes(), job.bytes(), action.bytes(), BodyCodec.encode(outcome))) {
            fields.writeBytes(field(field));
        }
        return new Commitment(Multihash.digest(Multicodec.SHA2_256, fields.toByteArray()));
    }

    /// Bytes after their length in four bytes, so that no two lists of fields have the same hash.
    public static byte[] field(byte[] bytes) {
        return ByteBuffer.allocate(Integer.BYTES + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    /// @throws IllegalArgumentException if the digest does not have 32 bytes
    public static Commitment parse(byte[] digest) {
        if (digest.length != DIGEST_BYTES) {
            throw new IllegalArgumentException("a commitment has 32 bytes, not " + digest.length);
        }
        return new Commitment(new Multihash(Multicodec.SHA2_256.code(), digest));
    }
}
