package network.mycelium.telemetry.stream;

import java.util.List;

/// Consecutive messages of a stream, and the gap before them.
///
/// @param from the offset at which the reader was
/// @param missed how many messages from that offset on are gone, because they were deleted or are damaged
/// @param messages those after the gap; possibly none
/// @param end the offset that the next published message gets
public record StreamBatch(long from, long missed, List<StreamMessage> messages, long end) {
    /// The offset at which a reader resumes after this batch.
    public long next() {
        return from + missed + messages.size();
    }
}
