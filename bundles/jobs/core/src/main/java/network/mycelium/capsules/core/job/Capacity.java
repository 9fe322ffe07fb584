package network.mycelium.capsules.core.job;

/// The most that one member can give to a task.
///
/// @param architecture of the member; empty if it is unknown
public record Capacity(long milliCpus, long memoryBytes, String architecture) {
    public static final Capacity NONE = new Capacity(0, 0);

    public Capacity(long milliCpus, long memoryBytes) {
        this(milliCpus, memoryBytes, "");
    }

    public boolean fits(SlotShape shape) {
        return shape.milliCpus() <= milliCpus && shape.memoryBytes() <= memoryBytes && shape.runsOn(architecture);
    }
}
