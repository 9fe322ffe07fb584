package network.mycelium.mycorrhiza.core.auction;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.fairness.RecentUsage;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.DailyHours;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;

/// Seeded markets, and short ways to write members, offers and requests.
final class Markets {
    static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
    static final Duration HOUR = Duration.ofHours(1);

    private Markets() {}

    static PeerId member(String name) {
        return PeerId.ofPublicKey(name.getBytes(StandardCharsets.UTF_8));
    }

    static OfferTerms terms(double cpus) {
        return OfferTerms.of(Amounts.of(cpus, 0));
    }

    static ResourceRequest cpus(double cpus) {
        return ResourceRequest.of(Amounts.of(cpus, 0), HOUR);
    }

    static Offer offer(String name, OfferTerms terms, Booking... bookings) {
        return new Offer(
                member(name),
                terms,
                Offer.Status.AVAILABLE,
                Amounts.NONE,
                List.of(bookings),
                Offer.BEST_QUALITY,
                Instant.EPOCH);
    }

    static WaitingRequest request(String id, String member, ResourceRequest request) {
        return WaitingRequest.of(id, member(member), request, NOW);
    }

    static RoundInput round(List<Offer> offers, List<WaitingRequest> requests) {
        return new RoundInput(NOW, offers, requests, Map.of(), Map.of());
    }

    static Objective objective(RoundInput input) {
        var problem = new Problem(input);
        var lanes = new Lanes(problem);
        return new Objective(problem, lanes, new Admission(problem, lanes));
    }

