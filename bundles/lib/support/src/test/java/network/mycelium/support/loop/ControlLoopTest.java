package network.mycelium.support.loop;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ControlLoopTest {
    private static final Duration PERIOD = ofSeconds(10);

    /// Waiting takes no real time. It starts shortly before its numbers overflow.
    private static final class InstantClock implements LoopClock {
        private static final long START = Long.MAX_VALUE - 1;
        private long passed;

        @Override
        public long nanos() {
            return START + passed;
        }

        @Override
        public long epochNanos() {
            return passed;
        }

        @Override
        public void park(long nanos) {
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            // Returns early, as a real one may.
            passed += Math.min(nanos, TimeUnit.SECONDS.toNanos(1));
        }
    }

    private final InstantClock clock = new InstantClock();
    private final List<Long> seconds = new ArrayList<>();
    private ControlLoop loop;

    /// Runs each step in one pass, then one more pass that closes the loop.
    private ControlLoop.Pass script(ControlLoop.Pass... steps) {
        return () -> {
            seconds.add(TimeUnit.NANOSECONDS.toSeconds(clock.passed));
            if (seconds.size() > steps.length) {
                loop.close();
            } else {
                steps[seconds.size() - 1].run();
            }
        };
    }

    private List<Long> passes(ControlLoop tested) throws InterruptedException {
        loop = tested;
        loop.clock(clock).start().join();
        return seconds;
    }

    private List<Long> passes(ControlLoop.Pass... steps) throws InterruptedException {
        return passes(ControlLoop.every("test", PERIOD, script(steps)));
    }

    @Test
    void the_period_begins_when_a_pass_ends() throws Exception {
        assertThat(passes(() -> {}, () -> clock.passed += ofSeconds(3).toNanos()))
                .containsExactly(0L, 10L, 23L);
    }

    @Test
    void a_delayed_loop_waits_before_its_first_pass() throws Exception {
        assertThat(passes(ControlLoop.every("test", PERIOD, script(() -> {})).delayed()))
                .containsExactly(10L, 20L);
    }

    @Test
    void requests_during_a_pass_cause_exactly_one_more() throws Exception {
        ControlLoop.Pass twice = () -> {
            loop.wake();
            loop.wake();
        };
        assertThat(passes(twice, () -> {})).containsExactly(0L, 0L, 10L);
    }

    @Test
    void debounced_requests_share_the_earliest_pass() throws Exception {
        ControlLoop.Pass burst = () -> {
            loop.wakeAfter(ofSeconds(2));
            clock.passed += ofSeconds(1).toNanos();
            loop.wakeAfter(ofSeconds(2));
        };
        assertThat(passes(burst, () -> loop.wakeAfter(Duration.ofSeconds(Long.MAX_VALUE))))
                .containsExactly(0L, 2L, 12L);
    }

    @Test
    void a_spaced_request_counts_from_the_start_of_the_pass_and_an_urgent_one_overrides_it() throws Exception {
        ControlLoop.Pass spaced = () -> {
            clock.passed += ofSeconds(1).toNanos();
            loop.wakeSpaced(ofSeconds(3));
        };
        ControlLoop.Pass urgent = () -> {
            loop.wakeSpaced(ofSeconds(3));
            loop.wake();
        };
        assertThat(passes(spaced, spaced, urgent)).containsExactly(0L, 3L, 6L, 6L);
    }

    @Test
    void an_adaptive_loop_waits_as_its_pass_says_and_retries_after_a_failure() throws Exception {
        ControlLoop.Pass pass = script(() -> {}, () -> fail(new IOException("full")));
        assertThat(passes(ControlLoop.adaptive("test", ofSeconds(1), () -> {
                    pass.run();
                    return ofSeconds(5);
                })))
                .containsExactly(0L, 5L, 6L);
    }

    private static <T extends Throwable> void fail(T failure) throws T {
        throw failure;
    }

    @Test
    void failures_and_errors_are_logged_once_in_a_row_and_the_loop_continues() throws Exception {
        List<String> logged = new ArrayList<>();
        Logger log = Logger.getLogger(ControlLoopTest.class.getName());
        log.setFilter(entry -> {
            logged.add(entry.getLevel() + " " + entry.getThrown().getMessage());
            return false;
        });
        ControlLoop.Pass full = () -> fail(new IOException("full"));
        try {
            assertThat(passes(full, full, () -> {}, full, () -> fail(new StackOverflowError("deep"))))
                    .hasSize(6);
        } finally {
            log.setFilter(null);
        }
        assertThat(logged).containsExactly("WARNING full", "WARNING full", "WARNING deep");
    }

    @Test
    void the_loop_continues_when_even_logging_finds_no_memory() throws Exception {
        Logger log = Logger.getLogger(ControlLoopTest.class.getName());
        log.setFilter(entry -> {
            throw new OutOfMemoryError();
        });
        try {
            assertThat(passes(() -> fail(new OutOfMemoryError()))).containsExactly(0L, 10L);
        } finally {
            log.setFilter(null);
        }
    }

    @Test
    void an_interrupt_that_a_pass_leaves_behind_does_not_shorten_the_period() throws Exception {
        assertThat(passes(() -> Thread.currentThread().interrupt())).containsExactly(0L, 10L);
    }

    @Test
    void another_thread_wakes_and_closes_an_idle_loop() throws Exception {
        var count = new AtomicInteger();
        loop = ControlLoop.every("test", ControlLoop.UNTIL_WOKEN, count::incrementAndGet)
                .start();
        await().until(() -> count.get() == 1);
        loop.wake();
        await().until(() -> count.get() == 2);
        loop.close();
        loop.join();
        assertThat(count).hasValue(2);
        assertThatIllegalStateException().isThrownBy(loop::start);
    }

    @Test
    void close_lets_a_pass_finish_and_cancel_interrupts_it() throws Exception {
        var running = new CompletableFuture<Thread>();
        loop = ControlLoop.every("test", PERIOD, () -> {
                    running.complete(Thread.currentThread());
                    new CountDownLatch(1).await();
                })
                .on(Thread.ofPlatform().daemon())
                .start();
        Thread thread = running.get();
        loop.close();
        loop.join(Duration.ofMillis(20));
        assertThat(thread).matches(Thread::isAlive).matches(t -> !t.isVirtual());
        loop.cancel();
        loop.join();
        assertThat(thread.isAlive()).isFalse();
    }

    @Test
    void a_loop_that_is_closed_before_its_start_runs_no_pass() throws Exception {
        ControlLoop early = ControlLoop.every("test", PERIOD, script());
        early.cancel();
        early.join();
        assertThat(passes(early)).isEmpty();
    }

    @Test
    void an_aligned_loop_wakes_at_multiples_of_its_period_however_long_a_pass_takes() throws Exception {
        ControlLoop.Pass slow = () -> clock.passed += ofSeconds(3).toNanos();
        ControlLoop.Pass woken = () -> loop.wakeAfter(ofSeconds(4));

        assertThat(passes(ControlLoop.every("test", PERIOD, script(slow, woken, slow))
                        .aligned()))
                .containsExactly(0L, 10L, 14L, 20L);
    }
}
