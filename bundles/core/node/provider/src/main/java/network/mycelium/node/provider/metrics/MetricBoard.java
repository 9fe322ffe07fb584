package network.mycelium.node.provider.metrics;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.NodeMetrics;
import network.mycelium.node.provider.ask.ServiceFanOut;
import network.mycelium.node.provider.ask.Texts;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The metrics of all bundles, and those of the process.
@Component
public final class MetricBoard implements NodeMetrics {
    /// A source may wait for a lock that is held during a slow sync.
    private static final Duration LIMIT = Duration.ofSeconds(3);
    /// In characters, of one source.
    private static final int MAX_SIZE = 4 << 20;

    private final ServiceFanOut<MetricSource, List<Metric>> fanOut;
    private final ProcessMetrics process = new ProcessMetrics();

    // In ascending order: the one of the lowest service id is the last.
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile Collection<MetricSource> sources = List.of();

    @Activate
    public MetricBoard(BundleContext context) {
        this.fanOut = new ServiceFanOut<>(context, MetricSource.class, LIMIT, MetricBoard::read);
    }

    private static List<Metric> read(MetricSource source) throws IOException {
        List<Metric> metrics = new ArrayList<>();
        int samples = 0;
        var room = new Texts.Room(MAX_SIZE);
        for (Metric metric : source.read()) {
            samples += 1 + metric.samples().size();
            if (samples > MetricSource.MAX_SAMPLES) {
                throw new IOException("it has more than %d samples".formatted(MetricSource.MAX_SAMPLES));
            }
            PrometheusText.write(room, metric);
            metrics.add(metric);
        }
        return metrics;
    }

    @Override
    public void write(Appendable out) throws IOException {
        Set<String> written = new HashSet<>();
        for (Metric metric : all()) {
            if (written.add(metric.name())) {
                PrometheusText.write(out, metric);
            }
        }
    }

    /// Those of the process first, so that nobody takes their names.
    private List<Metric> all() {
        List<Metric> all = new ArrayList<>(process.read());
        List<Sample> failed = new ArrayList<>();
        try {
            for (var answer : fanOut.ask(List.copyOf(sources).reversed())) {
                answer.value()
                        .ifPresentOrElse(
                                all::addAll,
                                () -> failed.add(new Sample(
                                        "",
                                        new TreeMap<>(Map.of("bundle", answer.bundle(), "problem", answer.problem())),
                                        1)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!failed.isEmpty()) {
            all.addFirst(new Metric(
                    "mycelium_metrics_missing",
                    Type.GAUGE,
                    "Bundles whose metrics could not be read.",
                    failed.stream().distinct().toList()));
        }
        return all;
    }
}
