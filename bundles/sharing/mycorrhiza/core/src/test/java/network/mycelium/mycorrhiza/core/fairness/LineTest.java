package network.mycelium.mycorrhiza.core.fairness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;
import org.junit.jupiter.api.Test;

class LineTest {
    private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Consumption CAPACITY = Consumption.of(Amounts.of(9, 18_432), Duration.ofSeconds(1));
    private static final ResourceRequest JOB = ResourceRequest.of(Amounts.of(1, 0), HOUR);
    private static final PeerId OAK = PeerId.ofPublicKey(new byte[] {1});
    private static final PeerId ELM = PeerId.ofPublicKey(new byte[] {2});

    private final Line line = new Line(CAPACITY, NOW, Map.of());

    @Test
    void dominant_shares_are_equal_and_not_the_numbers_of_requests() {
        for (int i = 0; i < 10; i++) {
            line.addRequest(i, OAK, ResourceRequest.of(Amounts.of(1, 4096), HOUR), NOW);
            line.addRequest(10 + i, ELM, ResourceRequest.of(Amounts.of(3, 1024), HOUR), NOW);
        }
        // Three of oak's take two thirds of the memory, and two of elm's two thirds of the CPUs.
        assertEquals(List.of(0, 10, 1, 11, 2), order().subList(0, 5));
    }

    @Test
    void usage_halves_every_day_whatever_the_order_of_its_parts() {
        Instant earlier = NOW.minus(Duration.ofDays(2));
        RecentUsage usage = used(8, earlier).plusUsed(cpuHours(1), NOW).plusGiven(cpuHours(4), earlier);
        assertEquals(new RecentUsage(cpuHours(3), cpuHours(1), NOW), usage);
        assertEquals(cpuHours(3), used(1, NOW).plus(used(8, earlier)).used());
        assertEquals(cpuHours(1.5), usage.at(NOW.plus(Duration.ofDays(1))).used());
        assertEquals(usage, usage.at(earlier));
    }

    @Test
    void old_use_counts_less_than_recent_use() {
        line.addUsage(OAK, used(3, NOW));
        line.addUsage(ELM, used(10, NOW.minus(Duration.ofDays(2))));
        line.addRequest(0, OAK, JOB, NOW);
        line.addRequest(1, ELM, JOB, NOW);
        assertEquals(List.of(1, 0), order());
    }

    @Test
    void giving_doubles_the_weight_at_most() {
        assertEquals(1, FairShare.weight(Consumption.NONE, Consumption.NONE, CAPACITY));
        assertEquals(1.5, FairShare.weight(cpuHours(2), cpuHours(1), CAPACITY));
        assertEquals(2, FairShare.weight(cpuHours(2), cpuHours(1e9), CAPACITY));
        assertEquals(2, FairShare.weight(Consumption.NONE, cpuHours(1), CAPACITY));
    }

    @Test
    void waiting_outweighs_a_slightly_larger_share() {
        assertEquals(List.of(1, 0), afterWaiting(11, Duration.ofSeconds(1)));
        assertEquals(List.of(0, 1), afterWaiting(11, HOUR));
        assertEquals(List.of(1, 0), afterWaiting(13, Duration.ofDays(30)));
    }

    @Test
    void urgency_overtakes_the_members_own_requests_for_a_limited_time() {
        line.addRequest(0, OAK, JOB.withUrgency(Urgency.LOW), NOW.minusSeconds(1));
        line.addRequest(1, OAK, JOB, NOW);
        line.addRequest(2, OAK, JOB.withUrgency(Urgency.HIGH), NOW);
        line.addRequest(3, OAK, JOB.withUrgency(Urgency.CRITICAL), NOW);
        line.addRequest(4, OAK, JOB, NOW.minus(Duration.ofHours(5)));
        assertEquals(List.of(4, 3, 2, 1, 0), order());
    }

    @Test
    void a_running_grant_counts_for_an_hour_at_most() {
        line.addGrant(OAK, JOB.amounts(), Duration.ofDays(365));
        line.addUsage(ELM, used(0.5, NOW));
        line.addRequest(0, OAK, JOB, NOW);
        line.addRequest(1, ELM, JOB, NOW);
        line.addRequest(2, ELM, JOB, NOW);
        assertEquals(List.of(1, 0, 2), order());
    }

    @Test
    void a_request_from_a_clock_that_is_ahead_has_not_waited() {
        line.addRequest(0, OAK, JOB, NOW.plus(HOUR));
        line.addRequest(1, OAK, JOB, NOW);
        assertEquals(List.of(0, 1), order());
    }

    @Test
    void jains_index_ranges_from_one_nth_to_one() {
        assertEquals(1, FairShare.jain(3, 3, 3));
        assertEquals(0.25, FairShare.jain(7, 0, 0, 0));
        assertEquals(1, FairShare.jain());
    }

    @Test
    void invalid_usage_is_refused_and_sums_saturate() {
        for (double hours : new double[] {-1, Double.NaN, Double.POSITIVE_INFINITY, 1e300}) {
            assertThrows(IllegalArgumentException.class, () -> cpuHours(hours));
        }
        var most = new Consumption(1e40, 0, 0, 0, 0);
        assertEquals(most, most.plus(most));
    }

    /// The order of oak's request 0, which has waited, and the new request 1 of elm, which has used ten hours.
    private static List<Integer> afterWaiting(double usedByOak, Duration waited) {
        var two = new Line(CAPACITY, NOW, Map.of());
        two.addUsage(OAK, used(usedByOak, NOW));
        two.addUsage(ELM, used(10, NOW));
        two.addRequest(0, OAK, JOB, NOW.minus(waited));
        two.addRequest(1, ELM, JOB, NOW);
        List<Integer> order = new ArrayList<>();
        two.serve(order::add);
        return order;
    }

    private List<Integer> order() {
        List<Integer> order = new ArrayList<>();
        line.serve(order::add);
        return order;
    }

    private static RecentUsage used(double hours, Instant at) {
        return new RecentUsage(cpuHours(hours), Consumption.NONE, at);
    }

    private static Consumption cpuHours(double hours) {
        return new Consumption(3600 * hours, 0, 0, 0, 0);
    }
}
