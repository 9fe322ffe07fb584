package network.mycelium.mycorrhiza.provider.market.host;

import java.util.function.LongSupplier;

/// Measures the speed of one CPU. The reference CPU, with speed 1, runs a step of the loop in 2 ns.
public final class CpuBenchmark {
    private static final int ROUNDS = 25;
    private static final int STEPS = 1_000_000;
    private static final double REFERENCE_NANOS = 2.0 * STEPS;

    private CpuBenchmark() {}

    /// Takes about 50 ms. The fastest round counts, because the compiler and other programs only slow a round down.
    public static double speed(LongSupplier nanos) {
        long fastest = Long.MAX_VALUE;
        long state = 1;
        // Xorshift never reaches zero. The test keeps the compiler from removing the loop.
        for (int round = 0; round < ROUNDS && state != 0; round++) {
            long start = nanos.getAsLong();
            state = xorshift(state);
            fastest = Math.min(fastest, nanos.getAsLong() - start);
        }
        return Math.clamp(Math.round(100 * REFERENCE_NANOS / Math.max(1, fastest)) / 100.0, 0.01, 100);
    }

    private static long xorshift(long seed) {
        long state = seed;
        for (int step = 0; step < STEPS; step++) {
            state ^= state << 13;
            state ^= state >>> 7;
            state ^= state << 17;
        }
        return state;
    }
}
