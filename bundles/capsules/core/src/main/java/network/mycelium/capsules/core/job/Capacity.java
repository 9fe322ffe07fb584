package network.mycelium.capsules.core.job;

/// The most that one member can give to a task.
public record Capacity(long milliCpus, long memoryBytes) {
    public static final Capacity NONE = new Capacity(0, 0);

    public boolean fits(SlotShape shape) {
        return shape.milliCpus() <= milliCpus && shape.memoryBytes() <= memoryBytes;
    }
}
