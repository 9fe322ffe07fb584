package network.mycelium.libp2p;

import org.osgi.annotation.versioning.ProviderType;

/// Signs with this node's key, and checks what others signed (libp2p RFC 0002). A thread-safe service.
@ProviderType
public interface Envelopes {
    /// A payload whose signature was checked.
    ///
    /// @param signer who signed it
    /// @param type what the payload is, as the signer said
    record Opened(PeerId signer, byte[] type, byte[] payload) {}

    /// Who signs here.
    PeerId self();

    /// @param domain what the signature is for, so that it cannot be taken for another
    /// @param type what the payload is, signed as well
    byte[] seal(String domain, byte[] type, byte[] payload);

    /// @throws IllegalArgumentException if it is no envelope, or was not signed for this domain
    Opened open(String domain, byte[] envelope);

    /// Signs the `Sig_structure` of a COSE_Sign1 message without external data (RFC 9052, section 4.4).
    ///
    /// This service never signs raw bytes. Each structure has its own prefix, so its signature fits no other.
    ///
    /// @param protectedHeaders the encoded map, which names the algorithm EdDSA
    /// @return the Ed25519 signature; [#self] contains the key that verifies it
    /// @since 1.4
    default byte[] signCose(byte[] protectedHeaders, byte[] payload) {
        throw new UnsupportedOperationException("This signer does not support COSE");
    }

    /// Signs the pre-authentication encoding of a DSSE message (DSSE protocol 1.0).
    ///
    /// @return the Ed25519 signature; [#self] contains the key that verifies it
    /// @since 1.4
    default byte[] signDsse(String payloadType, byte[] payload) {
        throw new UnsupportedOperationException("This signer does not support DSSE");
    }

    /// Checks a signature over exactly these bytes, with the key that a peer id contains.
    ///
    /// @return false also if the peer id contains no key
    /// @since 1.4
    default boolean verify(PeerId signer, byte[] message, byte[] signature) {
        throw new UnsupportedOperationException("This signer verifies only envelopes");
    }
}
