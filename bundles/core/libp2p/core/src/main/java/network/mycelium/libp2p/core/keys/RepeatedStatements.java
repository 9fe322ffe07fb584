package network.mycelium.libp2p.core.keys;

import network.mycelium.libp2p.core.signing.SignatureCache;

/// Verifies what a peer signs once and presents with each connection: its Noise static key and its peer record. Recent
/// valid signatures are cached, because verification is a large part of a handshake. Thread-safe.
public final class RepeatedStatements {
    /// One for the process: whether a signature is right does not depend on who asks.
    public static final RepeatedStatements SHARED = new RepeatedStatements(512);

    private final SignatureCache known;

    /// @param max how many are remembered
    RepeatedStatements(int max) {
        this.known = new SignatureCache(max);
    }

    /// The same as [PublicKey#verify], of the same arguments.
    public boolean verify(PublicKey key, byte[] message, byte[] signature) {
        return known.verify(key.message(), message, signature, () -> key.verify(message, signature));
    }

    int size() {
        return known.size();
    }
}
