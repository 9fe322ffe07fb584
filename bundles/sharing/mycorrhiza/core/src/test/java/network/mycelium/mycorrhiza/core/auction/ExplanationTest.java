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
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.DailyHours;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class ExplanationTest {
    private static final OfferTerms NIGHTS = terms(4).withHours(DailyHours.parse("19:00-07:00", ZoneOffset.UTC));

    @Test
    void each_offer_is_counted_under_its_first_reason() {
        OfferTerms enough = OfferTerms.of(Amounts.of(4, 16_384));
        List<Offer> offers = new ArrayList<>();
        IntStream.range(0, 5).forEach(j -> offers.add(offer("small" + j, terms(4).withPrice(Price.MAX))));
        IntStream.range(0, 2).forEach(j -> offers.add(offer("dear" + j, enough.withPrice(Price.of(2.501)))));
        offers.add(state(enough, Offer.Status.PAUSED, Amounts.NONE));
        offers.add(offer("oak", NIGHTS.withAmounts(enough.amounts())));
        Explanation why = why(ResourceRequest.of(enough.amounts(), HOUR).withMaxPrice(Price.of(2.5)), offers);
        assertEquals(
                "Of 9 offers: 5 have too little memory, 2 cost more than 2.5, 1 is paused, 1 (oak) is free at 19:00.",
                why.text(_ -> "oak", ZoneOffset.UTC));
        assertTrue(why.text(_ -> "oak", ZoneId.of("Europe/Berlin")).endsWith("is free at 21:00."));
        assertFalse(why.impossible());
    }

    @Test
    void a_request_is_impossible_if_waiting_cannot_help() {
        Offer oak = offer("oak", NIGHTS);
        check(true, "has too few CPUs", cpus(5), oak);
        check(true, "has too little disk space", ResourceRequest.of(Amounts.NONE.withDiskBytes(1), HOUR), oak);
        check(true, "has too few GPUs", ResourceRequest.of(Amounts.NONE.withGpus(1), HOUR), oak);
        check(true, "has too few job slots", ResourceRequest.of(Amounts.NONE.withSlots(1), HOUR), oak);
        check(true, "lacks a label", cpus(1).withLabels(Map.of("arch", "arm64")), oak);
        check(true, "is not accepted", cpus(1).withAccepted(Set.of(member("elm"))), oak);
        check(true, "is avoided (by --avoid or for low trust)", cpus(1).withDistrusted(Set.of(member("oak"))), oak);
        check(true, "is shared for too few hours", cpus(1).withDuration(Duration.ofHours(13)), oak);
    }

    @Test
    void a_passing_reason_lets_the_request_wait() {
        check(false, "costs more than 0.5", cpus(1).withMaxPrice(Price.of(0.5)), offer("oak", NIGHTS));
        check(false, "is not free before the deadline", cpus(1).withDeadline(NOW.plus(HOUR)), offer("oak", NIGHTS));
        check(false, "is not idle", cpus(1), state(NIGHTS, Offer.Status.NOT_IDLE, Amounts.NONE));
        check(false, "is on battery", cpus(1), state(NIGHTS, Offer.Status.ON_BATTERY, Amounts.NONE));
        check(false, "is in maintenance", cpus(1), state(NIGHTS, Offer.Status.MAINTENANCE, Amounts.NONE));
        check(false, "is used by other workloads", cpus(2), state(NIGHTS, Offer.Status.AVAILABLE, Amounts.of(3, 0)));
        var refused = new WaitingRequest("r", member("u"), cpus(1), NOW, Set.of(member("oak")));
        assertEquals(
                "Of 1 offer: 1 is skipped after a refusal or a broken grant.",
                Explanation.of(refused, List.of(offer("oak", NIGHTS)), NOW).text(_ -> "oak"));
    }

    @Test
    void without_offers_a_request_waits_for_the_first() {
        Explanation why = why(cpus(1), List.of());
        assertEquals("No member shares capacity.", why.text(PeerId::toString));
        assertFalse(why.impossible());
    }

    @Test
    void the_three_earliest_openings_are_named_and_distant_ones_have_a_date() {
        List<Offer> offers = IntStream.of(48, 0, 72, 2, 96)
                .mapToObj(hours -> offer(
                        "p" + hours,
                        terms(1),
                        new Booking(member("v"), Amounts.of(1, 0), new Window(NOW, NOW.plus(Duration.ofHours(hours))))))
                .toList();
        assertEquals(
                "Of 5 offers: 1 (p) is free now, 1 (p) is free at 14:00 UTC, 1 (p) is free at 2026-06-03 12:00 UTC, "
                        + "2 more can serve it.",
                why(cpus(1), offers).text(_ -> "p"));
    }

    @Test
    void a_lone_request_is_matched_exactly_if_an_offer_is_said_to_be_free_now() {
        Seeds.each(300, seed -> {
            RoundInput input = Markets.mixed(seed * 7919, 2, 1);
            boolean free = Auction.why(input, "r0").openings().stream()
                    .anyMatch(opening -> opening.start().equals(NOW));
            assertEquals(free, Auction.run(input).waiting().isEmpty());
        });
    }

    @Test
    void an_unknown_request_is_an_error() {
        var error = assertThrows(IllegalArgumentException.class, () -> Auction.why(round(List.of(), List.of()), "r-1"));
        assertEquals("No request r-1 is waiting.", error.getMessage());
    }

    private static void check(boolean impossible, String reason, ResourceRequest wanted, Offer only) {
        Explanation why = why(wanted, List.of(only));
        assertEquals("Of 1 offer: 1 " + reason + ".", why.text(PeerId::toString));
        assertEquals(impossible, why.impossible(), reason);
    }

    private static Offer state(OfferTerms shared, Offer.Status status, Amounts inUse) {
        return new Offer(member("elm"), shared, status, inUse, List.of(), Offer.BEST_QUALITY, NOW);
    }

    private static Explanation why(ResourceRequest wanted, List<Offer> offers) {
        return Auction.why(round(offers, List.of(request("r", "u", wanted))), "r");
    }
}
