package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.auction.Match;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Penalties;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.support.deadline.DelayTracker;
import network.mycelium.support.rate.Backoff;

/// The matches that a broker has sent to providers. A request returns to the line if its provider refuses it, or if
/// its requester does not withdraw it in time.
final class Assignments {
    private static final long MIN_TIMEOUT = 2_000;
    private static final long MAX_TIMEOUT = 20_000;

    /// The providers that recently ignored an assignment.
    final Penalties silent;

    private final NodeContext node;
    private final Predicate<QueuedRequest> stillQueued;
    private final Runnable changed;
    private final Map<String, Assignment> pending = new LinkedHashMap<>();
    private final Map<PeerId, Long> lastMatched = new HashMap<>();
    /// How long each provider takes to decide. A timeout counts as such a delay, and so doubles the next one.
    private final Map<PeerId, DelayTracker> delays = new HashMap<>();

    private final class Assignment {
        private final String grant;
        private final QueuedRequest request;
        private final Match match;
        private final Timers.Timer timer = node.timers.timer(this::expire);
        private final long sentAt = node.now();
        private boolean answered;

        Assignment(String grant, QueuedRequest request, Match match) {
            this.grant = grant;
            this.request = request;
            this.match = match;
        }

        void measure() {
            delaysOf(match.provider()).record(Math.min(node.now() - sentAt, MAX_TIMEOUT), node.now());
        }

        void expire() {
            if (stillQueued.test(request)) {
                measure();
            }
            if (!answered && !node.timers.suspendedSince(sentAt)) {
                silent.add(match.provider());
            }
            requeue("it did not complete the reservation");
        }

        void requeue(String reason) {
            pending.remove(grant);
            timer.cancel();
            request.assignee = null;
            request.lastRefusal = "%s refused it: %s.".formatted(node.name(match.provider()), reason);
            if (stillQueued.test(request)) {
                request.refusals.add(match.provider());
            }
            if (!answered) {
                changed.run();
            }
        }
    }

    Assignments(NodeContext node, Predicate<QueuedRequest> stillQueued, Runnable changed) {
        this.node = node;
        this.stillQueued = stillQueued;
        this.changed = changed;
        this.silent = new Penalties(node.timers, new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(1)), changed);
    }

    void send(List<Match> matches, Map<String, QueuedRequest> byKey) {
        Map<PeerId, Wire.Assign.Builder> messages = new LinkedHashMap<>();
        for (Match match : matches) {
            Wire.Assign.Builder message = messages.computeIfAbsent(match.provider(), _ -> Wire.Assign.newBuilder());
            if (message.getAssignmentsCount() < WireValues.MAX_LIST) {
                message.addAssignments(assign(byKey.get(match.requestId()), match));
            }
        }
        messages.forEach(
                (provider, message) -> node.send(provider, NodeContext.message().setAssign(message)));
    }

    private Wire.Assignment assign(QueuedRequest request, Match match) {
        String grant = "g-" + HexFormat.of().toHexDigits(node.ports.random().nextLong());
        var assignment = new Assignment(grant, request, match);
        pending.put(grant, assignment);
        assignment.timer.after(Math.clamp(2 * delaysOf(match.provider()).bound(node.now()), MIN_TIMEOUT, MAX_TIMEOUT));
        lastMatched.put(match.provider(), node.now());
        boolean retry = request.matchedBefore || request.attempt > 1;
        request.assignee = match.provider();
        request.matchedBefore = true;
        return Wire.Assignment.newBuilder()
                .setGrant(grant)
                .setRequester(WireValues.write(request.requester))
                .setRequest(request.id)
                .setAmounts(WireValues.write(request.request.amounts()))
                .setDuration(request.request.duration().toMillis())
                .setJobKind(request.jobKind)
                .setRetry(retry)
                .build();
    }

    void onDecision(PeerId provider, Wire.Decision decision) {
        Assignment assignment = pending.get(decision.getGrant());
        if (assignment == null || !assignment.match.provider().equals(provider)) {
            return;
        }
        assignment.measure();
        if (decision.getRefusal().isEmpty()) {
            assignment.answered = true;
        } else {
            assignment.requeue(WireValues.reason(decision.getRefusal()));
        }
    }

    private DelayTracker delaysOf(PeerId provider) {
        return delays.computeIfAbsent(provider, _ -> new DelayTracker(Duration.ofMinutes(1)));
    }

    void membersChanged() {
        delays.keySet().removeIf(provider -> !node.isMember(provider));
        lastMatched.keySet().removeIf(provider -> !node.isMember(provider));
        List.copyOf(pending.values()).stream()
                .filter(assignment -> !node.isMember(assignment.match.provider()))
                .forEach(assignment -> assignment.requeue("it became unreachable"));
    }

    /// The capacity that each provider's offer does not yet show as taken.
    Map<PeerId, List<Booking>> unanswered() {
        Map<PeerId, List<Booking>> bookings = new HashMap<>();
        for (Assignment assignment : pending.values()) {
            if (!assignment.answered) {
                Match match = assignment.match;
                bookings.computeIfAbsent(match.provider(), _ -> new ArrayList<>())
                        .add(new Booking(match.requester(), assignment.request.request.amounts(), match.window()));
            }
        }
        return bookings;
    }

    Instant lastMatched(PeerId provider) {
        Long time = lastMatched.get(provider);
        return time == null ? Instant.EPOCH : node.timers.instant(time);
    }

    void close() {
        pending.values().forEach(assignment -> assignment.timer.cancel());
        silent.clear();
    }
}
