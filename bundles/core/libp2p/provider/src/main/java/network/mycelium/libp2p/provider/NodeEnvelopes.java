package network.mycelium.libp2p.provider;

import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.keys.PublicKey;
import network.mycelium.libp2p.core.record.Envelope;
import network.mycelium.libp2p.core.signing.SigningInputs;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Envelopes with the node's own key.
public final class NodeEnvelopes implements Envelopes {
    private final NodeKey key;

    public NodeEnvelopes(NodeKey key) {
        this.key = key;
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

    @Override
    public byte[] signCose(byte[] protectedHeaders, byte[] payload) {
        return key.sign(SigningInputs.cose(protectedHeaders, new byte[0], payload));
    }

    @Override
    public byte[] signDsse(String payloadType, byte[] payload) {
        return key.sign(SigningInputs.dsse(payloadType, payload));
    }

    @Override
    public boolean verify(PeerId signer, byte[] message, byte[] signature) {
        if (signer.hash().code() != Multicodec.IDENTITY.code()) {
            return false;
        }
        try {
            PublicKey inline = PublicKey.parse(signer.hash().digest());
            // Protobuf has several encodings of one key, and only the deterministic one is its peer id.
            return inline.peerId().equals(signer) && inline.verify(message, signature);
        } catch (IllegalArgumentException notAKey) {
            return false;
        }
    }
}
