package network.mycelium.telemetry.stream;

/// One message of a stream.
///
/// @param time when it was published, in milliseconds since 1970 by the clock of the stream's node
/// @param payload belongs to the reader
@SuppressWarnings("ArrayRecordComponent") // A copy for each access would cost too much.
public record StreamMessage(long offset, long time, byte[] payload) {}
