package network.mycelium.telemetry.provider.collect;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.storage.SavedValue;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.telemetry.core.exposition.Schedule;
import network.mycelium.telemetry.core.wire.StoredTargets;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// The exporters of this node. Each has its own loop, so a slow one delays no other. Thread-safe.
@Component(
        immediate = true,
        service = {ScrapeTargets.class, HealthCheck.class})
public final class ScrapeTargets implements HealthCheck {
    static final int MAX_TARGETS = 100;

    private final TimeSeries series;
    private final Supplier<String> node;
    private final SavedValue saved;
    private final Map<String, Running> running = new ConcurrentSkipListMap<>();

    private final class Running {
        final Scraper scraper;
        final Schedule schedule = new Schedule();
        final CountDownLatch tried = new CountDownLatch(1);
        final ControlLoop loop;

        Running(ScrapeTarget target) {
            scraper = new Scraper(target, series);
            loop = ControlLoop.adaptive("telemetry-scrape", target.interval(), this::pass);
        }

        Duration pass() throws InterruptedException {
            try {
                OptionalLong time = schedule.take(
                        System.currentTimeMillis(), scraper.target.interval().toMillis());
                if (time.isPresent()) {
                    scraper.scrape(time.getAsLong(), node.get());
                }
                return schedule.delay(System.currentTimeMillis());
            } finally {
                tried.countDown();
            }
        }

        void cancel() {
            loop.cancel();
            tried.countDown();
        }
    }

    @Activate
    public ScrapeTargets(@Reference TimeSeries series, @Reference Members members, @Reference Stores stores) {
        this(series, stores, () -> members.self().name());
    }

    ScrapeTargets(TimeSeries series, Stores stores, Supplier<String> node) {
        this.series = series;
        this.node = node;
        saved = new SavedValue(stores, "scrape-targets", true);
    }

    @Activate
    synchronized void activate() {
        saved.read(ScrapeTargets::decode).orElse(List.of()).forEach(this::start);
    }

    private static List<ScrapeTarget> decode(byte[] bytes) {
        return new StrictParser<>(StoredTargets.getDescriptor(), StoredTargets.parser())
                .parse(bytes).getTargetsList().stream().map(ScrapeTarget::of).toList();
    }

    @Deactivate
    synchronized void deactivate() throws InterruptedException {
        running.values().forEach(Running::cancel);
        for (Running each : running.values()) {
            each.loop.join();
        }
        running.clear();
    }

    List<Scraper> all() {
        return running.values().stream().map(each -> each.scraper).toList();
    }

    /// Adds a target or replaces the one of its name, and waits for its first reading.
    Scraper add(ScrapeTarget target) throws InterruptedException {
        Running added = replace(target);
        added.tried.await();
        return added.scraper;
    }

    private synchronized Running replace(ScrapeTarget target) throws InterruptedException {
        List<ScrapeTarget> targets = allBut(target.name());
        if (targets.size() >= MAX_TARGETS) {
            throw new IllegalStateException(
                    "This node scrapes its limit of %d exporters. Remove one, or use another node."
                            .formatted(MAX_TARGETS));
        }
        for (ScrapeTarget other : targets) {
            if (other.job().equals(target.job()) && other.instance().equals(target.instance())) {
                throw new IllegalStateException(
                        "The exporter %s has the same job and instance. Choose another --job.".formatted(other.name()));
            }
        }
        targets.add(target);
        save(targets);
        stop(target.name());
        return start(target);
    }

    synchronized void remove(String name) throws InterruptedException {
        if (!running.containsKey(name)) {
            throw new IllegalArgumentException(
                    "This node scrapes no exporter \"%s\". See `metrics scrape list`.".formatted(name));
        }
        save(allBut(name));
        stop(name);
    }

    private List<ScrapeTarget> allBut(String name) {
        List<ScrapeTarget> targets =
                new ArrayList<>(all().stream().map(scraper -> scraper.target).toList());
        targets.removeIf(target -> target.name().equals(name));
        return targets;
    }

    private void save(List<ScrapeTarget> targets) {
        saved.write(StoredTargets.newBuilder()
                .addAllTargets(targets.stream().map(ScrapeTarget::stored).toList())
                .build()
                .toByteArray());
    }

    private Running start(ScrapeTarget target) {
        var started = new Running(target);
        running.put(target.name(), started);
        started.loop.start();
        return started;
    }

    private void stop(String name) throws InterruptedException {
        Running stopped = running.remove(name);
        if (stopped != null) {
            stopped.cancel();
            stopped.loop.join();
            // A successor's first sample has to be later than these markers.
            stopped.scraper.end(System.currentTimeMillis() - 1);
        }
    }

    @Override
    public String name() {
        return "exporters";
    }

    /// An exporter that is down is not a fault of this node. Rules on `up` report it.
    @Override
    public Finding look() {
        List<Scraper> all = all();
        long up = all.stream()
                .filter(scraper -> scraper.last().filter(Scraper.Outcome::up).isPresent())
                .count();
        return new Finding(
                all.isEmpty() ? "none" : "%d of %d up".formatted(up, all.size()),
                saved.problem().stream()
                        .map(problem -> new Problem(problem, "add the exporters again with `metrics scrape add`"))
                        .toList());
    }
}
