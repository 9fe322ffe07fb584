package network.mycelium.mycorrhiza.core.auction;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.fairness.FairShare;
import network.mycelium.mycorrhiza.core.fairness.RecentUsage;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;

/// Runs rounds ten seconds apart on equal offers, with grants that last their full duration.
final class Cluster {
    private static final Duration TICK = Duration.ofSeconds(10);

    final List<WaitingRequest> waiting = new ArrayList<>();
    final Map<PeerId, PeerId> groups = new HashMap<>();
    final Map<PeerId, RecentUsage> usage = new HashMap<>();

    private final Map<PeerId, List<Booking>> running = new LinkedHashMap<>();
    private final Map<PeerId, Double> cpuSeconds = new HashMap<>();
    private final OfferTerms terms;
    private Set<String> keepingTurn = Set.of();
    private Instant now = Markets.NOW;
    private int submitted;

    Cluster(int nodes, int cpus) {
        terms = Markets.terms(cpus);
        IntStream.range(0, nodes).forEach(node -> running.put(Markets.member("p" + node), new ArrayList<>()));
    }

    /// Jain's index of the CPU time that five users get in an hour. One has 500 requests waiting, the others ten.
    static double jainUnderFlood(long seed, Urgency floodUrgency) {
        var random = new Random(seed);
        var cluster = new Cluster(4, 4);
        for (int tick = 0; tick < 360; tick++) {
            for (int user = 0; user < 5; user++) {
                Duration duration = TICK.multipliedBy(1L + random.nextInt(12));
                ResourceRequest job = Markets.cpus(1 + random.nextInt(2)).withDuration(duration);
                cluster.fill("u" + user, user == 0 ? 500 : 10, user == 0 ? job.withUrgency(floodUrgency) : job);
            }
            cluster.tick();
        }
        return FairShare.jain(IntStream.range(0, 5)
                .mapToDouble(user -> cluster.cpuSeconds("u" + user))
                .toArray());
    }

    /// Submits requests until the user has this many waiting.
    void fill(String user, int count, ResourceRequest request) {
        PeerId member = Markets.member(user);
        for (long has = waiting.stream()
                        .filter(w -> w.requester().equals(member))
                        .count();
                has < count;
                has++) {
            waiting.add(WaitingRequest.of(user + "-" + submitted++, member, request, now));
        }
    }

    double cpuSeconds(String user) {
        return cpuSeconds.getOrDefault(Markets.member(user), 0.0);
    }

    void tick() {
        List<Offer> offers = new ArrayList<>();
        running.forEach((provider, grants) -> offers.add(new Offer(
                provider, terms, Offer.Status.AVAILABLE, Amounts.NONE, grants, Offer.BEST_QUALITY, Instant.EPOCH)));
        RoundResult result = Auction.run(new RoundInput(now, offers, waiting, usage, groups, keepingTurn));
        keepingTurn = result.keepingTurn();
        for (Match match : result.matches()) {
            WaitingRequest served = waiting.stream()
                    .filter(w -> w.id().equals(match.requestId()))
                    .findFirst()
                    .orElseThrow();
            waiting.remove(served);
            running.get(match.provider())
                    .add(new Booking(match.requester(), served.request().amounts(), match.window()));
        }
        now = now.plus(TICK);
        for (List<Booking> grants : running.values()) {
            for (Booking grant : grants) {
                Consumption use = Consumption.of(grant.amounts(), TICK);
                usage.merge(grant.holder(), RecentUsage.NONE.plusUsed(use, now), RecentUsage::plus);
                cpuSeconds.merge(grant.holder(), use.cpuSeconds(), Double::sum);
            }
            grants.removeIf(grant -> !grant.window().contains(now));
        }
    }
}
