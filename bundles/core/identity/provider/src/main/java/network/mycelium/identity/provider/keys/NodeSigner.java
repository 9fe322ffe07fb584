package network.mycelium.identity.provider.keys;

import network.mycelium.identity.core.document.Signature;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.core.wire.NodeSignatures;
import network.mycelium.identity.core.wire.SignatureCheck;
import network.mycelium.identity.core.wire.SigningInput;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;

/// Signs documents with a node's key and checks the signatures of others, by the envelopes of libp2p: a signature
/// of a document is that of an envelope whose payload is the document's hash. Thread-safe.
public final class NodeSigner {
    private final NodeSignatures signatures;
    private final Key key;

    public NodeSigner(Envelopes envelopes) {
        this.signatures = new NodeSignatures(envelopes);
        this.key = Key.of(envelopes.self());
    }

    public Key key() {
        return key;
    }

    public Signature sign(SigningInput form, Hash document) {
        return new Signature(key, signatures.sign(form.over(document)));
    }

    public SignatureCheck check() {
        return signatures;
    }

    public static PeerId peer(Key key) {
        return PeerId.ofPublicKey(key.message());
    }
}
