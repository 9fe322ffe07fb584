package network.mycelium.containers.core.mirror;

/// What a writer sends to a copy. The copy applies requests in order, and replies to all but [Write] and [Zero].
public sealed interface Request {
    /// What an [Open] does to [CopyState#complete].
    enum Completeness {
        UNCHANGED,
        INCOMPLETE,
        /// The copy syncs first.
        COMPLETE
    }

    /// Starts a connection, and is repeated when the token or the copy's role changes.
    ///
    /// @param version the writer's fencing token
    /// @param serial grows with each of these requests that a writer sends
    /// @param bytes a smaller copy grows to this size
    record Open(String volume, long version, String writer, long serial, long bytes, Completeness completeness)
            implements Request {}

    /// @param nonce random; it changes the stamps of the extents
    record Write(long offset, byte[] data, long nonce) implements Request {}

    /// Makes a range read as zeros.
    record Zero(long offset, long length, long nonce) implements Request {}

    /// @param durable false only asks for a reply, which shows how far the copy is
    record Flush(boolean durable) implements Request {}

    /// Asks for the stamps of `count` extents.
    record ListStamps(int first, int count) implements Request {}

    /// Asks whether an extent has this SHA-256. If so, it gets the stamp.
    record Check(int extent, long stamp, byte[] hash) implements Request {}

    /// Replaces an extent.
    ///
    /// @param data empty for zeros
    record Extent(int extent, long stamp, byte[] data) implements Request {}
}
