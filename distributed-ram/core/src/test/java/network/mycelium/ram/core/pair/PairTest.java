package network.mycelium.ram.core.pair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PairTest {
    private static final long MILLI = 1_000;
    private static final long TIMEOUT = 3_000 * MILLI;

    private final List<Long> fenceRequests = new ArrayList<>();
    private final Pair pair = new Pair(TIMEOUT, 0, () -> true, new Recorder());
    private long now;

    private final class Recorder implements Pair.Effects {
        @Override
        public void takeFence() {
            fenceRequests.add(now / MILLI);
        }

        @Override
        public void ask(Ask ask) {}

        @Override
        public void giveFence() {}

        @Override
        public void goOn() {}

        @Override
        public void end() {}
    }

    private void run(long fromMillis, long toMillis) {
        for (now = fromMillis * MILLI; now <= toMillis * MILLI; now += 10 * MILLI) {
            pair.tick(now);
        }
    }

    @Test
    void pauses_of_this_side_do_not_restart_a_long_timeout() {
        for (long start = 0; start < 10_000; start += 2_000) {
            run(start, start + 1_800);
        }
        assertThat(fenceRequests).containsExactly(3_000L);
    }

    @Test
    void after_a_freeze_this_side_listens_for_a_second() {
        run(0, 100);
        run(5_000, 7_000);
        assertThat(fenceRequests).containsExactly(6_000L);
    }
}
