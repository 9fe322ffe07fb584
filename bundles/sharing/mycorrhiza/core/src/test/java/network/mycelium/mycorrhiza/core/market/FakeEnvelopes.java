package network.mycelium.mycorrhiza.core.market;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.WireValues;

/// Signs with a checksum, which is fast and reveals any change. An envelope is: checksum, signer, payload.
public record FakeEnvelopes(PeerId self) implements Envelopes {
    public static FakeEnvelopes of(int number) {
        return new FakeEnvelopes(PeerId.ofPublicKey(
                ByteBuffer.allocate(Long.BYTES).putLong(number).array()));
    }

    @Override
    public byte[] seal(String domain, byte[] type, byte[] payload) {
        byte[] signer = self.bytes();
        return ByteBuffer.allocate(Integer.BYTES + signer.length + payload.length)
                .putInt(checksum(domain, signer, payload))
                .put(signer)
                .put(payload)
                .array();
    }

    @Override
    public Opened open(String domain, byte[] envelope) {
        int start = Integer.BYTES + self.bytes().length;
        WireValues.require(envelope.length >= start, "The envelope is too short.");
        byte[] signer = Arrays.copyOfRange(envelope, Integer.BYTES, start);
        byte[] payload = Arrays.copyOfRange(envelope, start, envelope.length);
        WireValues.require(
                ByteBuffer.wrap(envelope).getInt() == checksum(domain, signer, payload), "The signature is invalid.");
        return new Opened(PeerId.parse(signer), new byte[0], payload);
    }

    private static int checksum(String domain, byte[] signer, byte[] payload) {
        return Objects.hash(domain, Arrays.hashCode(signer), Arrays.hashCode(payload));
    }
}
