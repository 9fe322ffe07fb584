package network.mycelium.capsules.core.format;

import network.mycelium.libp2p.PeerId;

/// Checks an Ed25519 signature with the key in a peer id, as `Envelopes.verify` does.
@FunctionalInterface
public interface SignatureCheck {
    boolean verify(PeerId signer, byte[] message, byte[] signature);
}
