package network.mycelium.containers;

import java.time.Duration;

/// What a task uses; all zero while it does not run.
///
/// @param cpuTime of all CPUs together, since the last start
/// @param processes including threads
public record ResourceUsage(long memoryBytes, Duration cpuTime, long processes) {
    /// Of a task that does not run, or whose driver measures nothing.
    public static final ResourceUsage NONE = new ResourceUsage(0, Duration.ZERO, 0);
}
