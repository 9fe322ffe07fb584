package network.mycelium.telemetry.provider.collect;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.NodeMetrics;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.telemetry.core.exposition.Schedule;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.series.AppendResult;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;

/// Stores a reading of the node and its host in each interval. Thread-safe.
@Component(
        immediate = true,
        configurationPid = "network.mycelium.telemetry",
        service = {Collector.class, HealthCheck.class})
public final class Collector implements HealthCheck {
    /// One key of the settings, whose metatype belongs to the series store.
    @interface Config {
        int interval_seconds() default 10;
    }

    private final TimeSeries series;
    private final Members members;
    private final Sampler sampler;
    private final Schedule schedule = new Schedule();
    private final List<Consumer<Round>> listeners = new CopyOnWriteArrayList<>();
    private final ControlLoop loop = ControlLoop.adaptive("telemetry-collect", Duration.ofSeconds(1), this::pass);
    private volatile Duration interval = Duration.ZERO;
    private volatile AppendResult last = new AppendResult(0, 0, "");

    @Activate
    public Collector(
            BundleContext context,
            @Reference TimeSeries series,
            @Reference Members members,
            @Reference NodeMetrics metrics)
            throws IOException {
        this.series = series;
        this.members = members;
        Path home = Path.of(context.getProperty("mycelium.home")).toRealPath();
        sampler = new Sampler(metrics, Path.of("/proc"), Path.of("/sys"), home);
    }

    @Activate
    void activate(Config config) {
        modified(config);
        loop.start();
    }

    @Modified
    void modified(Config config) {
        interval = Duration.ofSeconds(Math.max(1, config.interval_seconds()));
        loop.wake();
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        loop.close();
        try {
            loop.join(Duration.ofSeconds(5));
        } finally {
            sampler.close();
        }
    }

    /// The time between two readings.
    public Duration interval() {
        return interval;
    }

    /// Passes each reading to a listener after it is stored. The listener may append samples.
    ///
    /// @return closing it removes the listener
    public AutoCloseable listen(Consumer<Round> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private Duration pass() throws InterruptedException {
        OptionalLong time = schedule.take(System.currentTimeMillis(), interval.toMillis());
        if (time.isPresent()) {
            Round round = sampler.read(time.getAsLong(), members.self().name());
            last = series.append(round.samples());
            listeners.forEach(listener -> listener.accept(round));
        }
        return schedule.delay(System.currentTimeMillis());
    }

    @Override
    public String name() {
        return "collection";
    }

    @Override
    public Finding look() {
        AppendResult result = last;
        String refused = result.refused() == 0 ? "" : ", %d refused: %s".formatted(result.refused(), result.reason());
        return new Finding(
                "%d samples every %d s%s".formatted(result.stored(), interval.toSeconds(), refused),
                sampler.problems().stream()
                        .map(problem -> new Problem(problem, "check that source; the other series are still collected"))
                        .toList());
    }
}
