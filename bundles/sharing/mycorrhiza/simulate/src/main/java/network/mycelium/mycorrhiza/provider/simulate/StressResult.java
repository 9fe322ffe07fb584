package network.mycelium.mycorrhiza.provider.simulate;

import static network.mycelium.mycorrhiza.provider.simulate.RequestTrace.NEVER;
import static network.mycelium.mycorrhiza.provider.simulate.StressSimulation.END;
import static network.mycelium.mycorrhiza.provider.simulate.StressSimulation.FAILURE;
import static network.mycelium.mycorrhiza.provider.simulate.StressSimulation.START;

import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.graph.GraphShape;
import network.mycelium.mycorrhiza.core.graph.HealthScores;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;

/// The figures of a stress run. A figure is empty if no request gives it a value.
///
/// @param baseline the requests that ended before the failure
/// @param stress the surviving nodes' requests that were open at the failure or made after it
/// @param recoverySeconds empty if a request that the failure delayed never got a grant
record StressResult(
        int failedNodes,
        boolean brokerFailed,
        Phase baseline,
        Phase stress,
        OptionalDouble recoverySeconds,
        OptionalDouble alternativePathUsage,
        List<Second> timeline) {
    /// The most transfers whose paths are computed.
    private static final int PATH_SAMPLES = 1000;

    /// @param performance the mean of [RequestTrace#performance()]
    /// @param connected the fraction of the live nodes in the largest component of the mesh
    record Phase(
            int requests,
            OptionalDouble fulfillment,
            OptionalDouble performance,
            OptionalDouble medianWaitMillis,
            OptionalDouble p99WaitMillis,
            double connected,
            double health) {
        static Phase of(List<RequestTrace> traces, MeshGraph graph) {
            long[] waits = traces.stream()
                    .filter(trace -> trace.firstGranted != NEVER)
                    .mapToLong(trace -> trace.firstGranted - trace.created)
                    .sorted()
                    .toArray();
            return new Phase(
                    traces.size(),
                    traces.stream().mapToInt(trace -> trace.served ? 1 : 0).average(),
                    traces.stream().mapToDouble(RequestTrace::performance).average(),
                    percentile(waits, 0.5),
                    percentile(waits, 0.99),
                    GraphShape.giantComponent(graph),
                    HealthScores.of(graph).overall());
        }

        private static OptionalDouble percentile(long[] sorted, double fraction) {
            return sorted.length == 0
                    ? OptionalDouble.empty()
                    : OptionalDouble.of((double) sorted[(int) Math.ceil(fraction * sorted.length) - 1]);
        }
    }

    /// @param second the end of this second, relative to the failure
    /// @param granted the requests that got their first grant in this second
    /// @param waiting the requests that waited for their first grant at its end
    record Second(long second, long requested, long granted, long waiting) {}

    /// @param detected when the last survivor learned of the failure
    static StressResult of(
            List<RequestTrace> traces,
            Set<PeerId> failed,
            boolean brokerFailed,
            long detected,
            MeshGraph before,
            MeshGraph after) {
        List<RequestTrace> baseline =
                traces.stream().filter(trace -> trace.ended <= FAILURE).toList();
        List<RequestTrace> stress = traces.stream()
                .filter(trace -> trace.ended > FAILURE && !failed.contains(trace.requester))
                .toList();
        return new StressResult(
                failed.size(),
                brokerFailed,
                Phase.of(baseline, before),
                Phase.of(stress, after),
                failed.isEmpty() ? OptionalDouble.of(0) : recovery(stress, detected),
                alternativePathUsage(stress, failed, before, after),
                LongStream.iterate(START + 1000, at -> at <= END, at -> at + 1000)
                        .mapToObj(at -> second(traces, failed, at))
                        .toList());
    }

    /// The relative loss of performance; negative if the stress phase was faster.
    OptionalDouble degradation() {
        return baseline.performance().orElse(0) == 0 || stress.performance().isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(1
                        - stress.performance().orElseThrow()
                                / baseline.performance().orElseThrow());
    }

    /// Recovery ends when all survivors know of the failure, and every request made until then has its last grant.
    private static OptionalDouble recovery(List<RequestTrace> stress, long detected) {
        long last = stress.stream()
                .filter(trace -> trace.created <= detected)
                .mapToLong(trace -> trace.interrupted && trace.ended == NEVER ? NEVER : trace.lastGranted)
                .reduce(detected, Math::max);
        return last == NEVER ? OptionalDouble.empty() : OptionalDouble.of((last - FAILURE) / 1000.0);
    }

    /// The fraction of the served transfers whose best path led over a failed node, and which have another path.
    private static OptionalDouble alternativePathUsage(
            List<RequestTrace> stress, Set<PeerId> failed, MeshGraph before, MeshGraph after) {
        return stress.stream()
                .filter(trace -> trace.served && !trace.provider.equals(trace.requester))
                .limit(PATH_SAMPLES)
                .mapToInt(trace -> {
                    List<PeerId> best = before.paths(trace.requester, trace.provider)
                            .getFirst()
                            .nodes();
                    boolean rerouted = !Collections.disjoint(best, failed)
                            && !after.paths(trace.requester, trace.provider).isEmpty();
                    return rerouted ? 1 : 0;
                })
                .average();
    }

    private static Second second(List<RequestTrace> traces, Set<PeerId> failed, long at) {
        long waiting = traces.stream()
                .filter(trace -> trace.created < at && Math.min(trace.firstGranted, trace.ended) >= at)
                .filter(trace -> at <= FAILURE || !failed.contains(trace.requester))
                .count();
        return new Second(
                (at - FAILURE) / 1000,
                inSecond(traces, trace -> trace.created, at),
                inSecond(traces, trace -> trace.firstGranted, at),
                waiting);
    }

    private static long inSecond(List<RequestTrace> traces, ToLongFunction<RequestTrace> time, long end) {
        return traces.stream()
                .mapToLong(time)
                .filter(at -> at >= end - 1000 && at < end)
                .count();
    }
}
