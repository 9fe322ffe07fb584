package network.mycelium.ram.core.pair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PairTest {
    private static final long MILLI = 1_000;
    private static final long TIMEOUT = 3_000 * MILLI;

    private final List<Long> fenceRequests = new ArrayList<>();
    private Pair pair = new Pair(TIMEOUT, 0, () -> true, new Recorder());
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

    /// The other side responds to each request after a delay.
    private void respond(long fromMillis, long toMillis, long delayMillis) {
        for (long time = fromMillis; time <= toMillis; time += 50) {
            run(time, time + 40);
            pair.receive(new Answer((time - delayMillis) * MILLI, Answer.Standing.TOGETHER));
        }
    }

    @Test
    void the_timeout_stays_short_between_idle_hosts() {
        pair = new Pair(400 * MILLI, 0, () -> true, new Recorder());
        respond(0, 10_000, 0);
        run(10_050, 20_000);
        assertThat(fenceRequests).containsExactly(10_400L);
    }

    @Test
    void a_slow_response_extends_the_timeout_for_minutes() {
        pair = new Pair(400 * MILLI, 0, () -> true, new Recorder());
        respond(0, 1_000, 0);
        respond(1_050, 1_300, 300);
        respond(1_350, 20_000, 0);
        run(20_050, 20_900);
        respond(20_950, 300_000, 0);
        run(300_050, 310_000);
        assertThat(fenceRequests).containsExactly(300_400L);
    }

    @Test
    void after_its_own_pause_a_side_allows_the_other_one_such_a_pause() {
        pair = new Pair(400 * MILLI, 0, () -> true, new Recorder());
        respond(0, 1_000, 0);
        respond(3_000, 30_000, 0);
        run(30_050, 40_000);
        assertThat(fenceRequests).containsExactly(33_000L);
    }
}
