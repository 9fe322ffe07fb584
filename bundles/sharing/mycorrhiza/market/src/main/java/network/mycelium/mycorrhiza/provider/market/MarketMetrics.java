package network.mycelium.mycorrhiza.provider.market;

import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Histogram;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;

/// The market's counters.
final class MarketMetrics {
    final Metrics all = new Metrics();
    final Counter lostMessages =
            all.counter("mycelium_market_send_failures_total", "Messages or batches that could not be sent.");
    final Labelled<Counter> requests =
            all.counter("mycelium_market_requests_total", "Requests of this node that entered a state.", "state");
    final Labelled<Counter> grants = all.counter(
            "mycelium_market_grants_total", "Grants that entered a state, by this node's side.", "side", "state");
    final Labelled<Counter> misconduct = all.counter(
            "mycelium_market_member_faults_total", "Faults of other members that this node observed.", "kind");
    final Histogram waiting = all.histogram(
            "mycelium_market_wait_seconds",
            "Time from the creation of a request to each of its grants.",
            0.005,
            0.01,
            0.02,
            0.05,
            0.1,
            0.25,
            1,
            5,
            30,
            300,
            3600);
}
