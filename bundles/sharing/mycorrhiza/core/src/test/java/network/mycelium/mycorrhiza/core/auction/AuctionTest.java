package network.mycelium.mycorrhiza.core.auction;

import static network.mycelium.mycorrhiza.core.auction.Markets.HOUR;
import static network.mycelium.mycorrhiza.core.auction.Markets.NOW;
import static network.mycelium.mycorrhiza.core.auction.Markets.cpus;
import static network.mycelium.mycorrhiza.core.auction.Markets.member;
import static network.mycelium.mycorrhiza.core.auction.Markets.offer;
import static network.mycelium.mycorrhiza.core.auction.Markets.request;
import static network.mycelium.mycorrhiza.core.auction.Markets.round;
import static network.mycelium.mycorrhiza.core.auction.Markets.terms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.DailyHours;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;
import org.junit.jupiter.api.Test;

class AuctionTest {
    private static final OfferTerms ONE = terms(1);

    @Test
    void a_round_without_offers_or_requests_matches_nothing() {
        assertEquals(1, Auction.run(round(List.of(), List.of())).provenRatio());
        assertEquals(
                List.of(),
                Auction.run(round(List.of(offer("oak", ONE)), List.of())).matches());
        assertEquals(List.of("r"), run(cpus(1)).waiting());
    }

    @Test
    void each_term_adds_its_documented_cost() {
        assertEquals(1000, cost(cpus(1), offer("oak", ONE)));
        assertEquals(0, cost(cpus(1), offer("oak", ONE.withPrice(Price.of(0)))));
        assertEquals(
                1500,
                cost(
                        cpus(1),
                        new Offer(member("oak"), ONE, Offer.Status.AVAILABLE, Amounts.NONE, List.of(), 750, NOW)));
        assertEquals(1000, cost(cpus(1).withRegion("eu"), offer("oak", ONE.withRegion("eu"))));
        assertEquals(3000, cost(cpus(1).withRegion("eu"), offer("oak", ONE.withRegion("us"))));
        assertEquals(1000, cost(cpus(1).withPreferred(Set.of(member("oak"))), offer("oak", ONE)));
        assertEquals(3000, cost(cpus(1).withPreferred(Set.of(member("elm"))), offer("oak", ONE)));
        assertEquals(1000, cost(cpus(1), offer("oak", ONE.withPreferredRecipients(Set.of(member("u"))))));
        assertEquals(2000, cost(cpus(1), offer("oak", ONE.withPreferredRecipients(Set.of(member("v"))))));
        assertEquals(3000, cost(cpus(1).withInput(3L << 30, Map.of(member("oak"), 1L << 30)), offer("oak", ONE)));
        assertEquals(11_000, cost(cpus(1).withInput(1L << 50, Map.of()), offer("oak", ONE)));
        assertEquals(1000, cost(cpus(1), offer("oak", terms(4).withWatts(200))));
        assertEquals(1500, cost(cpus(1).withCountsWatts(true), offer("oak", terms(4).withWatts(200))));
    }

    @Test
    void a_request_moves_to_a_dearer_offer_so_that_another_fits() {
        var first = WaitingRequest.of("small", member("u"), cpus(1), NOW.minusSeconds(1));
        List<Offer> offers = List.of(offer("cheap", terms(4)), offer("dear", ONE.withPrice(Price.of(3))));
        RoundResult result = Auction.run(round(offers, List.of(first, request("large", "u", cpus(4)))));
        assertEquals(List.of(member("dear"), member("cheap")), providers(result));
        assertEquals(1, result.provenRatio());
    }

    @Test
    void equal_offers_share_the_requests_of_one_round() {
        List<Offer> offers =
                IntStream.range(0, 5).mapToObj(j -> offer("p" + j, terms(16))).toList();
        var requests = IntStream.range(0, 30)
                .mapToObj(i -> request("r" + i, "u", cpus(1)))
                .toList();
        List<PeerId> providers = providers(Auction.run(round(offers, requests)));
        offers.forEach(offer -> assertEquals(6, Collections.frequency(providers, offer.provider())));
    }

    @Test
    void equal_offers_are_used_in_turn_over_rounds() {
        Map<PeerId, Instant> lastMatched = new HashMap<>();
        IntStream.range(0, 40).forEach(j -> lastMatched.put(member("p" + j), Instant.EPOCH));
        List<PeerId> used = new ArrayList<>();
        for (int turn = 0; turn < 80; turn++) {
            Offer[] offers = lastMatched.entrySet().stream()
                    .map(last -> new Offer(
                            last.getKey(), ONE, Offer.Status.AVAILABLE, Amounts.NONE, List.of(), 1000, last.getValue()))
                    .toArray(Offer[]::new);
            used.addAll(providers(run(cpus(1), offers)));
            lastMatched.put(used.getLast(), Instant.EPOCH.plusSeconds(turn + 1L));
        }
        assertEquals(lastMatched.keySet(), Set.copyOf(used.subList(0, 40)));
        assertEquals(used.subList(0, 40), used.subList(40, 80));
    }

    @Test
    void a_refusal_leads_to_the_next_offer() {
        var refused = new WaitingRequest("r", member("u"), cpus(1), NOW, Set.of(member("cheap")));
        List<Offer> offers = List.of(offer("cheap", ONE), offer("dear", ONE.withPrice(Price.MAX)));
        assertEquals(List.of(member("dear")), providers(Auction.run(round(offers, List.of(refused)))));
    }

    @Test
    void a_request_starts_at_its_deadline_and_not_after_it() {
        assertEquals(
                1, run(cpus(1).withDeadline(NOW), offer("oak", ONE)).matches().size());
        RoundResult late = run(cpus(1).withDeadline(NOW.minusMillis(1)), offer("oak", ONE));
        assertEquals(List.of(), late.matches());
        assertEquals(List.of(), late.bookings());
    }

