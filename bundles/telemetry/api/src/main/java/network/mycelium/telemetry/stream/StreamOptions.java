package network.mycelium.telemetry.stream;

import java.time.Duration;
import java.util.Objects;

/// The priority and the retention of a stream. The oldest messages are deleted when either limit is reached.
///
/// @param maxBytes the disk space of the stream, from 8 MiB to 1 TiB
/// @param maxAge from one minute to 3,650 days
public record StreamOptions(Priority priority, long maxBytes, Duration maxAge) {
    /// Normal priority, 16 MiB and seven days.
    public static final StreamOptions DEFAULT = new StreamOptions(Priority.NORMAL, 16 << 20, Duration.ofDays(7));

    /// @throws IllegalArgumentException if a limit is out of its range
    public StreamOptions {
        Objects.requireNonNull(priority);
        if (maxBytes < 8 << 20 || maxBytes > 1L << 40) {
            throw new IllegalArgumentException(
                    "Invalid size of %d bytes: expected 8 MiB to 1 TiB.".formatted(maxBytes));
        }
        if (maxAge.compareTo(Duration.ofMinutes(1)) < 0 || maxAge.compareTo(Duration.ofDays(3650)) > 0) {
            throw new IllegalArgumentException("Invalid age %s: expected 1 minute to 3,650 days.".formatted(maxAge));
        }
    }
}
