package network.mycelium.telemetry.stream;

/// The state of a stream.
///
/// @param first the offset of the oldest message that is kept; equal to `end` if there is none
/// @param end the offset that the next published message gets
/// @param bytes the disk space in use
/// @param problem why the stream's storage last failed; empty if it works
public record StreamInfo(String name, StreamOptions options, long first, long end, long bytes, String problem) {}
