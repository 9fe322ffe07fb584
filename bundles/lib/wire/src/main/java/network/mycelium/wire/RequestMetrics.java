package network.mycelium.wire;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metrics;

/// Counts the requests of one protocol by outcome. Thread-safe.
final class RequestMetrics {
    enum Outcome {
        OK,
        INVALID,
        BUSY,
        FAILED
    }

    private final Metrics metrics = new Metrics();
    private final List<Counter> sent;
    private final List<Counter> served;

    RequestMetrics(String protocol) {
        sent = counters("mycelium_libp2p_requests_sent_total", "Requests sent to peers.", protocol);
        served = counters("mycelium_libp2p_requests_served_total", "Requests received from peers.", protocol);
    }

    private List<Counter> counters(String name, String help, String protocol) {
        Labelled<Counter> counters = metrics.counter(name, help, "protocol", "outcome");
        return Stream.of(Outcome.values())
                .map(outcome -> counters.with(protocol, outcome.name().toLowerCase(Locale.ROOT)))
                .toList();
    }

    void sent(Outcome outcome) {
        sent.get(outcome.ordinal()).add();
    }

    void served(Outcome outcome) {
        served.get(outcome.ordinal()).add();
    }

    List<Metric> read() {
        return metrics.read();
    }
}
