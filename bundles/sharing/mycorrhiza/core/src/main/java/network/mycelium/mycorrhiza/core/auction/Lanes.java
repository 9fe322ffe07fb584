package network.mycelium.mycorrhiza.core.auction;

import java.util.Arrays;

/// Packs five amounts into one `long`, so that one subtraction compares them all. A lane holds the rank of its amount
/// among the requests' needs. With more needs than ranks the comparison also passes some pairs that do not fit.
final class Lanes {
    private static final int LANES = 5;
    private static final int BITS = 12;
    private static final int MAX_RANK = (1 << BITS - 1) - 1;

    /// The highest bit of each lane, which a subtraction clears if the need is larger.
    private static final long GUARDS = 0x800_800_800_800_800L;

    private final long[][] thresholds = new long[LANES][];
    private final long[] needs;

    Lanes(Problem problem) {
        Arrays.setAll(thresholds, lane -> thresholds(problem, lane));
        needs = Arrays.stream(problem.need).mapToLong(this::pack).toArray();
    }

    /// Negative exactly if the need fits.
    static long signIfFits(long need, long capacity) {
        return (~(capacity - need) & GUARDS) - 1;
    }

    /// The larger rank of two capacities in each lane.
    static long max(long one, long other) {
        long firstIsLarger = (one - (other & ~GUARDS)) & GUARDS;
        long mask = firstIsLarger - (firstIsLarger >>> (BITS - 1));
        return (one & mask) | (other & ~mask);
    }

    long need(int request) {
        return needs[request];
    }

    long capacity(Capacity capacity, int offer) {
        long packed = GUARDS;
        for (int lane = 0; lane < LANES; lane++) {
            packed |= rank(lane, capacity.left(offer, lane));
        }
        return packed;
    }

    private long pack(long[] need) {
        long packed = 0;
        for (int lane = 0; lane < LANES; lane++) {
            packed |= rank(lane, need[lane]);
        }
        return packed;
    }

    private long rank(int lane, long amount) {
        int found = Arrays.binarySearch(thresholds[lane], amount);
        return (long) Math.abs(found + 1) << lane * BITS;
    }

    private static long[] thresholds(Problem problem, int lane) {
        long[] sorted =
                Arrays.stream(problem.need).mapToLong(need -> need[lane]).toArray();
        Arrays.sort(sorted);
        int distinct = 0;
        for (long need : sorted) {
            if (distinct == 0 || sorted[distinct - 1] != need) {
                sorted[distinct++] = need;
            }
        }
        int stride = Math.max(1, Math.ceilDiv(distinct, MAX_RANK));
        long[] thresholds = new long[Math.ceilDiv(distinct, stride)];
        Arrays.setAll(thresholds, k -> sorted[k * stride]);
        return thresholds;
    }
}
