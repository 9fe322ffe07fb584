package network.mycelium.node.resources;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/// An amount of each [Resource]: what a node has, what a grant holds, or what a replica or a task needs. Zero means
/// none of that resource.
///
/// @param milliCpus thousandths of a CPU
/// @param gpus whole GPUs
public record ResourceAmounts(long milliCpus, long memoryBytes, long diskBytes, long gpus) {
    /// None of any resource.
    public static final ResourceAmounts NONE = new ResourceAmounts(0, 0);

    /// Without disk space and GPUs.
    public ResourceAmounts(long milliCpus, long memoryBytes) {
        this(milliCpus, memoryBytes, 0, 0);
    }

    /// Converts the units that users write.
    ///
    /// @param cpus such as 0.5; rounded to a thousandth
    public static ResourceAmounts ofCpusAndMiB(double cpus, long memoryMiB) {
        return new ResourceAmounts(Math.round(cpus * 1000), memoryMiB << 20);
    }

    /// Converts the form of [Resources]. What is not named is zero.
    public static ResourceAmounts of(Map<Resource, Long> amounts) {
        return from(resource -> amounts.getOrDefault(resource, 0L));
    }

    /// With the amount that a function returns for each resource.
    public static ResourceAmounts from(ToLongFunction<Resource> amount) {
        return new ResourceAmounts(
                amount.applyAsLong(Resource.PROCESSORS),
                amount.applyAsLong(Resource.MEMORY),
                amount.applyAsLong(Resource.DISK),
                amount.applyAsLong(Resource.GPUS));
    }

    /// The amount of one resource, in its unit.
    public long get(Resource resource) {
        return switch (resource) {
            case PROCESSORS -> milliCpus;
            case MEMORY -> memoryBytes;
            case DISK -> diskBytes;
            case GPUS -> gpus;
        };
    }

    /// A copy with this many GPUs.
    public ResourceAmounts withGpus(long count) {
        return new ResourceAmounts(milliCpus, memoryBytes, diskBytes, count);
    }

    /// Whether no amount exceeds that of `capacity`.
    public boolean fitsIn(ResourceAmounts capacity) {
        return milliCpus <= capacity.milliCpus
                && memoryBytes <= capacity.memoryBytes
                && diskBytes <= capacity.diskBytes
                && gpus <= capacity.gpus;
    }

    /// The sum of each amount.
    public ResourceAmounts plus(ResourceAmounts other) {
        return from(resource -> get(resource) + other.get(resource));
    }

    /// The difference of each amount, or zero where `other` is larger.
    public ResourceAmounts minus(ResourceAmounts other) {
        return from(resource -> Math.max(0, get(resource) - other.get(resource)));
    }

    /// Each amount so many times.
    public ResourceAmounts times(long count) {
        return from(resource -> get(resource) * count);
    }

    /// The larger of each amount.
    public ResourceAmounts max(ResourceAmounts other) {
        return from(resource -> Math.max(get(resource), other.get(resource)));
    }

    /// The amounts that are not zero, as [Resources#reserve] takes them.
    public Map<Resource, Long> toMap() {
        var amounts = new EnumMap<Resource, Long>(Resource.class);
        for (Resource resource : Resource.values()) {
            if (get(resource) != 0) {
                amounts.put(resource, get(resource));
            }
        }
        return Collections.unmodifiableMap(amounts);
    }
}
