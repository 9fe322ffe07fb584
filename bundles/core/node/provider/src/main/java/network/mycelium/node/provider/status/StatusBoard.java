package network.mycelium.node.provider.status;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.node.provider.ask.ServiceFanOut;
import network.mycelium.node.provider.ask.Texts;
import network.mycelium.node.status.NodeStatus;
import network.mycelium.node.status.StatusLine;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Puts together what all bundles tell of themselves.
@Component
public final class StatusBoard implements NodeStatus {
    /// A line may wait for a lock that is held during a slow sync.
    private static final Duration LIMIT = Duration.ofSeconds(3);
    private static final Duration FRESH = Duration.ofSeconds(2);

    /// What a line said, with its name.
    private record Said<T>(String name, T value) {}

    private final ServiceFanOut<StatusLine, Said<Object>> shown;
    private final ServiceFanOut<StatusLine, Said<String>> told;

    // In ascending order: the one of the lowest service id is the last.
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile Collection<StatusLine> lines = List.of();

    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile Map<String, String> report = Map.of();
    private volatile long asked = System.nanoTime() - FRESH.toNanos();

    @Activate
    public StatusBoard(BundleContext context) {
        this.shown = new ServiceFanOut<>(
                context, StatusLine.class, LIMIT, line -> new Said<>(name(line), Texts.bounded(line.value())));
        this.told = new ServiceFanOut<>(
                context,
                StatusLine.class,
                LIMIT,
                line -> new Said<>(name(line), Texts.cut(line.report().strip(), StatusLine.MAX_REPORT)));
    }

    private static String name(StatusLine line) {
        return Texts.cut(line.name(), StatusLine.MAX_NAME);
    }

    @Override
    public Map<String, Object> lines() {
        Map<String, Object> all = new TreeMap<>();
        try {
            for (var answer : shown.ask(List.copyOf(lines))) {
                answer.value()
                        .ifPresentOrElse(
                                said -> all.put(said.name(), said.value()),
                                () -> all.put(answer.bundle(), "its status is not known: " + answer.problem()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return all;
    }

    /// Returns the last report, and requests a new one if it is old.
    @Override
    public Map<String, String> report() {
        if (System.nanoTime() - asked >= FRESH.toNanos() && asking.compareAndSet(false, true)) {
            Thread.ofVirtual().name("status report").start(this::renew);
        }
        return report;
    }

    private void renew() {
        try {
            Map<String, String> all = new TreeMap<>();
            for (var answer : told.ask(List.copyOf(lines).reversed())) {
                answer.value()
                        .filter(said -> !said.value().isEmpty() && all.size() < MAX_LINES)
                        .ifPresent(said -> all.putIfAbsent(said.name(), said.value()));
            }
            report = Map.copyOf(all);
        } catch (InterruptedException e) {
            throw new IllegalStateException("Nobody interrupts this", e);
        } finally {
            asked = System.nanoTime();
            asking.set(false);
        }
    }
}
