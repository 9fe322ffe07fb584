package network.mycelium.kubernetes.provider.store;

import java.time.Instant;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;

/// What the store needs from the node's identity. Thread-safe.
public interface Authority {
    String networkId();

    Envelopes envelopes();

    /// Whether this is the current key of an operator.
    boolean isOperator(PeerId peer);

    /// Whether any charter named this key as an operator.
    boolean wasOperator(PeerId peer);

    /// Whether the charter of that time named this key as an operator.
    boolean wasOperator(PeerId peer, Instant time);

    /// Whether [#key] returns without waiting.
    boolean hasKey(String id);

    /// The ID of the key that encrypts new Secrets. It creates one if needed.
    ///
    /// @throws StatusException if the charter does not let this node do that alone
    String currentKeyId();

    /// 32 bytes. It may wait for other operators.
    ///
    /// @throws StatusException ServiceUnavailable if this node cannot get it now
    byte[] key(String id);
}
