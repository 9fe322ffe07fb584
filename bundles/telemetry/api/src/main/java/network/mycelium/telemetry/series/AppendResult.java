package network.mycelium.telemetry.series;

/// What became of appended samples. A repetition of a series' last sample counts as stored.
///
/// @param refused the samples that were late, in the future, invalid, or beyond a limit
/// @param reason why the first of them was refused; empty if none was
public record AppendResult(int stored, int refused, String reason) {}
