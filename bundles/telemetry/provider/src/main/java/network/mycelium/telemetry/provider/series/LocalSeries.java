package network.mycelium.telemetry.provider.series;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.storage.Stores;
import network.mycelium.telemetry.core.series.Chunk;
import network.mycelium.telemetry.core.series.Refusal;
import network.mycelium.telemetry.core.series.SampleCheck;
import network.mycelium.telemetry.core.series.Selection;
import network.mycelium.telemetry.series.AppendResult;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;

/// The series on this node: its own, and the replicas of other members' series. Thread-safe.
final class LocalSeries {
    private static final Logger LOG = System.getLogger(LocalSeries.class.getName());
    /// Rendezvous hashing can assign several members to one node.
    private static final int REPLICATED_MEMBERS = 4;

    final SeriesStore own;
    final SeriesStore replicas;

    private final SeriesStore.Limits limits;
    private final InstantSource clock;
    private final Counter stored;
    private final Labelled<Counter> refused;
    private final List<Consumer<List<Sample>>> listeners = new CopyOnWriteArrayList<>();
    private volatile Optional<Refused> lastRefused = Optional.empty();

    /// The last sample that a limit of this node refused.
    record Refused(Instant time, String reason) {}

    LocalSeries(Stores stores, SeriesStore.Limits limits, InstantSource clock, long newId, Metrics metrics) {
        this.limits = limits;
        this.clock = clock;
        own = new SeriesStore(stores, "series", true, limits, clock, newId);
        var shared = new SeriesStore.Limits(limits.quota(), limits.retention(), REPLICATED_MEMBERS * limits.series());
        replicas = new SeriesStore(stores, "series-replicas", false, shared, clock, newId);
        stored = metrics.counter("mycelium_telemetry_samples_total", "Samples that this node has stored.");
        refused = metrics.counter(
                "mycelium_telemetry_refused_samples_total", "Samples that this node has refused.", "reason");
    }

    /// Synchronized, so that listeners get one batch at a time and each series in order.
    synchronized AppendResult append(List<Sample> samples) {
        long now = clock.millis();
        long retention = limits.retention().toMillis();
        List<Sample> added = new ArrayList<>(samples.size());
        Map<Refusal, Integer> counts = new EnumMap<>(Refusal.class);
        List<String> reasons = new ArrayList<>();
        own.update(head -> {
            for (Sample sample : samples) {
                Optional<Refusal> refusal = SampleCheck.check(sample, now, retention)
                        .or(() -> head.add(sample.labels(), sample.time(), sample.value(), now));
                if (refusal.isEmpty()) {
                    added.add(sample);
                } else if (!head.isRepetition(sample) && counts.merge(refusal.get(), 1, Integer::sum) == 1) {
                    reasons.add(refusal.get().describe(sample));
                    if (refusal.get() == Refusal.SERIES_LIMIT) {
                        lastRefused = Optional.of(new Refused(clock.instant(), reasons.getLast()));
                    }
                }
            }
        });
        stored.add(added.size());
        counts.forEach((refusal, count) ->
                refused.with(refusal.name().toLowerCase(Locale.ROOT)).add(count));
        notifyListeners(Collections.unmodifiableList(added));
        int refusals = counts.values().stream().mapToInt(Integer::intValue).sum();
        return new AppendResult(samples.size() - refusals, refusals, reasons.isEmpty() ? "" : reasons.getFirst());
    }

    private void notifyListeners(List<Sample> added) {
        for (Consumer<List<Sample>> listener : listeners) {
            try {
                listener.accept(added);
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "a listener of the time series failed", e);
            }
        }
    }

    AutoCloseable listen(Consumer<List<Sample>> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    Optional<Refused> lastRefused() {
        return lastRefused;
    }

    /// Adds a member's chunks to its replica, without the samples that the replica already has.
    ///
    /// @throws IOException if the replicas have no room; the other samples are stored
    void replicate(String member, List<Chunk> chunks) throws IOException {
        long now = clock.millis();
        Set<Refusal> refusals = EnumSet.noneOf(Refusal.class);
        for (Chunk chunk : chunks) {
            Labels labels = chunk.labels().with(SampleCheck.ORIGIN, member);
            replicas.update(head -> chunk.decode(
                    (time, value) -> head.add(labels, time, value, now).ifPresent(refusals::add)));
        }
        if (refusals.contains(Refusal.SERIES_LIMIT)) {
            lastRefused = Optional.of(new Refused(
                    clock.instant(), "The replicas of other members have too many series. Raise max.series."));
        }
        if (refusals.contains(Refusal.MEMORY_LIMIT)) {
            throw new IOException("too many samples wait for the disk");
        }
    }

    void select(List<LabelMatcher> matchers, Selection selection, Consumer<String> warnings) {
        own.select(matchers, selection.from(), selection.to(), selection::add, warnings);
    }

    /// Selects from the replicas of some members, and from those with samples that their members have lost.
    ///
    /// @return those of the members that this node has a replica of
    Set<String> selectReplicas(
            List<LabelMatcher> matchers, Selection selection, Set<String> members, Consumer<String> warnings) {
        Set<String> held = new TreeSet<>(members);
        held.removeIf(member -> member.isEmpty() || replicas.position(member).isEmpty());
        Set<String> selected = new TreeSet<>(held);
        selected.addAll(replicas.lostSince(selection.from()));
        if (!selected.isEmpty()) {
            Consumer<Chunk> found = chunk -> {
                if (selected.contains(chunk.labels().get(SampleCheck.ORIGIN))) {
                    selection.add(chunk.withLabels(chunk.labels().without(SampleCheck.ORIGIN)));
                }
            };
            replicas.select(matchers, selection.from(), selection.to(), found, warnings);
        }
        return held;
    }
}
