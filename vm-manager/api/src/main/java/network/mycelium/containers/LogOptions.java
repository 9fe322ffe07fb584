package network.mycelium.containers;

import java.time.Instant;
import java.util.Optional;

/// The part of a log to read.
///
/// @param tail the number of last lines; negative for all
/// @param since the time of the oldest line
/// @param follow whether to wait for new lines
public record LogOptions(int tail, Optional<Instant> since, boolean follow) {
    /// All lines that exist now.
    public static final LogOptions ALL = new LogOptions(-1, Optional.empty(), false);
}
