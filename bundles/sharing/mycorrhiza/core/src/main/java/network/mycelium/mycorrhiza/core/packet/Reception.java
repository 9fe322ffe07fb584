package network.mycelium.mycorrhiza.core.packet;

/// What a router did with a frame or a broadcast.
public enum Reception {
    /// The packet is valid and new.
    ACCEPTED,
    /// The packet was seen before, or is older than what the router remembers of its sender.
    DUPLICATE,
    /// The bytes are not a packet, or exceed a limit.
    MALFORMED,
    /// The signature is wrong.
    FORGED,
    /// The path or the route has a loop, exceeds the hop limit, or names the wrong ends.
    INVALID_PATH,
    /// The lifetime has ended, or the creation time is too far in the future.
    EXPIRED,
    /// The sender or the relay is not a member.
    NOT_MEMBER,
    /// The sender or the relay exceeds its rate limit.
    RATE_LIMITED;

    /// Whether no correct relay passes such a packet on.
    public boolean isFault() {
        return this == MALFORMED || this == FORGED || this == INVALID_PATH;
    }
}
