package network.mycelium.mycorrhiza.core.auction;

import static network.mycelium.mycorrhiza.core.auction.Markets.NOW;
import static network.mycelium.mycorrhiza.core.auction.Markets.cpus;
import static network.mycelium.mycorrhiza.core.auction.Markets.offer;
import static network.mycelium.mycorrhiza.core.auction.Markets.request;
import static network.mycelium.mycorrhiza.core.auction.Markets.round;
import static network.mycelium.mycorrhiza.core.auction.Markets.terms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What holds for every round, checked on seeded markets.
class AuctionPropertiesTest {
    @Test
    void no_match_or_booking_violates_a_constraint_or_exceeds_a_capacity() {
        Seeds.each(100, seed -> {
            RoundInput input = Markets.mixed(seed, 1 + (int) (seed * 7 % 40), 1 + (int) (seed * 13 % 60));
            Rules.check(input, Auction.run(input));
        });
    }

    @Test
    @Tag("slow")
    void the_optimum_lies_between_value_and_bound() {
        Seeds.each(200, seed -> {
            RoundInput input = Markets.small(seed);
            long optimum = Optimum.of(input);
            Solution auction = Solution.byAuction(Markets.objective(input));
            RoundResult result = Auction.run(input);
            assertTrue(auction.value() <= optimum && optimum <= auction.bound());
            assertEquals(optimum, result.value());
            assertEquals(optimum, result.bound());
        });
    }

    @Test
    void the_bound_of_the_auction_alone_is_never_below_an_exhaustive_search() {
        Seeds.each(200, seed -> {
            Objective objective = Markets.objective(seed % 2 == 0 ? Markets.small(seed) : Markets.tight(seed, 12));
            var search = new ExactSearch(objective, objective.admitted);
            search.run();
            assertTrue(objective.value(search.best())
                    <= Solution.byAuction(objective).bound());
        });
    }

    @Test
    void the_auction_serves_every_request_whose_turn_it_is() {
        Seeds.each(40, seed -> {
            Objective objective = Markets.objective(Markets.mixed(seed, 10, 60));
            int[] assignment = Solution.of(objective).assignment();
            for (int i = 0; i < assignment.length; i++) {
                assertTrue(!objective.isAdmitted(i) || assignment[i] != Problem.NONE);
            }
        });
    }

    @Test
    void the_index_finds_the_offer_that_a_full_scan_finds() {
        // The last market has more different amounts than a lane has ranks.
        for (RoundInput input : List.of(Markets.mixed(Seeds.first(), 1200, 100), manyAmounts())) {
            Objective objective = Markets.objective(input);
            Problem problem = objective.problem;
            OfferIndex index = objective.newIndex();
            for (int i = 0; i < problem.requests.size(); i++) {
                long least = OfferIndex.UNLIMITED;
                for (int j = 0; j < problem.offers.size(); j++) {
                    if (problem.allows(i, j) && objective.capacity.fits(i, j)) {
                        least = Math.min(least, Costs.of(problem.requests.get(i), problem.offers.get(j)));
                    }
                }
                index.cheapest(i, OfferIndex.UNLIMITED);
                assertEquals(least, index.bestCost());
            }
        }
    }

    @Test
    void the_same_inputs_in_any_order_give_the_same_result() {
        Seeds.each(30, seed -> {
            RoundInput input = Markets.mixed(seed, 20, 40);
            var random = new Random(seed);
            List<Offer> offers = input.offers().stream()
                    .map(offer -> new Offer(
                            offer.provider(),
                            offer.terms(),
                            offer.status(),
                            offer.inUse(),
                            shuffled(offer.bookings(), random),
                            offer.quality(),
                            offer.lastMatched()))
                    .toList();
            var reordered = new RoundInput(
                    NOW, shuffled(offers, random), shuffled(input.requests(), random), input.usage(), input.groups());
            assertEquals(Auction.run(input), Auction.run(reordered));
        });
    }

    @Test
    void a_thousand_requests_are_proven_to_reach_97_percent_of_the_optimum() {
        RoundResult result = Auction.run(Markets.oneToOne(Seeds.first(), 1000));
        assertTrue(result.provenRatio() >= 0.97 && result.provenRatio() <= 1, "ratio " + result.provenRatio());
    }

    @Test
    void the_smallest_and_largest_amounts_and_prices_overflow_nothing() {
        Seeds.each(100, seed -> {
            var random = new Random(seed);
            List<Offer> offers = IntStream.range(0, 4)
                    .mapToObj(j -> offer(
                            "p" + j,
                            OfferTerms.of(extreme(random, 8))
                                    .withPrice(random.nextBoolean() ? Price.MAX : new Price(0))
                                    .withWatts(1_000_000)))
                    .toList();
            List<WaitingRequest> requests = IntStream.range(0, 30)
                    .mapToObj(i -> request(
                            "r" + i,
                            "u" + i % 3,
                            ResourceRequest.of(
                                            extreme(random, 2),
                                            random.nextBoolean() ? ResourceRequest.MAX_DURATION : Duration.ofMillis(1))
                                    .withInput(1L << 50, Map.of())
                                    .withCountsWatts(true)))
                    .toList();
            RoundInput input = round(offers, requests);
            Rules.check(input, Auction.run(input));
        });
    }

    /// Each quantity is 1 at odds of one in `odds`, and otherwise at or just below its limit.
    private static Amounts extreme(Random random, int odds) {
        long[] values = {100_000_000, 1L << 50, 1L << 56, 10_000, 1_000_000};
        for (int d = 0; d < values.length; d++) {
            values[d] = random.nextInt(odds) == 0 ? 1 : values[d] - random.nextInt(3);
        }
        return new Amounts(values[0], values[1], values[2], values[3], values[4]);
    }

    private static RoundInput manyAmounts() {
        return round(
                IntStream.range(1, 40)
                        .mapToObj(j -> offer("p" + j, terms(j / 10.0).withPrice(new Price(j))))
                        .toList(),
                IntStream.range(1, 4500)
                        .mapToObj(i -> request("r" + i, "u", cpus(i / 1000.0)))
                        .toList());
    }

    private static <T> List<T> shuffled(List<T> values, Random random) {
        List<T> copy = new ArrayList<>(values);
        Collections.shuffle(copy, random);
        return copy;
    }
}
