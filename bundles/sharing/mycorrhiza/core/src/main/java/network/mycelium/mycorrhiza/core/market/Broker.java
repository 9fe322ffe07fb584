package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.auction.Auction;
import network.mycelium.mycorrhiza.core.auction.Offer;
import network.mycelium.mycorrhiza.core.auction.RoundInput;
import network.mycelium.mycorrhiza.core.auction.RoundResult;
import network.mycelium.mycorrhiza.core.auction.WaitingRequest;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.Timers;
import network.mycelium.mycorrhiza.core.market.wire.Wire;

/// The broker role, for as long as this node has it. All its state comes from the members' messages, so a successor
/// needs nothing from it.
final class Broker {
    /// The least time between two rounds, in milliseconds.
    static final long ROUND_INTERVAL = 50;

    /// How long a new broker waits for the offers and receipts of all members before its first round.
    private static final long COLLECTION = 300;

    private static final long PUSH_INTERVAL = 500;
    private static final int MAX_ROUNDS = 16;
    private static final int MAX_ROUND_REQUESTS = 10_000;

    /// The limit for the offers and requests in the stored rounds. The latest round is stored in any case.
    private static final int MAX_ROUND_INPUTS = 20_000;

    private final NodeContext node;
    private final long epoch;
    private final long startedAt;
    private final OfferBook book;
    private final RequestQueue queue;
    private final UsageLedger ledger;
    private final Assignments assignments;
    private final Timers.Timer round;
    private final Timers.Timer answer;
    private final Timers.Timer push;
    private final Deque<PublishedRound> rounds = new ArrayDeque<>();
    private Map<String, Integer> places = Map.of();
    private Set<String> keepingTurn = Set.of();
    private boolean roundDue;
    private long roundNumber;
    private long earliestRound;
    private long earliestPush;

    Broker(NodeContext node) {
        this.node = node;
        this.epoch = node.ports.random().nextLong() | 1;
        this.startedAt = node.now();
        this.round = node.timers.timer(this::round);
        this.answer = node.timers.timer(() -> report(false));
        this.push = node.timers.timer(() -> report(true));
        this.book = new OfferBook(node, epoch, this::changed);
        this.queue = new RequestQueue(node, this::changed);
        this.ledger = new UsageLedger(node);
        this.assignments = new Assignments(node, queue::contains, this::changed);
        book.membersChanged();
    }

    void membersChanged() {
        book.membersChanged();
        queue.membersChanged();
        assignments.membersChanged();
    }

    private boolean hasRequests() {
        return !queue.queues().isEmpty();
    }

    void close() {
        queue.close();
        book.close();
        assignments.close();
        List.of(round, answer, push).forEach(Timers.Timer::cancel);
    }

    void onAnnounce(PeerId member, Wire.Announce announce) {
        boolean wasAvailable = book.isAvailable(member);
        if (!book.update(member, announce)) {
            return;
        }
        if (!wasAvailable && book.isAvailable(member)) {
            // A request that met the start of a pause would otherwise lose its turn to the ones behind it.
            queue.requests().forEach(request -> request.refusals.forgiveFirst(member));
        }
        announce.getDecisionsList().forEach(decision -> assignments.onDecision(member, decision));
        if (announce.getReceiptsList().stream().allMatch(receipt -> ledger.merge(member, receipt))) {
            node.send(
                    member,
                    NodeContext.message()
                            .setAnnounceAck(Wire.AnnounceAck.newBuilder()
                                    .setEpoch(epoch)
                                    .setSequence(announce.getSequence())));
        }
    }

    void onDemand(PeerId member, Wire.Demand demand) {
        queue.update(member, demand);
        if (!roundDue && (demand.getPoll() || demand.getAsksCount() > 0)) {
            answer.soon();
        }
    }

    List<PublishedRound> rounds() {
        return List.copyOf(rounds);
    }

    BrokerView view() {
        Instant now = node.timers.instant();
        List<BrokerView.Entry> line = queue.requests()
                .filter(QueuedRequest::isInLine)
                .map(one -> new BrokerView.Entry(
                        one.id,
                        one.requester,
                        one.request.amounts(),
                        one.request.duration(),
                        one.request.urgency(),
                        Duration.between(one.since, now),
                        places.getOrDefault(one.key, 0)))
                .sorted(Comparator.comparingInt(entry -> entry.place() == 0 ? Integer.MAX_VALUE : entry.place()))
                .toList();
        return new BrokerView(
                book.offers().stream().map(offer -> offer.view(now)).toList(), line, ledger.view());
    }

