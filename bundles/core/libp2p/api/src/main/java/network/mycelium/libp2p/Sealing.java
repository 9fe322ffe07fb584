package network.mycelium.libp2p;

import org.osgi.annotation.versioning.ProviderType;

/// Encrypts for one other node, and decrypts what was encrypted for this one (RFC 9180). It uses the nodes' identity
/// keys, so no key exchange is needed. The sender is not authenticated: sign the message where that matters. A
/// thread-safe service.
@ProviderType
public interface Sealing {
    /// @param reader who alone can open it
    /// @param domain what it is for, so that it cannot be taken for another
    /// @param bound bytes that are not in it, and without which it does not open
    /// @return 48 bytes more than the content
    /// @throws IllegalArgumentException if the reader has no Ed25519 key
    byte[] seal(PeerId reader, String domain, byte[] bound, byte[] content);

    /// @throws IllegalArgumentException if it was not sealed for this node, domain and bound bytes, or was changed
    byte[] open(String domain, byte[] bound, byte[] sealed);
}
