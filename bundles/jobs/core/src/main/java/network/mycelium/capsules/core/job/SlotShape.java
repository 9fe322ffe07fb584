package network.mycelium.capsules.core.job;

import java.time.Duration;
import java.util.Set;

/// The capacity in which one task runs. Tasks of equal shape can use one slot in turn.
///
/// @param grant the market request that the user chose; empty if the scheduler requests capacity itself
/// @param architectures of which a runner has one; empty for any
public record SlotShape(long milliCpus, long memoryBytes, Duration timeout, String grant, Set<String> architectures) {
    public SlotShape(long milliCpus, long memoryBytes, Duration timeout, String grant) {
        this(milliCpus, memoryBytes, timeout, grant, Set.of());
    }

    public SlotShape on(Set<String> required) {
        return new SlotShape(milliCpus, memoryBytes, timeout, grant, required);
    }

    /// @param architecture of a runner; empty if it is unknown
    public boolean runsOn(String architecture) {
        return architectures.isEmpty() || architecture.isEmpty() || architectures.contains(architecture);
    }
}
