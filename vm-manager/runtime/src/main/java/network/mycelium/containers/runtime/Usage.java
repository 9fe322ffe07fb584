package network.mycelium.containers.runtime;

import java.time.Duration;

/// What a container uses; all zero while it does not run.
///
/// @param processorTime of all CPUs together since its last start
/// @param processes with their threads
/// @param outOfMemory how often the kernel killed a program of it that wanted more than the limit, since the last start
public record Usage(long memoryBytes, Duration processorTime, long processes, long outOfMemory) {
    public static final Usage NONE = new Usage(0, Duration.ZERO, 0, 0);

    public Usage plus(Usage other) {
        return new Usage(
                memoryBytes + other.memoryBytes,
                processorTime.plus(other.processorTime),
                processes + other.processes,
                outOfMemory + other.outOfMemory);
    }
}
