package network.mycelium.libp2p.core.congestion;

import static network.mycelium.libp2p.TrafficClass.BULK;
import static network.mycelium.libp2p.TrafficClass.CONTROL;
import static network.mycelium.libp2p.TrafficClass.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.libp2p.core.congestion.SimulatedUplink.Outcome;
import network.mycelium.libp2p.core.congestion.SimulatedUplink.Sender;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CongestionControlTest {
    private static final long MILLISECOND = 1_000_000;

    @ParameterizedTest
    @CsvSource({
        // Mbit/s, round trip, connections, loss, CPU share; then the least use of the link, and the longest queue
        "1, 100, 1, 0.005, 100, 0.85, 150",
        "1, 100, 6, 0.005, 100, 0.85, 160",
        "1, 20, 1, 0.005, 100, 0.9, 160",
        "1, 600, 1, 0, 100, 0.85, 150",
        "5, 100, 2, 0, 100, 0.95, 100",
        "100, 30, 1, 0, 100, 0.95, 100",
        "1000, 2, 3, 0, 100, 0.95, 100",
        "1, 100, 1, 0.005, 10, 0.7, 300",
        "5, 100, 1, 0, 10, 0.7, 300",
        "100, 2, 1, 0, 10, 0.2, 300"
    })
    void bulk_traffic_fills_the_link_and_not_its_queue(
            double megabits, long roundTrip, int connections, double loss, int cpu, double busy, double queue) {
        Seeds.each(20, seed -> {
            var link = new SimulatedUplink(seed, megabits, roundTrip);
            link.loss = loss;
            link.cpuShare = cpu;
            for (int i = 0; i < connections; i++) {
                link.add(BULK);
                link.run(1);
            }
            link.run(30);
            Outcome outcome = link.run(120);
            assertThat(outcome.busy()).as("use of the link").isGreaterThan(busy);
            assertThat(outcome.queue()).as("queue").isLessThan(queue);
        });
    }

    @Test
    void the_queue_of_a_long_transfer_is_not_taken_for_the_path() {
        var link = new SimulatedUplink(Seeds.first(), 5, 100);
        link.add(BULK);
        link.add(BULK);
        link.run(3600);
        assertThat(link.run(60).queue()).isLessThan(100);
    }

    @Test
    void a_longer_route_is_learned() {
        var link = new SimulatedUplink(Seeds.first(), 20, 20);
        link.add(BULK);
        link.run(30);
        link.roundTrip = 200;
        link.run(660);
        assertThat(link.run(60).busy()).isGreaterThan(0.9);
    }

    @Test
    void bulk_traffic_yields_to_default_traffic_and_does_not_starve() {
        var link = new SimulatedUplink(Seeds.first(), 20, 40);
        Sender bulk = link.add(BULK);
        link.run(10);
        Sender service = link.add(DEFAULT);
        link.run(10);
        long bulkBefore = bulk.bytes;
        long serviceBefore = service.bytes;
        assertThat(link.run(60).queue()).isLessThan(350);
        assertThat(bulk.bytes - bulkBefore).isBetween(2_000_000L, (service.bytes - serviceBefore) / 10);
    }

    @Test
    void a_peer_that_drops_responses_does_not_stop_a_transfer() {
        var link = new SimulatedUplink(Seeds.first(), 1, 100);
        link.droppedResponses = 0.3;
        link.add(BULK);
        assertThat(link.run(120).busy()).isGreaterThan(0.5);
    }

    @Test
    void a_trickle_does_not_open_the_window_for_a_later_burst() {
        var control = new CongestionControl();
        int first = control.allowance(BULK, 0);
        for (int i = 1; i < 10_000; i++) {
            long now = i * 100L * MILLISECOND;
            if (control.sent(BULK, 100, now)) {
                control.probed(i, now);
                control.answered(i, now + 5 * MILLISECOND);
            }
        }
        assertThat(control.allowance(BULK, 0)).isEqualTo(first);
    }

    @Test
    void control_traffic_passes_full_windows_and_causes_no_probe() {
        var control = new CongestionControl();
        control.sent(BULK, 1 << 20, 0);
        control.sent(DEFAULT, 1 << 20, 0);
        assertThat(control.allowance(BULK, 0)).isZero();
        assertThat(control.allowance(DEFAULT, 0)).isZero();
        assertThat(control.sent(CONTROL, 1 << 20, 0)).isFalse();
        assertThat(control.allowance(CONTROL, 0)).isPositive();
    }
}
