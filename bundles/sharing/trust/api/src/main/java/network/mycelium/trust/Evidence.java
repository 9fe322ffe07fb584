package network.mycelium.trust;

import java.time.Instant;
import network.mycelium.libp2p.PeerId;

/// Something that was seen of somebody, signed by the node that saw it.
///
/// @param subject a node by its peer id, or a publisher by the peer id that its key would have
/// @param what it was, in words for people
/// @param witness who saw it
/// @param envelope the signed form, of the domain [#DOMAIN], for others to check
public record Evidence(
        PeerId subject, Aspect aspect, Outcome outcome, String what, Instant time, PeerId witness, byte[] envelope) {
    /// What the signature is for (libp2p RFC 0002).
    public static final String DOMAIN = "mycelium-trust-evidence";

    /// The longest [#what], in characters.
    public static final int MAX_WORDS = 200;
}
