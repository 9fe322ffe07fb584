package network.mycelium.identity.core.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Signs by the node's key, which only libp2p's bundle has. What is signed has the form of an envelope without a
/// payload
/// type (RFC 0002), of which the signature alone is kept. Thread-safe.
public record NodeSignatures(Envelopes envelopes) implements SignatureCheck {
    private static final byte[] NO_TYPE = {};

    /// The parts of a signing input: the length of the domain, the domain, no type, the length of the payload, the
    /// payload.
    private record Input(String domain, byte[] payload) {
        static Input of(byte[] message) {
            int domain = message[0];
            return new Input(
                    new String(message, 1, domain, StandardCharsets.UTF_8),
                    Arrays.copyOfRange(message, domain + 3, message.length));
        }
    }

    /// @param signingInput see [SigningInput]; its payload is shorter than 128 bytes
    public byte[] sign(byte[] signingInput) {
        Input input = Input.of(signingInput);
        var in = new ProtoReader(envelopes.seal(input.domain(), NO_TYPE, input.payload()));
        byte[] signature = {};
        for (int field; (field = in.next()) != 0; ) {
            if (field == 5) {
                signature = in.bytes();
            }
        }
        return signature;
    }

    @Override
    public boolean verify(Key key, byte[] signingInput, byte[] signature) {
        Input input = Input.of(signingInput);
        byte[] envelope = new ProtoWriter()
                .bytes(1, key.message())
                .bytes(2, NO_TYPE)
                .bytes(3, input.payload())
                .bytes(5, signature)
                .toBytes();
        try {
            envelopes.open(input.domain(), envelope);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