    @Test
    void a_request_books_the_start_of_the_hours_and_the_next_round_is_due_then() {
        RoundResult result = run(cpus(1), offer("oak", ONE.withHours(DailyHours.parse("19:00-07:00", ZoneOffset.UTC))));
        Instant evening = NOW.plus(Duration.ofHours(7));
        assertEquals(
                new Window(evening, evening.plus(HOUR)),
                result.bookings().getFirst().window());
        assertEquals(Optional.of(evening), result.nextRound());
        assertEquals(1, result.place("r"));
    }

    @Test
    void only_requests_that_end_in_time_run_before_a_booked_window() {
        var running = new Booking(member("other"), Amounts.of(2, 0), new Window(NOW, NOW.plus(HOUR)));
        RoundResult result = Auction.run(round(
                List.of(offer("oak", terms(4), running)),
                List.of(
                        WaitingRequest.of("large", member("u"), cpus(4), NOW.minusSeconds(1)),
                        request("long", "v", cpus(1).withDuration(HOUR.plusMillis(1))),
                        request("short", "v", cpus(1)))));
        assertEquals(
                List.of("short"),
                result.matches().stream().map(Match::requestId).toList());
        assertEquals("large", result.bookings().getFirst().requestId());
        assertEquals(NOW.plus(HOUR), result.bookings().getFirst().window().start());
        assertEquals(Set.of("large"), result.keepingTurn());
    }

    @Test
    void a_request_that_nobody_can_serve_blocks_no_other() {
        var huge = WaitingRequest.of("huge", member("u"), cpus(100_000), NOW.minus(HOUR));
        RoundResult result = Auction.run(round(List.of(offer("oak", ONE)), List.of(huge, request("r", "u", cpus(1)))));
        assertEquals(List.of("huge"), result.waiting());
        assertEquals(List.of(), result.bookings());
    }

    @Test
    void an_offer_that_was_lowered_below_its_grants_serves_nothing_more() {
        var running = new Booking(member("other"), Amounts.of(8, 0), new Window(NOW, NOW.plus(HOUR)));
        assertEquals(List.of(), run(cpus(1), offer("oak", terms(2), running)).matches());
    }

    @Test
    void every_condition_changes_the_hash() {
        Set<PeerId> elm = Set.of(member("elm"));
        ResourceRequest base = cpus(1);
        List<RoundResult> results = new ArrayList<>();
        Stream.of(
                        base,
                        cpus(2),
                        base.withDuration(Duration.ofDays(1)),
                        base.withUrgency(Urgency.LOW),
                        base.withDeadline(NOW),
                        base.withMaxPrice(Price.DEFAULT),
                        base.withLabels(Map.of("a", "bc")),
                        base.withLabels(Map.of("ab", "c")),
                        base.withAccepted(elm),
                        base.withPreferred(elm),
                        base.withDistrusted(elm),
                        base.withRegion("eu"),
                        base.withInput(1, Map.of()),
                        base.withInput(1, Map.of(member("elm"), 1L)),
                        base.withCountsWatts(true))
                .forEach(changed -> results.add(run(changed, offer("oak", ONE))));
        Stream.of(
                        terms(2),
                        ONE.withPrice(Price.MAX),
                        ONE.withHours(DailyHours.parse("1:00-2:00", ZoneOffset.UTC)),
                        ONE.withHours(DailyHours.parse("1:00-2:00", ZoneId.of("Asia/Tokyo"))),
                        ONE.withWhenIdle(true),
                        ONE.withNotOnBattery(true),
                        ONE.withLabels(Map.of("a", "b")),
                        ONE.withRegion("eu"),
                        ONE.withWatts(1),
                        ONE.withPreferredRecipients(elm))
                .forEach(changed -> results.add(run(base, offer("oak", changed))));
        assertEquals(
                results.size(),
                results.stream().map(RoundResult::inputHash).distinct().count());
    }

    /// Nodes of other releases repeat published rounds. If this result changes, raise `PublishedRound.RULES`.
    @Test
    void a_recorded_round_keeps_its_result() {
        RoundResult result = Auction.run(Markets.mixed(1, 40, 100));
        assertEquals("97be97b84a798f54fbc43c52574349b662aced9c8a7a7d92854e75b27f27f265", result.inputHash());
        assertEquals(List.of(1_097_934L, 1_578_462L), List.of(result.value(), result.bound()));
        List<String> pairs = result.matches().stream()
                .map(match -> match.requestId() + " " + match.provider())
                .toList();
        assertEquals(1_645_661_069, pairs.hashCode());
    }

    @Test
    void a_round_refuses_duplicates_and_too_many_inputs() {
        WaitingRequest one = request("r", "u", cpus(1));
        assertEquals(
                "Invalid round: r has two requests.",
                assertThrows(IllegalArgumentException.class, () -> round(List.of(), List.of(one, one)))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> run(cpus(1), offer("oak", ONE), offer("oak", terms(2))));
        assertEquals(
                "Too many requests in a round (100001): expected at most 100000.",
                assertThrows(IllegalArgumentException.class, () -> round(List.of(), Collections.nCopies(100_001, one)))
                        .getMessage());
    }

    private static RoundResult run(ResourceRequest wanted, Offer... offers) {
        return Auction.run(round(List.of(offers), List.of(request("r", "u", wanted))));
    }

    private static long cost(ResourceRequest wanted, Offer only) {
        return run(wanted, only).matches().getFirst().cost();
    }

    private static List<PeerId> providers(RoundResult result) {
        return result.matches().stream().map(Match::provider).toList();
    }
}
