package network.mycelium.capsules.runner;

import java.time.Duration;

/// What a run used. CPU time and elapsed time differ between nodes.
///
/// @param cpuTime of all CPUs together
/// @param elapsed from the program's start to its end
/// @param memoryBytes the peak of what counts against [RunLimits#memoryBytes()]
public record RunUsage(Duration cpuTime, Duration elapsed, long memoryBytes) {}
