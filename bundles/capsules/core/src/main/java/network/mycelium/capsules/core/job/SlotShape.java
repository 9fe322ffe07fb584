package network.mycelium.capsules.core.job;

import java.time.Duration;

/// The capacity in which one task runs. Tasks of equal shape can use one slot in turn.
///
/// @param grant the market request that the user chose; empty if the scheduler requests capacity itself
public record SlotShape(long milliCpus, long memoryBytes, Duration timeout, String grant) {}
