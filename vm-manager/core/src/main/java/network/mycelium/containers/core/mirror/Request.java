package network.mycelium.containers.core.mirror;

import java.util.Optional;
import network.mycelium.containers.core.mirror.FlushHistory.Position;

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
    /// @param history of the writer; empty from an earlier release
    /// @param isIdle whether the writer only rebuilds copies, while nothing mounts the volume
    record Open(
            String volume,
            long version,
            String writer,
            long serial,
            long bytes,
            Completeness completeness,
            Optional<FlushHistory> history,
            boolean isIdle)
            implements Request {
        /// As an earlier release sends it.
        public Open(String volume, long version, String writer, long serial, long bytes, Completeness completeness) {
            this(volume, version, writer, serial, bytes, completeness, Optional.empty(), false);
        }
    }

    /// @param nonce random; it changes the stamps of the extents
    record Write(long offset, byte[] data, long nonce) implements Request {}

    /// Makes a range read as zeros.
    record Zero(long offset, long length, long nonce) implements Request {}

    /// @param durable false only asks for a reply, which shows how far the copy is
    /// @param position the copy has all writes up to this flush
    /// @param acknowledged the writer's last acknowledged flush
    record Flush(boolean durable, Position position, Position acknowledged) implements Request {
        /// One that leaves the copy's history as it is.
        public Flush(boolean durable) {
            this(durable, Position.NONE, Position.NONE);
        }
    }

    /// Asks for the stamps of `count` extents.
    record ListStamps(int first, int count) implements Request {}

    /// Asks whether an extent has this SHA-256. If so, it gets the stamp.
    record Check(int extent, long stamp, byte[] hash) implements Request {}

    /// Replaces an extent.
    ///
    /// @param data empty for zeros
    record Extent(int extent, long stamp, byte[] data) implements Request {}

    /// The only request of a stream from a node that need not be the writer. It changes nothing.
    sealed interface Query extends Request {
        String volume();
    }

    /// Asks for a [Reply.Report].
    record Describe(String volume) implements Query {}

    /// Asks for the [Reply.Checksums] of `count` extents.
    record ListChecksums(String volume, int first, int count) implements Query {}

    /// Asks for the [Reply.Content] of an extent, if it has this checksum.
    record Fetch(String volume, int extent, int checksum) implements Query {}
}
