package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Penalties;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.support.rate.Backoff;

/// Keeps a broker informed of this node's waiting requests. If the broker does not acknowledge one of them, all of them
/// move to the next broker.
final class DemandSender {
    /// How often the broker is asked about waiting requests, in milliseconds.
    static final long POLL = 5_000;

    private static final int BATCH_BYTES = 256 << 10;

    /// How long a fallback broker is used. Two brokers do not share one line, so the requests then return to the first.
    private static final long FALLBACK = 60_000;

    /// The providers that failed this node recently.
    final Penalties avoided;

    private final NodeContext node;
    private final BrokerDelays delays;
    private final Timers.Timer flush;
    private final Timers.Timer check;
    private final Map<String, OpenRequest> waiting = new LinkedHashMap<>();
    private final Set<OpenRequest> unsent = new LinkedHashSet<>();
    private final Map<OpenRequest, Retry> unacknowledged = new LinkedHashMap<>();
    private final Map<String, Integer> withdrawn = new LinkedHashMap<>();
    private PeerId first;
    private PeerId broker;
    private long switchedAt;
    private long polledAt;

    private record Retry(int sends, long at) {}

    DemandSender(NodeContext node) {
        this.node = node;
        this.delays = new BrokerDelays(node);
        this.flush = node.timers.timer(() -> send(false));
        this.check = node.timers.timer(this::check);
        this.avoided = new Penalties(node.timers, new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(1)), () -> {
            if (!waiting.isEmpty()) {
                flush.soon();
            }
        });
    }

    Optional<PeerId> broker() {
        return Optional.ofNullable(broker);
    }

    void add(OpenRequest request) {
        if (waiting.isEmpty()) {
            polledAt = node.now();
            endFallback();
        }
        request.attempt++;
        request.place = 0;
        request.reason = unanswered();
        waiting.put(request.id, request);
        unacknowledged.remove(request);
        unsent.add(request);
        flush.soon();
        check.noLaterThan(node.now() + NodeContext.RETRY);
    }

    /// Tells the broker that the request does not wait.
    void withdraw(String id, int attempt) {
        OpenRequest request = waiting.remove(id);
        unsent.remove(request);
        unacknowledged.remove(request);
        withdrawn.put(id, attempt);
        if (withdrawn.size() >= WireValues.MAX_LIST) {
            send(false);
        }
        flush.soon();
    }

    void membersChanged() {
        PeerId head = node.brokers().stream().findFirst().orElse(null);
        if (!Objects.equals(head, first) || (broker != null && !node.brokers().contains(broker))) {
            first = head;
            use(head);
        }
    }

    /// A broker does not know this member if it has lost its state, or had lost the member.
    void onSolicit(PeerId from, Wire.Solicit solicit) {
        if (!solicit.getKnown() && from.equals(broker) && !waiting.isEmpty()) {
            unsent.addAll(waiting.values());
            flush.soon();
        }
    }

    /// The waiting request that a broker's report acknowledges.
    Optional<OpenRequest> acknowledge(PeerId from, Wire.Place place) {
        delays.responded(from);
        OpenRequest request = waiting.get(place.getId());
        if (request == null || request.attempt != place.getAttempt() || !from.equals(broker)) {
            return Optional.empty();
        }
        unacknowledged.remove(request);
        return Optional.of(request);
    }

    void stop() {
        if (!waiting.isEmpty()) {
            leave();
        }
    }

    private void endFallback() {
        if (!Objects.equals(broker, first) && node.now() - switchedAt >= FALLBACK) {
            use(first);
        }
    }

    private void leave() {
        if (broker != null) {
            node.send(
                    broker,
                    NodeContext.message().setDemand(Wire.Demand.newBuilder().setPoll(true)));
        }
    }

    private void use(PeerId next) {
        if (!waiting.isEmpty() && !Objects.equals(next, broker)) {
            leave();
        }
        broker = next;
        switchedAt = node.now();
        unacknowledged.clear();
        withdrawn.clear();
        for (OpenRequest request : waiting.values()) {
            request.place = 0;
            request.reason = unanswered();
            unsent.add(request);
            flush.soon();
        }
    }

    private String unanswered() {
        return broker == null ? "No broker is reachable." : "The broker has not yet responded.";
    }

    private void check() {
        if (waiting.isEmpty()) {
            return;
        }
        check.after(NodeContext.RETRY);
        endFallback();
        boolean ignored = false;
        for (Map.Entry<OpenRequest, Retry> entry : unacknowledged.entrySet()) {
            if (entry.getValue().at() <= node.now()) {
                ignored |= entry.getValue().sends() >= delays.maxSends();
                unsent.add(entry.getKey());
            } else {
                check.noLaterThan(entry.getValue().at());
            }
        }
        if (ignored) {
            delays.ignoredBy(broker);
            List<PeerId> brokers = node.brokers();
            use(brokers.get((brokers.indexOf(broker) + 1) % brokers.size()));
        }
        boolean poll = node.now() - polledAt >= POLL;
        if (poll || !unsent.isEmpty()) {
            send(poll);
        }
    }

    private void send(boolean poll) {
        flush.cancel();
        if (broker == null) {
            withdrawn.clear();
            return;
        }
        Wire.Demand.Builder demand = demand();
        withdrawn.forEach((id, attempt) ->
                demand.addWithdrawn(Wire.Withdrawal.newBuilder().setId(id).setAttempt(attempt)));
        withdrawn.clear();
        if (poll) {
            polledAt = node.now();
            demand.setPoll(true).addAllWaiting(waiting.keySet());
            waiting.values().stream()
                    .filter(request -> !unsent.contains(request))
                    .forEach(request ->
                            unacknowledged.putIfAbsent(request, new Retry(1, node.now() + NodeContext.RETRY)));
        }
        sendAsks(demand);
    }

    private void sendAsks(Wire.Demand.Builder firstBatch) {
        Wire.Demand.Builder batch = firstBatch;
        int bytes = 0;
        for (OpenRequest request : unsent) {
            if (bytes > BATCH_BYTES) {
                node.send(broker, NodeContext.message().setDemand(batch));
                batch = demand();
                bytes = 0;
            }
            batch.addAsks(request.ask(node.timers.instant()));
            bytes += request.bytes;
            Retry last = unacknowledged.get(request);
            if (last == null || last.at() <= node.now()) {
                unacknowledged.put(
                        request, new Retry(last == null ? 1 : last.sends() + 1, node.now() + NodeContext.RETRY));
            }
        }
        unsent.clear();
        node.send(broker, NodeContext.message().setDemand(batch));
    }

    private Wire.Demand.Builder demand() {
        return Wire.Demand.newBuilder().addAllAvoided(WireValues.write(avoided.active()));
    }
}
