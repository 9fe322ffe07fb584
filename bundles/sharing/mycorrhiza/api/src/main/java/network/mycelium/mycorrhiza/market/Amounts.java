package network.mycelium.mycorrhiza.market;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.ResourceAmounts;

/// Quantities of capacity on one node. Zero means none of that resource. Every method that returns amounts throws
/// [IllegalArgumentException] if a quantity is negative or above its limit.
///
/// @param milliCpus thousandths of a CPU, up to 100,000 CPUs
/// @param memoryBytes up to 1 PiB
/// @param diskBytes up to 64 PiB
/// @param gpus whole GPUs, up to 10,000
/// @param slots job slots, up to 1,000,000
public record Amounts(long milliCpus, long memoryBytes, long diskBytes, long gpus, long slots) {
    private static final long MAX_MILLI_CPUS = 100_000_000;
    private static final long MAX_MEMORY = 1L << 50;
    private static final long MAX_DISK = 1L << 56;
    private static final long MAX_GPUS = 10_000;
    private static final long MAX_SLOTS = 1_000_000;

    /// No capacity.
    public static final Amounts NONE = new Amounts(0, 0, 0, 0, 0);

    /// Checks the limits.
    public Amounts {
        Checks.range("number of CPU thousandths", milliCpus, MAX_MILLI_CPUS);
        Checks.range("number of memory bytes", memoryBytes, MAX_MEMORY);
        Checks.range("number of disk bytes", diskBytes, MAX_DISK);
        Checks.range("number of GPUs", gpus, MAX_GPUS);
        Checks.range("number of job slots", slots, MAX_SLOTS);
    }

    /// CPUs, such as 0.5, and memory in MiB.
    public static Amounts of(double cpus, long memoryMiB) {
        Checks.range("memory in MiB", memoryMiB, MAX_MEMORY >> 20);
        return new Amounts(Checks.thousandths("number of CPUs", cpus, MAX_MILLI_CPUS), memoryMiB << 20, 0, 0, 0);
    }

    /// The resources of a node, and job slots.
    public static Amounts of(ResourceAmounts resources, long slots) {
        return new Amounts(
                resources.milliCpus(), resources.memoryBytes(), resources.diskBytes(), resources.gpus(), slots);
    }

    /// The quantities that a node's inventory counts.
    public ResourceAmounts withoutSlots() {
        return new ResourceAmounts(milliCpus, memoryBytes, diskBytes, gpus);
    }

    /// A copy with this much memory.
    public Amounts withMemoryBytes(long bytes) {
        return new Amounts(milliCpus, bytes, diskBytes, gpus, slots);
    }

    /// A copy with this much disk space.
    public Amounts withDiskBytes(long bytes) {
        return new Amounts(milliCpus, memoryBytes, bytes, gpus, slots);
    }

    /// A copy with this many GPUs.
    public Amounts withGpus(long count) {
        return new Amounts(milliCpus, memoryBytes, diskBytes, count, slots);
    }

    /// A copy with this many job slots.
    public Amounts withSlots(long count) {
        return new Amounts(milliCpus, memoryBytes, diskBytes, gpus, count);
    }

    /// The CPUs as a decimal number.
    public double cpus() {
        return milliCpus / 1000.0;
    }

    /// Whether every quantity is zero.
    public boolean isEmpty() {
        return equals(NONE);
    }

    /// Whether no quantity exceeds that of `capacity`.
    public boolean fitsIn(Amounts capacity) {
        return withoutSlots().fitsIn(capacity.withoutSlots()) && slots <= capacity.slots;
    }

    /// The sum of each quantity.
    public Amounts plus(Amounts other) {
        return of(withoutSlots().plus(other.withoutSlots()), slots + other.slots);
    }

    /// The difference of each quantity, or zero where `other` is larger.
    public Amounts minus(Amounts other) {
        return of(withoutSlots().minus(other.withoutSlots()), Math.max(0, slots - other.slots));
    }

    /// The smaller of each quantity.
    public Amounts min(Amounts other) {
        return minus(minus(other));
    }

    /// The positive quantities in the units of the node's inventory, which does not count job slots.
    public Map<Resource, Long> resources() {
        return withoutSlots().toMap();
    }

    /// The main type of these amounts: computational power if they have CPUs or GPUs, else job slots, else memory.
    public ResourceType type() {
        if (milliCpus > 0 || gpus > 0) {
            return ResourceType.COMPUTATIONAL_POWER;
        }
        return slots > 0 ? ResourceType.PROCESSING_QUEUE : ResourceType.MEMORY_CAPACITY;
    }

    /// The positive quantities, such as `4 CPUs, 8 GiB, 2 slots`.
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        if (milliCpus > 0) {
            parts.add(Checks.decimal(milliCpus) + (milliCpus == 1000 ? " CPU" : " CPUs"));
        }
        if (memoryBytes > 0) {
            parts.add(Sizes.text(memoryBytes));
        }
        if (diskBytes > 0) {
            parts.add(Sizes.text(diskBytes) + " of disk");
        }
        if (gpus > 0) {
            parts.add(gpus + (gpus == 1 ? " GPU" : " GPUs"));
        }
        if (slots > 0) {
            parts.add(slots + (slots == 1 ? " slot" : " slots"));
        }
        return parts.isEmpty() ? "nothing" : String.join(", ", parts);
    }
}
