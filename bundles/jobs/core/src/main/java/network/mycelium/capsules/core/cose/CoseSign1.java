package network.mycelium.capsules.core.cose;

import java.io.ByteArrayOutputStream;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.libp2p.core.signing.SigningInputs;

/// A message with one signature (RFC 9052, section 4.2). The caller supplies the cryptography.
public final class CoseSign1 {
    /// The algorithm EdDSA.
    public static final long EDDSA = -8;

    private static final int TAG = 18;
    private static final long ALGORITHM = 1;
    private static final long CRITICAL = 2;
    private static final long KEY_ID = 4;

    private final Set<Long> labels = new HashSet<>();
    private final byte[] protectedHeaders;
    private final Optional<byte[]> payload;
    private final byte[] signature;
    private Optional<Long> algorithm = Optional.empty();
    private byte[] keyId = {};

    /// Checks a signature with the key that a message names.
    @FunctionalInterface
    public interface Verifier {
        /// @param keyId empty if the message has none
        /// @return false also for an unknown algorithm or key
        boolean verify(long algorithm, byte[] keyId, byte[] signed, byte[] signature);
    }

    private CoseSign1(CborReader in) {
        if (in.type() == CborReader.TAG && in.head(CborReader.TAG) != TAG) {
            throw CborReader.invalid("expected the tag 18");
        }
        if (in.head(CborReader.ARRAY) != 4) {
            throw CborReader.invalid("expected four fields");
        }
        byte[] encoded = in.string(CborReader.BYTES);
        var headers = new CborReader(encoded);
        // An empty map is signed as an empty string (section 3).
        protectedHeaders = encoded.length == 0 || readHeaders(headers) == 0 ? new byte[0] : encoded;
        readHeaders(in);
        payload = in.takeNull() ? Optional.empty() : Optional.of(in.string(CborReader.BYTES));
        signature = in.string(CborReader.BYTES);
        if (!in.atEnd() || !headers.atEnd()) {
            throw CborReader.invalid("bytes follow its end");
        }
    }

    /// Parses a tagged or untagged message.
    ///
    /// @throws IllegalArgumentException if it is malformed, or has critical headers
    public static CoseSign1 parse(byte[] message) {
        return new CoseSign1(new CborReader(message));
    }

    private long readHeaders(CborReader in) {
        long count = in.head(CborReader.MAP);
        for (long i = 0; i < count; i++) {
            if (in.atInteger()) {
                readHeader(in.integer(), in);
            } else {
                in.string(CborReader.TEXT);
                in.skip();
            }
        }
        return count;
    }

    private void readHeader(long label, CborReader in) {
        if (!labels.add(label) || label == CRITICAL) {
            throw CborReader.invalid("the header %d is repeated or not supported".formatted(label));
        }
        if (label == ALGORITHM && in.atInteger()) {
            algorithm = Optional.of(in.integer());
        } else if (label == KEY_ID) {
            keyId = in.string(CborReader.BYTES);
        } else {
            in.skip();
        }
    }

    /// The header `kid`; empty if it is absent.
    public byte[] keyId() {
        return keyId.clone();
    }

    public byte[] signature() {
        return signature.clone();
    }

    /// Checks the signature of a message that contains its payload.
    public boolean verify(byte[] externalData, Verifier verifier) {
        return payload.isPresent() && check(payload.get(), externalData, verifier);
    }

    /// Checks the signature of a message whose payload is detached.
    public boolean verifyDetached(byte[] detached, Verifier verifier) {
        return payload.isEmpty() && check(detached, new byte[0], verifier);
    }

    private boolean check(byte[] content, byte[] externalData, Verifier verifier) {
        return algorithm.isPresent()
                && verifier.verify(
                        algorithm.get(),
                        keyId(),
                        SigningInputs.cose(protectedHeaders, externalData, content),
                        signature());
    }

    /// The encoded protected headers `{alg: EdDSA, kid: keyId}`.
    public static byte[] eddsaHeaders(byte[] keyId) {
        var out = new ByteArrayOutputStream();
        out.writeBytes(new byte[] {(byte) 0xa2, (byte) ALGORITHM, (byte) (0x20 | ~EDDSA), (byte) KEY_ID});
        out.writeBytes(byteString(keyId));
        return out.toByteArray();
    }

    /// Encodes a tagged message without unprotected headers.
    ///
    /// @param payload empty to detach it
    public static byte[] encode(byte[] protectedHeaders, Optional<byte[]> payload, byte[] signature) {
        var out = new ByteArrayOutputStream();
        out.write(0xc0 | TAG);
        out.write(0x84);
        out.writeBytes(byteString(protectedHeaders));
        out.write(0xa0);
        out.writeBytes(payload.map(CoseSign1::byteString).orElse(new byte[] {(byte) 0xf6}));
        out.writeBytes(byteString(signature));
        return out.toByteArray();
    }

    private static byte[] byteString(byte[] bytes) {
        return DagCbor.encode(new Ipld.Bytes(bytes));
    }
}
