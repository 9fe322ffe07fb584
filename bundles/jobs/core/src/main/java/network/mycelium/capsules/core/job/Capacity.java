package network.mycelium.capsules.core.job;

import java.util.Optional;
import network.mycelium.node.resources.ResourceAmounts;
/// The most that one member can give to a task.
///
/// @param architecture of the member; empty if it is unknown

public record Capacity(ResourceAmounts amounts, Optional<String> architecture) {
    public static final Capacity NONE = new Capacity(0, 0);

    public Capacity(long milliCpus, long memoryBytes) {
        this(new ResourceAmounts(milliCpus, memoryBytes), Optional.empty());
    }

    public boolean fits(SlotShape shape) {
        return shape.amounts().fitsIn(amounts) && shape.runsOn(architecture);
    }
}
