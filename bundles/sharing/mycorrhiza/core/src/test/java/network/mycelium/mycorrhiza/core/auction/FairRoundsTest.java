package network.mycelium.mycorrhiza.core.auction;

import static network.mycelium.mycorrhiza.core.auction.Markets.HOUR;
import static network.mycelium.mycorrhiza.core.auction.Markets.NOW;
import static network.mycelium.mycorrhiza.core.auction.Markets.cpus;
import static network.mycelium.mycorrhiza.core.auction.Markets.member;
import static network.mycelium.mycorrhiza.core.auction.Markets.offer;
import static network.mycelium.mycorrhiza.core.auction.Markets.request;
import static network.mycelium.mycorrhiza.core.auction.Markets.terms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.fairness.RecentUsage;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Fairness over many rounds.
class FairRoundsTest {
    private static final ResourceRequest JOB = cpus(1).withDuration(Duration.ofSeconds(30));

    @Test
    @Tag("slow")
    void a_flood_leaves_jains_index_above_0_9_at_any_urgency() {
        for (Urgency urgency : List.of(Urgency.NORMAL, Urgency.CRITICAL)) {
            double index = Cluster.jainUnderFlood(Seeds.first(), urgency);
            assertTrue(index >= 0.9, urgency + ": " + index);
        }
    }

    @Test
    void a_newcomer_gets_the_first_free_cpu_during_a_flood() {
        var cluster = new Cluster(2, 2);
        run(cluster, 6, "flood");
        cluster.fill("new", 1, JOB);
        run(cluster, 1, "flood");
        assertTrue(cluster.cpuSeconds("new") > 0);
    }

    @Test
    void small_requests_do_not_starve_a_large_one() {
        Seeds.each(10, seed -> {
            var random = new Random(seed);
            var cluster = new Cluster(2, 4);
            // The others have used less at first, so the large request is not ahead of them when it arrives.
            cluster.usage.put(
                    member("large"),
                    RecentUsage.NONE.plusUsed(Consumption.of(Amounts.of(1, 0), Duration.ofMinutes(10)), NOW));
            for (int tick = 0; tick < 40; tick++) {
                for (int k = 0; k < 12; k++) {
                    cluster.fill(
                            "u" + k % 3,
                            1 + k / 3,
                            JOB.withDuration(Duration.ofSeconds(10L * (2 + random.nextInt(6)))));
                }
                if (tick == 10) {
                    cluster.fill("large", 1, cpus(4));
                }
                cluster.tick();
            }
            assertTrue(cluster.cpuSeconds("large") > 0);
        });
    }

    @Test
    void a_large_request_keeps_its_window_when_another_member_moves_ahead() {
        var running = new Booking(member("other"), Amounts.of(2, 0), new Window(NOW, NOW.plusSeconds(60)));
        List<Offer> offers = List.of(offer("oak", terms(4), running));
        var usage = Map.of(member("u"), RecentUsage.NONE.plusUsed(Consumption.of(Amounts.of(4, 0), HOUR), NOW));
        WaitingRequest large = request("large", "u", cpus(4));
        Set<String> kept = Auction.run(new RoundInput(NOW, offers, List.of(large), usage, Map.of()))
                .keepingTurn();
        List<WaitingRequest> both = List.of(large, request("small", "v", cpus(1)));
        assertEquals(
                List.of("large"),
                Auction.run(new RoundInput(NOW, offers, both, usage, Map.of())).waiting());
        assertEquals(
                List.of("large", "small"),
                Auction.run(new RoundInput(NOW, offers, both, usage, Map.of(), kept))
                        .waiting());
    }

    @Test
    void a_member_that_gives_gets_twice_as_much() {
        var cluster = new Cluster(2, 3);
        cluster.usage.put(member("giver"), RecentUsage.NONE.plusGiven(Consumption.of(Amounts.of(1000, 0), HOUR), NOW));
        run(cluster, 60, "giver", "taker");
        assertEquals(2, cluster.cpuSeconds("giver") / cluster.cpuSeconds("taker"), 0.15);
    }

    @Test
    void the_members_of_a_group_share_one_share_equally() {
        var cluster = new Cluster(2, 3);
        List.of("a", "b", "c").forEach(name -> cluster.groups.put(member(name), member("inviter")));
        run(cluster, 60, "a", "b", "c", "alone");
        for (String name : List.of("a", "b", "c")) {
            assertEquals(3, cluster.cpuSeconds("alone") / cluster.cpuSeconds(name), 0.3);
        }
    }

    private static void run(Cluster cluster, int ticks, String... users) {
        for (int tick = 0; tick < ticks; tick++) {
            for (String user : users) {
                cluster.fill(user, 8, JOB);
            }
            cluster.tick();
        }
    }
}
