package network.mycelium.spores.core.raft;

import java.time.Duration;

/// Times and bounds of a node.
///
/// @param heartbeat how often a leader says that it is there, if it has nothing else to say
/// @param electionTimeout silence after which a follower stands for election, at least; measured delays lengthen it.
///     A follower whose connection to the leader broke does not wait for it
/// @param batchBytes entries in one message, unless one alone is larger
/// @param window messages with entries under way to one follower; a large one counts as several
/// @param uncommittedBytes entries that wait for a majority, or for the leader's disk; more are refused
/// @param trailingEntries entries kept behind a snapshot for followers that are late
/// @param chunkBytes of a snapshot in one message
public record RaftConfig(
        Duration heartbeat,
        Duration electionTimeout,
        int batchBytes,
        int window,
        int uncommittedBytes,
        int trailingEntries,
        int chunkBytes) {
    public static final RaftConfig DEFAULT =
            new RaftConfig(Duration.ofMillis(250), Duration.ofMillis(750), 256 << 10, 32, 32 << 20, 5_000, 256 << 10);

    public RaftConfig {
        if (heartbeat.toMillis() < 1 || electionTimeout.compareTo(heartbeat.multipliedBy(2)) < 0) {
            throw new IllegalArgumentException(
                    "the election timeout must be at least twice the heartbeat interval, not " + electionTimeout
                            + " beside " + heartbeat);
        }
    }

    public RaftConfig withTimes(Duration interval, Duration timeout) {
        return new RaftConfig(interval, timeout, batchBytes, window, uncommittedBytes, trailingEntries, chunkBytes);
    }

    /// Bytes kept behind a snapshot, however few entries that is.
    long trailingBytes() {
        return uncommittedBytes / 2;
    }
}
