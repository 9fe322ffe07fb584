package network.mycelium.identity.core.swim;

/// Signs as this node, and checks what others signed. Pure but for the key.
public interface Signatures {
    byte[] sign(String domain, byte[] payload);

    /// Whether somebody of that place belongs to the network now.
    boolean isMember(long place);

    /// @return whether the member of that place signed it
    boolean verify(String domain, long signer, byte[] payload, byte[] signature);
}
