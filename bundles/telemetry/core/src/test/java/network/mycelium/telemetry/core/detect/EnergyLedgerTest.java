package network.mycelium.telemetry.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EnergyLedgerTest {
    private final EnergyLedger ledger = new EnergyLedger();

    @Test
    void workloads_get_their_share_of_the_cpu_time() {
        assertThat(ledger.divide(100, 10, Map.of("web", 5.0, "db", 1.0), Map.of()))
                .isEqualTo(Map.of("web", 50.0, "db", 10.0));
    }

    @Test
    void a_long_task_gets_the_energy_of_the_intervals_in_which_it_ran() {
        ledger.divide(900, 1, Map.of(), Map.of());
        ledger.divide(200, 10, Map.of("web", 5.0), Map.of());
        assertThat(ledger.divide(100, 10, Map.of(), Map.of("job", 15.0))).isEqualTo(Map.of("job", 200.0));
    }

    @Test
    void workloads_never_get_more_than_the_host_has_used() {
        var random = new Random(1);
        double left = 0;
        for (int i = 0; i < 5000; i++) {
            double joules = random.nextDouble(100);
            Map<String, Double> shares = ledger.divide(
                    joules,
                    random.nextInt(4),
                    Map.of("web", (double) random.nextInt(3)),
                    Map.of("job", random.nextInt(20) == 0 ? random.nextDouble(100) : 0));
            assertThat(shares.values()).allMatch(share -> share >= 0);
            left += joules
                    - shares.values().stream().mapToDouble(share -> share).sum();
            assertThat(left).isGreaterThan(-1e-6);
        }
    }
}
