package network.mycelium.libp2p.provider.connections;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.MetricSource;

/// The protocols that this node offers. Thread-safe.
public final class ProtocolTable {
    /// An offer, with the streams that it serves now.
    public static final class Offer {
        private final ProtocolHandler handler;
        private final Set<SwarmStream> serving = ConcurrentHashMap.newKeySet();
        private volatile boolean withdrawn;

        private Offer(ProtocolHandler handler) {
            this.handler = handler;
        }

        void serve(SwarmStream stream) throws java.io.IOException {
            stream.servedBy(this);
            serving.add(stream);
            try {
                if (withdrawn) {
                    stream.reset();
                    return;
                }
                handler.handle(stream);
            } finally {
                serving.remove(stream);
                synchronized (this) {
                    notifyAll();
                }
            }
        }

        boolean isWithdrawn() {
            return withdrawn;
        }

        /// Closes the streams that are idle, waits for the others to end or to become so, then resets those left.
        private void drain(long nanos) {
            withdrawn = true;
            serving.stream().filter(SwarmStream::isIdle).forEach(SwarmStream::close);
            long until = System.nanoTime() + nanos;
            try {
                synchronized (this) {
                    for (long left; !serving.isEmpty() && (left = until - System.nanoTime()) > 0; ) {
                        TimeUnit.NANOSECONDS.timedWait(this, left);
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            List.copyOf(serving).forEach(SwarmStream::reset);
        }
    }

    private final ConcurrentHashMap<String, Offer> offers = new ConcurrentHashMap<>();
    /// Nanoseconds that may still be spent waiting for the streams of protocols that are taken back.
    private final AtomicLong drainBudget = new AtomicLong(Long.MAX_VALUE);

    /// @return null if somebody offers it already
    public Offer add(String protocol, ProtocolHandler handler) {
        var offer = new Offer(handler);
        return offers.putIfAbsent(protocol, offer) == null ? offer : null;
    }

    public void remove(String protocol, Offer offer) {
        offers.remove(protocol, offer);
    }

    /// Gives the streams of an offer that was removed so long to end, or what is left by [#limitDrains].
    public void drain(Offer offer, Duration longest) {
        long began = System.nanoTime();
        offer.drain(Math.min(longest.toNanos(), drainBudget.get()));
        drainBudget.addAndGet(began - System.nanoTime());
    }

    /// From now on the streams of all offers together are waited for so long at most.
    public void limitDrains(Duration total) {
        drainBudget.set(total.toNanos());
    }

    public Offer get(String protocol) {
        return offers.get(protocol);
    }

    /// The metrics of all handlers that are a [MetricSource]. Metrics with the same name are merged, because the
    /// node publishes each name from one source only.
    public List<Metric> metrics() {
        Map<String, Metric> merged = new TreeMap<>();
        offers.values().stream()
                .map(offer -> offer.handler)
                .distinct()
                .flatMap(handler -> handler instanceof MetricSource source ? source.read().stream() : Stream.empty())
                .forEach(metric -> merged.merge(metric.name(), metric, ProtocolTable::merge));
        return List.copyOf(merged.values());
    }

    private static Metric merge(Metric first, Metric second) {
        List<Sample> samples = new ArrayList<>(first.samples());
        samples.addAll(second.samples());
        return new Metric(first.name(), first.type(), first.help(), samples);
    }

    public Set<String> names() {
        return new TreeSet<>(offers.keySet());
    }
}
