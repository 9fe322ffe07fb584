package network.mycelium.federation.provider.bridge;

import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;

/// The counters of a bridge. The label `network` is the name of an agreement.
public final class BridgeMetrics {
    public final Metrics all = new Metrics();
    final Labelled<Counter> bytes =
            all.counter("mycelium_federation_bytes_total", "Bytes that crossed this bridge.", "network", "direction");
    final Labelled<Counter> streams = all.counter(
            "mycelium_federation_streams_total", "Streams that this bridge admitted.", "network", "direction");
    final Labelled<Counter> refusals = all.counter(
            "mycelium_federation_refusals_total", "Connections, proofs and streams that this bridge refused.", "kind");
}