    /// As many offers as requests, in eight regions. Each offer has one job slot, and its price of 1 to 7.4 is
    /// independent of its size. The requests arrive in the order of the list.
    static RoundInput oneToOne(long seed, int size) {
        var random = new Random(seed);
        List<Offer> offers = new ArrayList<>();
        List<WaitingRequest> requests = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            OfferTerms terms = OfferTerms.of(amounts(random, 64, 4).withSlots(1))
                    .withPrice(new Price(1000 + random.nextInt(6401)))
                    .withRegion("r" + random.nextInt(8));
            offers.add(new Offer(
                    member("p" + i),
                    terms,
                    Offer.Status.AVAILABLE,
                    Amounts.NONE,
                    List.of(),
                    500 + random.nextInt(501),
                    Instant.EPOCH));
            ResourceRequest request = ResourceRequest.of(amounts(random, 32, 2).withSlots(1), HOUR)
                    .withMaxPrice(new Price(3000 + random.nextInt(7001)))
                    .withRegion("r" + random.nextInt(8));
            requests.add(
                    WaitingRequest.of("r" + i, member("u" + random.nextInt(100)), request, NOW.minusMillis(size - i)));
        }
        return round(offers, requests);
    }

    /// The offers of [#oneToOne]. Each request needs 50 to 100 % of one offer's amounts, and its limit is up to 3 above
    /// that offer's price. All can be served, but a request has few choices.
    static RoundInput tight(long seed, int size) {
        RoundInput loose = oneToOne(seed, size);
        var random = new Random(~seed);
        List<WaitingRequest> requests = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            OfferTerms terms = loose.offers().get(i).terms();
            long[] need = Arrays.stream(Problem.vector(terms.amounts(), 1))
                    .map(amount -> Math.ceilDiv(amount * (50 + random.nextInt(51)), 100))
                    .toArray();
            WaitingRequest other = loose.requests().get(i);
            ResourceRequest request = ResourceRequest.of(new Amounts(need[0], need[1], need[2], need[3], 1), HOUR)
                    .withMaxPrice(new Price(terms.price().thousandths() + random.nextInt(3001)))
                    .withRegion(other.request().region());
            requests.add(WaitingRequest.of(other.id(), other.requester(), request, other.since()));
        }
        return round(loose.offers(), requests);
    }

    /// Offers that serve several requests each, with every kind of constraint and cost.
    static RoundInput mixed(long seed, int offerCount, int requestCount) {
        var random = new Random(seed);
        List<Offer> offers = IntStream.range(0, offerCount)
                .mapToObj(j -> mixedOffer(random, j))
                .toList();
        List<WaitingRequest> requests = IntStream.range(0, requestCount)
                .mapToObj(i -> mixedRequest(random, i, offerCount))
                .toList();
        Map<PeerId, RecentUsage> usage = new HashMap<>();
        for (int user = 0; user < 3; user++) {
            usage.put(
                    member("u" + user),
                    new RecentUsage(
                            Consumption.of(amounts(random, 8, 1), HOUR),
                            Consumption.of(amounts(random, 8, 1), HOUR),
                            NOW.minusSeconds(random.nextInt(100_000))));
        }
        return new RoundInput(NOW, offers, requests, usage, Map.of(member("u1"), member("u0")));
    }

    /// Two to five offers and three to twelve requests.
    static RoundInput small(long seed) {
        return mixed(seed * 7919, 2 + (int) (seed % 4), 3 + (int) (seed / 4 % 10));
    }

    private static Offer mixedOffer(Random random, int number) {
        Amounts amounts = amounts(random, 16, 4).plus(Amounts.of(4, 16_384).withDiskBytes(64L << 30));
        OfferTerms terms = OfferTerms.of(amounts)
                .withPrice(new Price(1000 + random.nextInt(6401)))
                .withRegion("r" + random.nextInt(3))
                .withWatts(random.nextInt(500))
                .withLabels(Map.of("arch", random.nextInt(4) == 0 ? "arm64" : "amd64"))
                .withPreferredRecipients(rarely(random, "u", 4))
                .withHours(DailyHours.parse(
                        List.of("08:00-14:00", "19:00-07:00", "always").get(Math.min(2, random.nextInt(10))),
                        ZoneId.of("UTC")));
        List<Booking> bookings = new ArrayList<>();
        for (int k = random.nextInt(3); k > 0; k--) {
            Instant start = NOW.plusSeconds(random.nextInt(14_400) - 7200L);
            bookings.add(new Booking(
                    member("u" + random.nextInt(4)),
                    amounts(random, 2, 0),
                    new Window(start, start.plusSeconds(7200))));
        }
        Offer.Status status = random.nextInt(20) == 0 ? Offer.Status.PAUSED : Offer.Status.AVAILABLE;
        return new Offer(
                member("p" + number),
                terms,
                status,
                Amounts.of(random.nextInt(2), 0),
                bookings,
                500 + random.nextInt(501),
                NOW.minusSeconds(random.nextInt(3)));
    }

    private static WaitingRequest mixedRequest(Random random, int number, int offers) {
        ResourceRequest request = ResourceRequest.of(
                        amounts(random, 8, 1), Duration.ofMinutes(1L + random.nextInt(180)))
                .withUrgency(Urgency.values()[random.nextInt(4)])
                .withMaxPrice(new Price(3000 + random.nextInt(12_000)))
                .withRegion("r" + random.nextInt(4))
                .withLabels(random.nextInt(8) == 0 ? Map.of("arch", "amd64") : Map.of())
                .withAccepted(rarely(random, "p", offers))
                .withPreferred(rarely(random, "p", offers))
                .withDistrusted(rarely(random, "p", offers))
                .withCountsWatts(random.nextInt(4) == 0);
        if (random.nextInt(8) == 0) {
            request = request.withInput(2L << 30, Map.of(member("p" + random.nextInt(offers)), 1L << 30))
                    .withDeadline(NOW.plusSeconds(random.nextInt(7200) - 600L));
        }
        return new WaitingRequest(
                "r" + number,
                member("u" + random.nextInt(4)),
                request,
                NOW.minusSeconds(random.nextInt(600)),
                rarely(random, "p", offers));
    }

    private static Set<PeerId> rarely(Random random, String prefix, int members) {
        return random.nextInt(12) == 0 ? Set.of(member(prefix + random.nextInt(members))) : Set.of();
    }

    private static Amounts amounts(Random random, int maxCpus, int maxGpus) {
        return Amounts.of(1 + random.nextInt(maxCpus), 1024L * (1 + random.nextInt(4 * maxCpus)))
                .withDiskBytes((1L + random.nextInt(16 * maxCpus)) << 30)
                .withGpus(random.nextInt(maxGpus + 1));
    }
}
