package network.mycelium.mycorrhiza.core.auction;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.calendar.Calendar;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.market.Amounts;

/// The first stage of a round. In the order of the line, each request takes the cheapest offer that has capacity, or
/// else books the earliest window. The requests that get an offer here are admitted: later stages only move them.
final class Admission {
    /// Each search for a window reads every offer, so a round and a group have few.
    private static final int OFFERS_SEARCHED = 100_000;

    private static final int MAX_SEARCHES = 256;
    private static final int SEARCHES_PER_GROUP = 8;
    private static final int BOOKINGS_PER_GROUP = 2;

    /// The offer of each admitted request.
    final int[] assignment;

    /// All requests, in the order of their turns.
    final int[] order;

    final List<Match> bookings = new ArrayList<>();
    final Set<String> keepingTurn = new HashSet<>();

    /// The offers' calendars with this round's bookings and without its matches.
    final List<Calendar> calendars;

    private final Problem problem;
    private final Instant now;
    private final List<Calendar> withMatches;
    private final List<List<Integer>> matched;
    private final Capacity capacity;
    private final OfferIndex index;
    private final Map<PeerId, Integer> searchesByGroup = new HashMap<>();
    private final Map<PeerId, Integer> bookingsByGroup = new HashMap<>();
    private final Set<PeerId> groupsKeepingTurn = new HashSet<>();
    private int searchesLeft;
    private int turns;
    private boolean someoneWaitsAhead;

    Admission(Problem problem, Lanes lanes) {
        this.problem = problem;
        now = Instant.ofEpochMilli(problem.input.now().toEpochMilli());
        assignment = problem.emptyAssignment();
        order = new int[assignment.length];
        calendars = problem.offers.stream().map(offer -> offer.calendar(now)).toList();
        withMatches = problem.offers.stream().map(offer -> offer.calendar(now)).toList();
        matched = problem.offers.stream()
                .<List<Integer>>map(_ -> new ArrayList<>())
                .toList();
        capacity = new Capacity(problem, calendars);
        index = new OfferIndex(problem, lanes, capacity);
        searchesLeft = Math.clamp(OFFERS_SEARCHED / Math.max(1, calendars.size()), SEARCHES_PER_GROUP, MAX_SEARCHES);
        var lines = new Lines(problem);
        for (int request : lines.keepingTurn()) {
            serve(request);
        }
        lines.afterThoseKeepingTurn(problem.emptyAssignment()).serve(this::serve);
    }

    static Match match(Problem problem, int request, int offer, Instant start) {
        WaitingRequest waiting = problem.requests.get(request);
        return new Match(
                waiting.id(),
                waiting.requester(),
                problem.offers.get(offer).provider(),
                window(problem, request, start),
                problem.cost(request, offer));
    }

    private static Window window(Problem problem, int request, Instant start) {
        long from = start.toEpochMilli();
        return new Window(Instant.ofEpochMilli(from), Instant.ofEpochMilli(from + problem.millis[request]));
    }

    private boolean serve(int request) {
        order[turns++] = request;
        int offer = index.cheapest(request, OfferIndex.UNLIMITED);
        if (offer == Problem.NONE) {
            return book(request);
        }
        assignment[request] = offer;
        matched.get(offer).add(request);
        withMatches.get(offer).book(amounts(request), window(problem, request, now));
        capacity.take(request, offer);
        index.capacityChanged(offer);
        return true;
    }

    private boolean book(int request) {
        WaitingRequest waiting = problem.requests.get(request);
        PeerId group = problem.input.groups().getOrDefault(waiting.requester(), waiting.requester());
        if (searchesLeft == 0
                || bookingsByGroup.getOrDefault(group, 0) == BOOKINGS_PER_GROUP
                || searchesByGroup.merge(group, 1, Integer::sum) > SEARCHES_PER_GROUP) {
            return false;
        }
        searchesLeft--;
        int best = Problem.NONE;
        Match booking = null;
        for (int offer = 0; offer < calendars.size(); offer++) {
            Optional<Instant> start = earliest(request, offer);
            if (start.isPresent() && (booking == null || isBetter(request, offer, start.orElseThrow(), booking))) {
                best = offer;
                booking = match(problem, request, offer, start.orElseThrow());
            }
        }
        if (booking == null) {
            return false;
        }
        bookings.add(booking);
        bookingsByGroup.merge(group, 1, Integer::sum);
        decideTurn(waiting, group, problem.offers.get(best));
        hold(request, best, booking.window());
        return true;
    }

    private Optional<Instant> earliest(int request, int offer) {
        if (!problem.allows(request, offer)) {
            return Optional.empty();
        }
        WaitingRequest waiting = problem.requests.get(request);
        return withMatches
                .get(offer)
                .earliest(amounts(request), waiting.request().duration())
                .map(Window::start)
                .filter(waiting::mayStartAt);
    }

    private boolean isBetter(int request, int offer, Instant start, Match booking) {
        int sooner = start.compareTo(booking.window().start());
        return sooner < 0 || (sooner == 0 && problem.cost(request, offer) < booking.cost());
    }

    private void hold(int request, int offer, Window window) {
        calendars.get(offer).book(amounts(request), window);
        withMatches.get(offer).book(amounts(request), window);
        capacity.reset(offer, calendars.get(offer));
        matched.get(offer).forEach(holder -> capacity.take(holder, offer));
        index.capacityChanged(offer);
    }

    /// Shares change while an offer drains, and the small requests of a member that moves ahead would take the window.
    /// A large request therefore keeps its turn once it was the first to wait.
    private void decideTurn(WaitingRequest waiting, PeerId group, Offer offer) {
        boolean keeps = problem.input.keepingTurn().contains(waiting.id());
        if (!keeps) {
            keeps = !someoneWaitsAhead && isLarge(waiting.request().amounts(), offer);
            someoneWaitsAhead = true;
        }
        if (keeps && groupsKeepingTurn.add(group)) {
            keepingTurn.add(waiting.id());
        }
    }

    /// Whether the offer had some of each requested resource free before this round, but too little.
    private boolean isLarge(Amounts amounts, Offer offer) {
        Amounts free = offer.calendar(now).limits().getFirst().free();
        return !amounts.fitsIn(free) && amounts.min(new Amounts(1, 1, 1, 1, 1)).fitsIn(free);
    }

    private Amounts amounts(int request) {
        return problem.requests.get(request).request().amounts();
    }
}
