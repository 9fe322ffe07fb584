package network.mycelium.mycorrhiza.core.market.context;

/// A fault of another member. A crash or a partition causes some of them too.
public enum Misconduct {
    /// A provider lost an active grant, or became unreachable during it.
    BROKEN_GRANT,
    /// A provider or a requester did not complete a reservation.
    NOT_CONFIRMED,
    /// A requester did not sign receipts for its use.
    UNSIGNED_USE,
    /// A broker did not acknowledge this node's requests.
    DROPPED_REQUESTS,
    /// A message was malformed, oversized or forged.
    INVALID_MESSAGE
}
