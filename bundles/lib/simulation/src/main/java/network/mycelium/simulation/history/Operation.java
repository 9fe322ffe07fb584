package network.mycelium.simulation.history;

/// What a client asked of a key, and what came of it.
///
/// @param value what was read, or is to be written; 0 if there is none
/// @param expected for [Kind#CAS]: the value that it takes
/// @param outcome what the client was told
/// @param invoked when it was asked
/// @param returned when the client was told; of no meaning if it never was
public record Operation(
        int process, Kind kind, String key, long value, long expected, Outcome outcome, long invoked, long returned) {
    /// What was asked.
    public enum Kind {
        READ,
        WRITE,
        /// Writes if the key has the expected value.
        CAS
    }

    /// What a client knows.
    public enum Outcome {
        /// It happened.
        OK,
        /// It did not happen: another value was there, or it was refused.
        FAILED,
        /// It may have happened, may still happen, or may never.
        UNKNOWN
    }
}
