package network.mycelium.containers.core.mirror;

import java.util.List;

/// What a copy sends to its writer.
public sealed interface Reply {
    /// The oldest unanswered request succeeded.
    record Done() implements Reply {}

    /// Answers [Request.ListStamps].
    record Stamps(long[] values) implements Reply {}

    /// Answers a [Request.Check] or [Request.Fetch] whose hash is not that of the extent.
    record Differs() implements Reply {}

    /// Answers no request: the copy is still receiving or syncing.
    record Busy() implements Reply {}

    /// The copy has a newer token. The connection ends.
    record Rejected() implements Reply {}

    /// The copy has acknowledged writes that the writer lacks. The connection ends.
    record Newer() implements Reply {}

    /// How new a copy is.
    ///
    /// @param bytes 0 if the node has no copy
    /// @param isWritten whether a writer has it open
    record Report(CopyState state, FlushHistory history, long bytes, boolean isWritten) implements Reply {
        public static final Report MISSING = new Report(CopyState.NEW, FlushHistory.unknown(0), 0, false);

        /// Stands for a node of an earlier release. It contradicts no record.
        public static final Report UNSUPPORTED =
                new Report(new CopyState(0, "", 0, true), FlushHistory.unknown(Long.MAX_VALUE), 0, true);
    }

    record Checksums(List<ExtentChecksum> values) implements Reply {}

    record Content(byte[] data) implements Reply {}

    /// The connection ends, for this reason.
    record Failed(String reason) implements Reply {}
}
