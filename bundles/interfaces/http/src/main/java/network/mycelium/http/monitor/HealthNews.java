package network.mycelium.http.monitor;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import network.mycelium.node.event.NodeEvent;
import network.mycelium.node.event.NodeEventListener;
import network.mycelium.support.loop.ControlLoop;

/// Tells when the node's health changes, as events of kind `health`, while somebody reads events.
final class HealthNews implements AutoCloseable {
    private final Health health;
    private final NodeEventListener listener;
    private final BooleanSupplier wanted;
    private final ControlLoop loop;
    private Health.Finding last;

    /// @param wanted whether somebody reads
    /// @param period between two looks
    HealthNews(Health health, NodeEventListener listener, BooleanSupplier wanted, Duration period) {
        this.health = health;
        this.listener = listener;
        this.wanted = wanted;
        this.loop = ControlLoop.every("http health", period, this::look).start();
    }

    /// The first finding is told, too, if the node is unhealthy.
    void look() {
        if (!wanted.getAsBoolean()) {
            return;
        }
        Health.Finding now = health.look();
        if (last == null ? !now.well() : !now.equals(last)) {
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("well", now.well());
            data.put("problems", now.problems());
            listener.happened(NodeEvent.now("health", data));
        }
        last = now;
    }

    @Override
    public void close() {
        loop.cancel();
    }
}
