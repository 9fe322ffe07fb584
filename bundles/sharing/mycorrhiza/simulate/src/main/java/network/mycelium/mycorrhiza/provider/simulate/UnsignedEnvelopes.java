package network.mycelium.mycorrhiza.provider.simulate;

import java.nio.ByteBuffer;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;

/// Envelopes that name their sender without a signature. Simulated nodes forge nothing, and signing would take most of
/// a run's time.
record UnsignedEnvelopes(PeerId self) implements Envelopes {
    @Override
    public byte[] seal(String domain, byte[] type, byte[] payload) {
        byte[][] parts = {self.bytes(), type, payload};
        var envelope =
                ByteBuffer.allocate(parts.length * Integer.BYTES + parts[0].length + type.length + payload.length);
        for (byte[] part : parts) {
            envelope.putInt(part.length).put(part);
        }
        return envelope.array();
    }

    @Override
    public Opened open(String domain, byte[] envelope) {
        var in = ByteBuffer.wrap(envelope);
        return new Opened(PeerId.parse(part(in)), part(in), part(in));
    }

    private static byte[] part(ByteBuffer in) {
        byte[] part = new byte[in.getInt()];
        in.get(part);
        return part;
    }
}
