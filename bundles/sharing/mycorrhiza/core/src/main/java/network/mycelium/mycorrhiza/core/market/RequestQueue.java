package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;

/// The requests that a broker has received, with a limit for each member.
final class RequestQueue {
    /// The requests of a member that stops polling are dropped after this time, in milliseconds.
    private static final long LIFETIME = 4 * DemandSender.POLL;

    /// A new broker believes claims of earlier waiting, because the requests come from its predecessor.
    private static final long HANDOVER = 30_000;

    private static final long MAX_WAITED_AT_HANDOVER = Duration.ofDays(7).toMillis();
    private static final long MAX_WAITED = Duration.ofMinutes(1).toMillis();

    private final NodeContext node;
    private final Runnable changed;
    private final long createdAt;
    private final Map<PeerId, MemberQueue> queues = new LinkedHashMap<>();

    /// The requests of one member.
    final class MemberQueue {
        final PeerId member;
        final Map<String, QueuedRequest> requests = new LinkedHashMap<>();

        private Set<PeerId> avoided = Set.of();
        private final String prefix;
        private final Timers.Timer expiry = node.timers.timer(this::close);
        private int bytes;

        private MemberQueue(PeerId member) {
            this.member = member;
            this.prefix = member + "/";
        }

        /// A request whose grant broke arrives again after newer ones.
        List<QueuedRequest> oldestFirst() {
            return requests.values().stream()
                    .sorted(Comparator.comparing(request -> request.created))
                    .toList();
        }

        private void add(Wire.Ask ask) {
            QueuedRequest known = requests.get(ask.getId());
            if (known != null && known.attempt == ask.getAttempt()) {
                known.reported = null;
                return;
            }
            long maxWaited = node.now() - createdAt < HANDOVER ? MAX_WAITED_AT_HANDOVER : MAX_WAITED;
            var request = new QueuedRequest(node.timers, member, prefix, ask, maxWaited, changed);
            remove(request.id);
            // Lost withdrawals can fill the queue of an honest member. Its next poll frees them.
            if (requests.size() < WireValues.MAX_LIST && bytes + request.bytes <= Requester.MAX_BYTES) {
                requests.put(request.id, request);
                bytes += request.bytes;
                changed.run();
            }
        }

        private void remove(String id) {
            QueuedRequest request = requests.remove(id);
            if (request != null) {
                bytes -= request.bytes;
                request.refusals.clear();
                if (request.isInLine()) {
                    changed.run();
                }
            }
        }

        private void close() {
            List.copyOf(requests.keySet()).forEach(this::remove);
            expiry.cancel();
            queues.remove(member);
        }
    }

    RequestQueue(NodeContext node, Runnable changed) {
        this.node = node;
        this.changed = changed;
        this.createdAt = node.now();
    }

    void update(PeerId member, Wire.Demand demand) {
        Set<PeerId> avoided = WireValues.peers(demand.getAvoidedList());
        MemberQueue queue = queues.computeIfAbsent(member, MemberQueue::new);
        queue.expiry.after(LIFETIME);
        if (!avoided.equals(queue.avoided)) {
            queue.avoided = avoided;
            changed.run();
        }
        for (Wire.Withdrawal withdrawn : demand.getWithdrawnList()) {
            QueuedRequest known = queue.requests.get(withdrawn.getId());
            if (known != null && (withdrawn.getAttempt() == 0 || withdrawn.getAttempt() >= known.attempt)) {
                queue.remove(known.id);
            }
        }
        if (demand.getPoll()) {
            Set<String> waiting = new HashSet<>(demand.getWaitingList());
            List.copyOf(queue.requests.keySet()).stream()
                    .filter(id -> !waiting.contains(id))
                    .forEach(queue::remove);
            queue.requests.values().forEach(request -> request.reported = null);
        }
        demand.getAsksList().forEach(queue::add);
        if (queue.requests.isEmpty()) {
            queue.close();
        }
    }

    void membersChanged() {
        List.copyOf(queues.values()).stream()
                .filter(queue -> !node.isMember(queue.member))
                .forEach(MemberQueue::close);
    }

    boolean contains(QueuedRequest request) {
        MemberQueue queue = queues.get(request.requester);
        return queue != null && request.equals(queue.requests.get(request.id));
    }

    Set<PeerId> avoidedBy(PeerId member) {
        return queues.get(member).avoided;
    }

    Collection<MemberQueue> queues() {
        return queues.values();
    }

    /// The requests for a round. If there are too many, each member has an equal part for its oldest ones.
    Map<String, QueuedRequest> line(int limit) {
        int total = queues.values().stream()
                .mapToInt(queue -> queue.requests.size())
                .sum();
        int part = total <= limit ? limit : Math.max(1, limit / queues.size());
        Map<String, QueuedRequest> line = new LinkedHashMap<>();
        for (MemberQueue queue : queues.values()) {
            List<QueuedRequest> own = queue.oldestFirst().stream()
                    .filter(QueuedRequest::isInLine)
                    .limit(part)
                    .toList();
            rank(own);
            own.forEach(request -> line.put(request.key, request));
        }
        return line;
    }

    /// Makes a round serve one member's requests oldest first, although the broker limits claims of earlier waiting.
    /// The newer ones step back, so a false claim gains only the millisecond that separates two ranks.
    private static void rank(List<QueuedRequest> oldestFirst) {
        Instant latest = Instant.MIN;
        for (QueuedRequest request : oldestFirst) {
            latest = request.since.isAfter(latest) ? request.since : latest;
            request.rankedSince = latest;
        }
        for (QueuedRequest request : oldestFirst.reversed()) {
            request.rankedSince = request.rankedSince.isBefore(latest) ? request.rankedSince : latest;
            latest = request.rankedSince.minusMillis(1);
        }
    }

    Stream<QueuedRequest> requests() {
        return queues.values().stream().flatMap(queue -> queue.requests.values().stream());
    }

    void close() {
        List.copyOf(queues.values()).forEach(MemberQueue::close);
    }
}
