package network.mycelium.capsules.core.job;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import network.mycelium.node.resources.NodeSelector;
import network.mycelium.node.resources.ResourceAmounts;

/// The capacity in which one task runs. Tasks of equal shape can use one slot in turn.
///
/// @param grant the market request that the user chose; empty if the scheduler requests capacity itself
/// @param architectures of which a runner has one; empty for any
public record SlotShape(ResourceAmounts amounts, Duration timeout, Optional<String> grant, Set<String> architectures) {
    /// In no chosen grant, on any architecture.
    public SlotShape(long milliCpus, long memoryBytes, Duration timeout) {
        this(new ResourceAmounts(milliCpus, memoryBytes), timeout, Optional.empty(), Set.of());
    }

    public SlotShape in(Optional<String> chosen) {
        return new SlotShape(amounts, timeout, chosen, architectures);
    }

    public SlotShape on(Set<String> required) {
        return new SlotShape(amounts, timeout, grant, required);
    }

    /// @param architecture of a runner; empty if it is unknown
    public boolean runsOn(Optional<String> architecture) {
        return !NodeSelector.ofArchitectures(architectures).excludesArchitecture(architecture);
    }
}
