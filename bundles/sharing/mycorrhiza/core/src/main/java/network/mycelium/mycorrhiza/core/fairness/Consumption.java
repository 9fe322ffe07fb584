package network.mycelium.mycorrhiza.core.fairness;

import java.time.Duration;
import network.mycelium.mycorrhiza.market.Amounts;

/// Amounts multiplied by the seconds for which they were held.
public record Consumption(
        double cpuSeconds, double memoryByteSeconds, double diskByteSeconds, double gpuSeconds, double slotSeconds) {
    /// No use.
    public static final Consumption NONE = new Consumption(0, 0, 0, 0, 0);

    /// Far above any real use, and low enough that no sum overflows.
    private static final double MAX = 1e40;

    /// @throws IllegalArgumentException if a quantity is negative, huge or not a number
    public Consumption {
        for (double value : new double[] {cpuSeconds, memoryByteSeconds, diskByteSeconds, gpuSeconds, slotSeconds}) {
            if (!(value >= 0 && value <= MAX)) {
                throw new IllegalArgumentException("Invalid usage " + value + ": expected 0 to " + MAX + ".");
            }
        }
    }

    /// The use of these amounts for a time.
    public static Consumption of(Amounts amounts, Duration time) {
        return new Consumption(
                        amounts.cpus(),
                        (double) amounts.memoryBytes(),
                        (double) amounts.diskBytes(),
                        (double) amounts.gpus(),
                        (double) amounts.slots())
                .times(time.toMillis() / 1000.0);
    }

    /// The sum of each quantity, which saturates at the limit.
    public Consumption plus(Consumption other) {
        return new Consumption(
                Math.min(MAX, cpuSeconds + other.cpuSeconds),
                Math.min(MAX, memoryByteSeconds + other.memoryByteSeconds),
                Math.min(MAX, diskByteSeconds + other.diskByteSeconds),
                Math.min(MAX, gpuSeconds + other.gpuSeconds),
                Math.min(MAX, slotSeconds + other.slotSeconds));
    }

    /// Each quantity multiplied by a factor.
    public Consumption times(double factor) {
        return new Consumption(
                cpuSeconds * factor,
                memoryByteSeconds * factor,
                diskByteSeconds * factor,
                gpuSeconds * factor,
                slotSeconds * factor);
    }

    /// The largest fraction of `total` over the resources that `total` has.
    public double dominantShareOf(Consumption total) {
        double share = fraction(cpuSeconds, total.cpuSeconds);
        share = Math.max(share, fraction(memoryByteSeconds, total.memoryByteSeconds));
        share = Math.max(share, fraction(diskByteSeconds, total.diskByteSeconds));
        share = Math.max(share, fraction(gpuSeconds, total.gpuSeconds));
        return Math.max(share, fraction(slotSeconds, total.slotSeconds));
    }

    private static double fraction(double part, double total) {
        return total > 0 ? part / total : 0;
    }
}
