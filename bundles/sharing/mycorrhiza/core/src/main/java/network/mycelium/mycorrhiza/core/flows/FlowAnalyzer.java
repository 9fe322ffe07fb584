package network.mycelium.mycorrhiza.core.flows;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeSet;
import network.mycelium.mycorrhiza.core.flows.FlowReport.Bottleneck;
import network.mycelium.mycorrhiza.core.flows.FlowReport.Pair;
import network.mycelium.mycorrhiza.core.flows.FlowReport.TypeShare;

/// Counts transfers in one pass, in any order. Its memory grows with the pairs of members, not with the transfers. Not
/// thread-safe.
public final class FlowAnalyzer {
    /// The most pairs and bottlenecks that a report lists.
    public static final int LISTED = 10;

    /// Fewer transfers say nothing about a provider's load.
    private static final int MIN_BOTTLENECK_TRANSFERS = 10;

    private static final Comparator<Pair> BUSIEST_PAIR = Comparator.comparingLong(Pair::transfers)
            .reversed()
            .thenComparing(Pair::provider)
            .thenComparing(Pair::requester);

    private static final class Counter {
        private long count;
    }

    private final long fromMillis;
    private final long untilMillis;
    private final Map<String, Map<String, Counter>> requestersByProvider = new HashMap<>();
    private final Map<String, Map<String, Counter>> providersByType = new HashMap<>();
    private long total;
    private long ended;
    private long completed;
    private long firstChoices;

    /// Counts the transfers that began in the window, including both of its ends.
    ///
    /// @throws IllegalArgumentException if the window ends before it starts
    public FlowAnalyzer(long fromMillis, long untilMillis) {
        if (untilMillis < fromMillis) {
            throw new IllegalArgumentException("Invalid time window: it ends before it starts.");
        }
        this.fromMillis = fromMillis;
        this.untilMillis = untilMillis;
    }

    /// Counts a transfer if it began in the window.
    public void add(Transfer transfer) {
        if (transfer.atMillis() < fromMillis || transfer.atMillis() > untilMillis) {
            return;
        }
        total++;
        ended += transfer.outcome() == Transfer.Outcome.RUNNING ? 0 : 1;
        completed += transfer.outcome() == Transfer.Outcome.COMPLETED ? 1 : 0;
        firstChoices += transfer.firstChoice() ? 1 : 0;
        count(requestersByProvider, transfer.provider(), transfer.requester());
        for (String type : transfer.resourceTypes()) {
            count(providersByType, type, transfer.provider());
        }
    }

    private static void count(Map<String, Map<String, Counter>> counters, String outer, String inner) {
        counters.computeIfAbsent(outer, _ -> new HashMap<>()).computeIfAbsent(inner, _ -> new Counter()).count++;
    }

    /// The report of the transfers added so far.
    public FlowReport report() {
        List<TypeShare> types = new ArrayList<>();
        List<Bottleneck> bottlenecks = new ArrayList<>();
        providersByType.forEach((type, providers) -> {
            long ofType = providers.values().stream()
                    .mapToLong(counter -> counter.count)
                    .sum();
            types.add(new TypeShare(type, ofType, (double) ofType / total));
            providers.forEach((provider, counter) -> {
                long served = counter.count;
                if (served >= MIN_BOTTLENECK_TRANSFERS && served * (providers.size() - 1) >= 2 * (ofType - served)) {
                    bottlenecks.add(new Bottleneck(provider, type, served, (double) served / ofType));
                }
            });
        });
        types.sort(Comparator.comparingLong(TypeShare::transfers).reversed().thenComparing(TypeShare::resourceType));
        bottlenecks.sort(Comparator.comparingDouble(Bottleneck::share)
                .reversed()
                .thenComparing(Bottleneck::node)
                .thenComparing(Bottleneck::resourceType));
        return new FlowReport(
                total,
                busiestPairs(),
                List.copyOf(types),
                ended == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) completed / ended),
                bottlenecks.stream().limit(LISTED).toList(),
                total == 0 ? OptionalDouble.empty() : OptionalDouble.of(100.0 * firstChoices / total));
    }

    private List<Pair> busiestPairs() {
        TreeSet<Pair> busiest = new TreeSet<>(BUSIEST_PAIR);
        requestersByProvider.forEach((provider, requesters) -> requesters.forEach((requester, counter) -> {
            if (busiest.size() < LISTED || counter.count >= busiest.last().transfers()) {
                busiest.add(new Pair(provider, requester, counter.count));
                if (busiest.size() > LISTED) {
                    busiest.pollLast();
                }
            }
        }));
        return List.copyOf(busiest);
    }
}
