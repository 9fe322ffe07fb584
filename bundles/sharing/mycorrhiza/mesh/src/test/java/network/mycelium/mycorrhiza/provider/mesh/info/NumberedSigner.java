package network.mycelium.mycorrhiza.provider.mesh.info;

import java.nio.ByteBuffer;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.record.Envelope;

/// Signs with the Ed25519 key whose seed starts with a number.
record NumberedSigner(NodeKey key) implements Envelopes {
    static NumberedSigner of(int number) {
        return new NumberedSigner(
                new NodeKey(ByteBuffer.allocate(32).putInt(number).array()));
    }

    @Override
    public PeerId self() {
        return key.peerId();
    }

    @Override
    public byte[] seal(String domain, byte[] type, byte[] payload) {
        return Envelope.seal(key, domain, type, payload);
    }

    @Override
    public Opened open(String domain, byte[] envelope) {
        Envelope opened = Envelope.open(domain, envelope);
        return new Opened(opened.signer().peerId(), opened.payloadType(), opened.payload());
    }
}