    private void changed() {
        if (hasRequests()) {
            roundDue = true;
            boolean collecting = node.now() < startedAt + COLLECTION && !book.heardAll();
            round.noLaterThan(Math.max(earliestRound, collecting ? startedAt + COLLECTION : 0));
        }
    }

    private void round() {
        roundDue = false;
        long start = node.now();
        Map<String, QueuedRequest> line = queue.line(MAX_ROUND_REQUESTS);
        if (line.isEmpty()) {
            // No round takes place, so the next request need not wait for the interval.
            report(false);
            return;
        }
        match(line);
        boolean pushes = node.now() >= earliestPush;
        report(pushes);
        if (!pushes) {
            push.noLaterThan(earliestPush);
        }
        // A long round is followed by an equally long gap, in which the node handles messages.
        node.timers.readClock();
        earliestRound = node.now() + Math.clamp(node.now() - start, ROUND_INTERVAL, NodeContext.RETRY);
        round.notBefore(earliestRound);
    }

    private void match(Map<String, QueuedRequest> line) {
        List<KnownOffer> offers = book.offers();
        Map<PeerId, PeerId> groups = new HashMap<>();
        node.members().values().stream()
                .filter(member -> !member.group().equals(member.peer()))
                .forEach(member -> groups.put(member.peer(), member.group()));
        var input = new RoundInput(
                node.timers.instant(),
                forRound(offers),
                line.values().stream().map(waitingOn(offers)).toList(),
                ledger.usage(),
                groups,
                keepingTurn);
        RoundResult result = Auction.run(input);
        keepingTurn = result.keepingTurn();
        places = new HashMap<>();
        result.waiting().forEach(key -> places.put(key, places.size() + 1));
        assignments.send(result.matches(), line);
        result.nextRound().ifPresent(at -> round.noLaterThan(node.timers.time(at)));
        publish(PublishedRound.of(++roundNumber, input, offers, result));
    }

    /// A round without matches is replaced by the next one, so that it displaces no round with matches.
    private void publish(PublishedRound latest) {
        if (!rounds.isEmpty() && rounds.getLast().matches().isEmpty()) {
            rounds.removeLast();
        }
        while (!rounds.isEmpty()
                && (rounds.size() >= MAX_ROUNDS
                        || rounds.stream().mapToInt(PublishedRound::size).sum() + latest.size() > MAX_ROUND_INPUTS)) {
            rounds.removeFirst();
        }
        rounds.addLast(latest);
    }

    private void report(boolean changes) {
        if (changes) {
            earliestPush = node.now() + PUSH_INTERVAL;
            push.cancel();
        }
        if (hasRequests()) {
            List<KnownOffer> offers = book.offers();
            var reporter = new StandingReporter(node, book, forRound(offers), waitingOn(offers), places);
            queue.queues().forEach(member -> reporter.report(member, changes));
        }
    }

    private List<Offer> forRound(List<KnownOffer> offers) {
        Map<PeerId, List<Booking>> unanswered = assignments.unanswered();
        return offers.stream()
                .map(offer -> {
                    PeerId provider = offer.signed().provider();
                    return offer.forRound(
                            node.timers.instant(),
                            unanswered.getOrDefault(provider, List.of()),
                            assignments.lastMatched(provider));
                })
                .toList();
    }

    /// Adds to each request the providers that a round skips for it.
    private Function<QueuedRequest, WaitingRequest> waitingOn(List<KnownOffer> offers) {
        record Kind(PeerId requester, String job) {}
        Map<Kind, Set<PeerId>> skipped = new HashMap<>();
        return request -> {
            Set<PeerId> providers = skipped.computeIfAbsent(
                    new Kind(request.requester, request.jobKind),
                    kind -> skipped(offers, kind.requester(), kind.job()));
            List<PeerId> refusals = request.refusals.active();
            List<PeerId> guests = node.unwantedGuests(request.request);
            if (!refusals.isEmpty() || !guests.isEmpty()) {
                providers = new HashSet<>(providers);
                providers.addAll(refusals);
                providers.addAll(guests);
            }
            return new WaitingRequest(request.key, request.requester, request.request, request.rankedSince, providers);
        };
    }

    private Set<PeerId> skipped(List<KnownOffer> offers, PeerId requester, String jobKind) {
        Set<PeerId> avoided = queue.avoidedBy(requester);
        return offers.stream()
                .filter(offer -> !offer.runs(jobKind)
                        || offer.blocked().contains(requester)
                        || avoided.contains(offer.signed().provider())
                        || assignments.silent.contains(offer.signed().provider()))
                .map(offer -> offer.signed().provider())
                .collect(Collectors.toUnmodifiableSet());
    }
}
