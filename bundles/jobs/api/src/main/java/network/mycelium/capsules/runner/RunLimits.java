package network.mycelium.capsules.runner;

import java.time.Duration;

/// What one run may use. The constructor and every `with` method throw [IllegalArgumentException] unless each value is
/// positive.
///
/// @param memoryBytes for Wasm, the sum of linear memory, tables, `/in` and `/out`
/// @param milliCpus thousandths of a CPU; a Wasm program has one thread, whatever the value
/// @param fuel Wasm instructions; a container ignores it
/// @param outputBytes standard output and standard error together
/// @param fileBytes the content of `/out`
/// @param time elapsed time on the node that runs the program
public record RunLimits(long memoryBytes, long milliCpus, long fuel, long outputBytes, long fileBytes, Duration time) {
    /// 256 MiB of memory, one CPU, 10^12 instructions, 16 MiB of output, 1 GiB of files and one hour.
    public static final RunLimits DEFAULT =
            new RunLimits(256L << 20, 1000, 1_000_000_000_000L, 16L << 20, 1L << 30, Duration.ofHours(1));

    /// Checks the values.
    public RunLimits {
        requirePositive("memory", memoryBytes > 0);
        requirePositive("CPU", milliCpus > 0);
        requirePositive("fuel", fuel > 0);
        requirePositive("output", outputBytes > 0);
        requirePositive("file", fileBytes > 0);
        requirePositive("time", time.isPositive());
    }

    /// A copy with this much memory.
    public RunLimits withMemoryBytes(long bytes) {
        return new RunLimits(bytes, milliCpus, fuel, outputBytes, fileBytes, time);
    }

    /// A copy with this many thousandths of a CPU.
    public RunLimits withMilliCpus(long thousandths) {
        return new RunLimits(memoryBytes, thousandths, fuel, outputBytes, fileBytes, time);
    }

    /// A copy with this much fuel.
    public RunLimits withFuel(long instructions) {
        return new RunLimits(memoryBytes, milliCpus, instructions, outputBytes, fileBytes, time);
    }

    /// A copy with this much output.
    public RunLimits withOutputBytes(long bytes) {
        return new RunLimits(memoryBytes, milliCpus, fuel, bytes, fileBytes, time);
    }

    /// A copy with this much room in `/out`.
    public RunLimits withFileBytes(long bytes) {
        return new RunLimits(memoryBytes, milliCpus, fuel, outputBytes, bytes, time);
    }

    /// A copy with this much time.
    public RunLimits withTime(Duration elapsed) {
        return new RunLimits(memoryBytes, milliCpus, fuel, outputBytes, fileBytes, elapsed);
    }

    private static void requirePositive(String limit, boolean positive) {
        if (!positive) {
            throw new IllegalArgumentException("The " + limit + " limit is not positive.");
        }
    }
}
