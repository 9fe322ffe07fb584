package network.mycelium.telemetry.provider.detect;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.storage.SavedValue;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.core.series.LabelFilter;
import network.mycelium.telemetry.core.wire.StoredWatches;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Scores each sample that this node stores, on a thread of its own, and stores the scores. Thread-safe.
@Component(
        immediate = true,
        configurationPid = "network.mycelium.telemetry",
        service = {Detection.class, HealthCheck.class, MetricSource.class})
public final class Detection implements HealthCheck, MetricSource {
    private static final int MAX_WAITING = 50_000;
    private static final int MAX_SELECTOR = 4096;
    private static final Duration SAVE = Duration.ofHours(6);

    /// One key of the settings, whose metatype belongs to the series store.
    @interface Config {
        int max_series() default 10_000;
    }

    final ScoreBoard board;

    private final TimeSeries series;
    private final SavedValue savedWatches;
    private final SavedValue savedDetectors;
    private final Queue<List<Sample>> batches = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong skipped = new AtomicLong();
    private final ControlLoop scoring = ControlLoop.every("telemetry-detect", ControlLoop.UNTIL_WOKEN, this::score);
    private final ControlLoop saving =
            ControlLoop.every("telemetry-detectors", SAVE, this::save).delayed();
    private volatile List<String> selectors = List.of();
    private AutoCloseable listening;

    @Activate
    public Detection(@Reference TimeSeries series, @Reference Stores stores, Config config) {
        this(series, stores, Math.clamp(config.max_series(), 100, 10_000_000));
    }

    Detection(TimeSeries series, Stores stores, int maxSeries) {
        this.series = series;
        // Series that have ended keep their detectors for a while.
        board = new ScoreBoard(maxSeries + maxSeries / 2);
        savedWatches = new SavedValue(stores, "watches", true);
        savedDetectors = new SavedValue(stores, "detectors", false);
    }

    @Activate
    synchronized void activate() {
        savedDetectors.read(bytes -> bytes).ifPresent(board::restore);
        selectors = savedWatches.read(Detection::decode).orElse(List.of());
        board.watch(filter(selectors));
        listening = series.listen(this::offer);
        scoring.start();
        saving.start();
    }

    private static List<String> decode(byte[] bytes) {
        return List.copyOf(new StrictParser<>(StoredWatches.getDescriptor(), StoredWatches.parser())
                .parse(bytes)
                .getSelectorsList());
    }

    @Deactivate
    synchronized void deactivate() throws Exception {
        listening.close();
        scoring.close();
        saving.close();
        scoring.join();
        saving.join();
        savedDetectors.write(board.save());
    }

    /// Writers never wait for the detectors.
    private void offer(List<Sample> batch) {
        if (waiting.get() > MAX_WAITING) {
            skipped.addAndGet(batch.size());
        } else if (!batch.isEmpty()) {
            waiting.addAndGet(batch.size());
            batches.add(batch);
            scoring.wake();
        }
    }

    private void score() {
        for (List<Sample> batch = batches.poll(); batch != null && !scoring.isClosed(); batch = batches.poll()) {
            waiting.addAndGet(-batch.size());
            List<Sample> scores = board.score(batch, System.currentTimeMillis());
            if (!scores.isEmpty()) {
                series.record(scores);
            }
        }
    }

    private void save() {
        board.dropRestored();
        savedDetectors.write(board.save());
    }

    List<String> selectors() {
        return selectors;
    }

    static Predicate<Labels> filter(List<String> selectors) {
        List<LabelFilter> filters =
                selectors.stream().map(PromQl::selector).map(LabelFilter::new).toList();
        return labels -> filters.stream().anyMatch(filter -> filter.test(labels));
    }

    synchronized void watch(String selector) {
        List<String> changed = allBut(selector);
        changed.add(selector);
        if (changed.size() > ScoreBoard.MAX_WATCHED || selector.length() > MAX_SELECTOR) {
            throw new IllegalStateException("A node has at most %d selectors of at most %d characters."
                    .formatted(ScoreBoard.MAX_WATCHED, MAX_SELECTOR));
        }
        int matching = board.matches(filter(changed)).series();
        if (matching > ScoreBoard.MAX_WATCHED) {
            throw new IllegalStateException(
                    "This node would watch %d series, and the limit is %d. Narrow the selector, or remove another."
                            .formatted(matching, ScoreBoard.MAX_WATCHED));
        }
        change(changed);
    }

    synchronized void unwatch(String selector) {
        List<String> changed = allBut(selector);
        if (changed.size() == selectors.size()) {
            throw new IllegalArgumentException("This node does not watch " + selector + ". See `metrics watch`.");
        }
        change(changed);
    }

    /// Selectors that differ only in spaces or quotes are the same.
    private List<String> allBut(String selector) {
        List<LabelMatcher> matchers = PromQl.selector(selector);
        List<String> others = new ArrayList<>(selectors);
        others.removeIf(other -> PromQl.selector(other).equals(matchers));
        return others;
    }

    private void change(List<String> changed) {
        savedWatches.write(
                StoredWatches.newBuilder().addAllSelectors(changed).build().toByteArray());
        selectors = List.copyOf(changed);
        board.watch(filter(changed));
    }

    @Override
    public String name() {
        return "detection";
    }

    /// Anomalies are no problems here, because a failed health check notifies.
    @Override
    public Finding look() {
        return new Finding(
                "%d series, %d watched"
                        .formatted(board.size(), board.matches(_ -> true).watched()),
                savedWatches.problem().stream()
                        .map(problem -> new Problem(problem, "add the selectors again with `metrics watch`"))
                        .toList());
    }

    @Override
    public List<Metric> read() {
        return List.of(
                counter("unscored_samples", "Samples that arrived faster than the detectors work.", skipped.get()),
                counter("omitted_scores", "Anomaly scores left out because too many series had one.", board.omitted()));
    }

    private static Metric counter(String name, String help, long value) {
        return new Metric(
                "mycelium_telemetry_" + name + "_total",
                Metric.Type.COUNTER,
                help,
                List.of(new Metric.Sample("", Map.of(), value)));
    }
}
