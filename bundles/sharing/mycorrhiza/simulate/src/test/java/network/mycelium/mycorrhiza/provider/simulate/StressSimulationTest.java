package network.mycelium.mycorrhiza.provider.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.mycelium.identity.core.swim.Timing;
import network.mycelium.mycorrhiza.provider.simulate.StressSimulation.Network;
import network.mycelium.mycorrhiza.provider.simulate.StressSimulation.Parameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StressSimulationTest {
    private static StressResult run(int nodes, double fail, double load, boolean broker, long seed) throws Exception {
        return StressSimulation.run(
                new Parameters(nodes, fail, load, broker, Network.LAN, StressSimulation.DEFAULT_SILENCE, seed));
    }

    @Test
    void the_default_silence_is_that_of_the_membership_protocol() {
        assertThat(StressSimulation.DEFAULT_SILENCE).hasMillis(Timing.DEFAULT.silence());
    }

    @Test
    @Tag("slow")
    void a_hundred_nodes_survive_the_loss_of_ten_at_double_load() throws Exception {
        for (int seed = 1; seed <= 4; seed++) {
            boolean broker = seed % 2 == 0;
            StressResult result = run(100, 0.1, 2, broker, seed);
            assertThat(result.failedNodes()).isEqualTo(10);
            assertThat(result.brokerFailed() || !broker).isTrue();
            assertThat(result.baseline().fulfillment()).hasValue(1);
            assertThat(result.stress().requests()).isBetween(900, 1200);
            assertThat(result.stress().fulfillment().orElseThrow()).isGreaterThanOrEqualTo(0.95);
            assertThat(result.degradation().orElseThrow()).isBetween(0.0, 0.1);
            assertThat(result.recoverySeconds().orElseThrow()).isBetween(3.0, 5.0);
            assertThat(result.alternativePathUsage().orElseThrow()).isStrictlyBetween(0.0, 1.0);
        }
    }

    @Test
    void without_failures_every_request_is_served_on_its_best_path() throws Exception {
        StressResult result = run(10, 0, 1, false, 1);
        assertThat(result.stress().fulfillment()).hasValue(1);
        assertThat(result.recoverySeconds()).hasValue(0);
        assertThat(result.alternativePathUsage()).hasValue(0);
    }

    @Test
    @Tag("slow")
    void an_overloaded_network_serves_few_requests() throws Exception {
        StressResult result = run(10, 0.8, 5, true, 1);
        assertThat(result.stress().fulfillment().orElseThrow()).isLessThan(0.5);
        assertThat(result.degradation().orElseThrow()).isGreaterThan(0.5);
    }

    @Test
    void slower_detection_delays_the_recovery() throws Exception {
        var parameters = new Parameters(10, 0.1, 1, true, Network.LAN, Duration.ofSeconds(8), 1);
        assertThat(StressSimulation.run(parameters).recoverySeconds().orElseThrow())
                .isGreaterThanOrEqualTo(8);
    }
}
