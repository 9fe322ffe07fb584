package network.mycelium.mycorrhiza.core.auction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.calendar.Hours;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// The constraints of a round, stated without the auction's indexes and calendars.
final class Rules {
    private Rules() {}

    static boolean allow(WaitingRequest waiting, Offer offer, Window window) {
        ResourceRequest request = waiting.request();
        OfferTerms terms = offer.terms();
        Window open = Hours.window(terms.hours(), window.start());
        return offer.status() == Offer.Status.AVAILABLE
                && request.amounts().fitsIn(terms.amounts())
                && request.accepts(offer.provider())
                && !waiting.refusedBy().contains(offer.provider())
                && terms.price().compareTo(request.maxPrice()) <= 0
                && terms.labels().entrySet().containsAll(request.labels().entrySet())
                && request.deadline().filter(window.start()::isAfter).isEmpty()
                && open.contains(window.start())
                && !window.end().isAfter(open.end());
    }

    /// The offer's own bookings, and the given matches on it.
    static List<Booking> held(RoundInput input, Offer offer, List<Match> matches) {
        List<Booking> held = new ArrayList<>(offer.bookings());
        for (Match match : matches) {
            if (match.provider().equals(offer.provider())) {
                held.add(new Booking(
                        match.requester(), request(input, match).request().amounts(), match.window()));
            }
        }
        return held;
    }

    static Amounts free(Offer offer, List<Booking> held, Instant at) {
        return held.stream()
                .filter(booking -> booking.window().contains(at))
                .map(Booking::amounts)
                .reduce(offer.terms().amounts().minus(offer.inUse()), Amounts::minus);
    }

    static void check(RoundInput input, RoundResult result) {
        List<Match> all = Stream.concat(result.matches().stream(), result.bookings().stream())
                .toList();
        assertEquals(
                input.requests().stream().map(WaitingRequest::id).sorted().toList(),
                Stream.concat(result.matches().stream().map(Match::requestId), result.waiting().stream())
                        .sorted()
                        .toList());
        assertTrue(result.value() <= result.bound(), result::toString);
        for (Offer offer : input.offers()) {
            List<Match> here = all.stream()
                    .filter(match -> match.provider().equals(offer.provider()))
                    .toList();
            for (Match match : here) {
                WaitingRequest waiting = request(input, match);
                assertTrue(allow(waiting, offer, match.window()), match::toString);
                assertEquals(Costs.of(waiting, offer), match.cost());
                assertEquals(
                        waiting.request().duration(),
                        Duration.between(match.window().start(), match.window().end()));
                List<Booking> others = held(
                        input,
                        offer,
                        here.stream().filter(other -> !other.equals(match)).toList());
                Stream.concat(
                                Stream.of(match.window().start()),
                                others.stream().map(other -> other.window().start()))
                        .filter(match.window()::contains)
                        .forEach(at -> assertTrue(
                                waiting.request().amounts().fitsIn(free(offer, others, at)), match::toString));
            }
        }
    }

    private static WaitingRequest request(RoundInput input, Match match) {
        return input.requests().stream()
                .filter(request -> request.id().equals(match.requestId()))
                .findFirst()
                .orElseThrow();
    }
}
