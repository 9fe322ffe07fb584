package network.mycelium.containers.provider.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DialFailuresTest {
    private final Set<String> connected = new HashSet<>();
    private final AtomicLong nanos = new AtomicLong();
    private final DialFailures failures = new DialFailures(connected::contains, nanos::get);

    @Test
    void a_failure_counts_until_there_is_a_connection_or_for_a_minute() {
        failures.add("oak");
        failures.add("elm");
        nanos.set(Duration.ofSeconds(59).toNanos());
        assertThat(failures.nodes()).containsExactlyInAnyOrder("oak", "elm");

        connected.add("oak");
        assertThat(failures.nodes()).containsExactly("elm");

        nanos.set(Duration.ofSeconds(60).toNanos());
        assertThat(failures.nodes()).isEmpty();
    }
}
