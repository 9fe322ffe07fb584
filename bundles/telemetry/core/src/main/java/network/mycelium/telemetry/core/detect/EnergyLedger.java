package network.mycelium.telemetry.core.detect;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// Divides a host's energy among workloads by CPU time. No joule is given out twice. Not thread-safe.
///
/// A job reports its CPU time only when a task ends. The ledger therefore remembers the CPU time of earlier intervals
/// that no workload has claimed.
public final class EnergyLedger {
    /// Six hours of readings at the default interval.
    private static final int MOST_INTERVALS = 2160;

    private record Unclaimed(double joules, double cpuSeconds) {}

    /// The newest comes first.
    private final Deque<Unclaimed> intervals = new ArrayDeque<>();

    /// Accounts for one interval, and returns the joules of each workload.
    ///
    /// @param busySeconds the CPU time of the whole host
    /// @param running the CPU seconds that workloads have used in this interval
    /// @param ended the CPU seconds that workloads have used in this interval or before, and report only now
    public <K> Map<K, Double> divide(double joules, double busySeconds, Map<K, Double> running, Map<K, Double> ended) {
        Map<K, Double> shares = new HashMap<>();
        double used = sum(running);
        // The counters are not read at the same instant, so the workloads can seem to exceed the host.
        double busy = Math.max(busySeconds, used);
        if (busy > 0) {
            running.forEach((workload, seconds) -> shares.put(workload, joules * seconds / busy));
            intervals.addFirst(new Unclaimed(joules * (busy - used) / busy, busy - used));
        }
        double late = sum(ended);
        if (late > 0) {
            double claimed = claim(late);
            ended.forEach((workload, seconds) -> shares.merge(workload, claimed * seconds / late, Double::sum));
        }
        if (intervals.size() > MOST_INTERVALS) {
            intervals.removeLast();
        }
        return shares;
    }

    private double claim(double cpuSeconds) {
        double joules = 0;
        double open = cpuSeconds;
        while (open > 0 && !intervals.isEmpty()) {
            Unclaimed newest = intervals.removeFirst();
            double share = open < newest.cpuSeconds ? open / newest.cpuSeconds : 1;
            if (share < 1) {
                intervals.addFirst(new Unclaimed(newest.joules * (1 - share), newest.cpuSeconds - open));
            }
            joules += newest.joules * share;
            open -= newest.cpuSeconds;
        }
        return joules;
    }

    private static double sum(Map<?, Double> seconds) {
        return seconds.values().stream().mapToDouble(Double::doubleValue).sum();
    }
}
