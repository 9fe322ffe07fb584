package network.mycelium.containers.provider.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.InstanceHealth.State;
import org.junit.jupiter.api.Test;

class SlowStartTest {
    private final AtomicLong nanos = new AtomicLong();
    private final SlowStart start = new SlowStart(nanos::get);
    private final Health silent = new Health(State.STARTING, "", "{}");

    @Test
    void only_a_start_that_has_lasted_ten_seconds_gets_a_reason() throws Exception {
        Health during = start.run(() -> {
            assertThat(start.explain(silent)).isEqualTo(silent);
            nanos.addAndGet(Duration.ofSeconds(10).toNanos());
            return start.explain(silent);
        });

        assertThat(during.problem()).contains("its image");
        assertThat(start.explain(silent)).isEqualTo(silent);
    }
}
