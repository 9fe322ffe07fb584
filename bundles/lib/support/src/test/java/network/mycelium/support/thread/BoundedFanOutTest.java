package network.mycelium.support.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import network.mycelium.support.thread.BoundedFanOut.Answer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BoundedFanOutTest {
    private static BoundedFanOut<Callable<String>, String> within(Duration limit, LongSupplier nanos) {
        return new BoundedFanOut<>("test", limit, Callable::call, () -> nanos);
    }

    @Test
    void answers_come_in_the_order_of_the_sources_and_failures_are_named() throws Exception {
        List<Callable<String>> sources = List.of(
                () -> "one",
                () -> {
                    throw new IOException("no disk");
                },
                () -> {
                    throw new OutOfMemoryError("Java heap space");
                },
                () -> "four");
        List<Answer<String>> answers =
                within(Duration.ofSeconds(50), System::nanoTime).ask(sources);

        assertThat(answers)
                .extracting(answer -> answer.value().orElse(answer.problem()))
                .containsExactly("one", "no disk", "java.lang.OutOfMemoryError: Java heap space", "four");
    }

    @Test
    void one_that_hangs_is_not_asked_again_before_it_has_ended() throws Exception {
        var never = new CountDownLatch(1);
        var asked = new AtomicInteger();
        Callable<String> hangs = () -> {
            asked.incrementAndGet();
            while (true) {
                try {
                    never.await();
                    return "at last";
                } catch (InterruptedException e) {
                    // It does not heed that.
                }
            }
        };
        var fanOut = within(Duration.ofMillis(50), System::nanoTime);
        assertThat(fanOut.ask(List.of(hangs)).getFirst().problem()).contains("no answer within");
        assertThat(fanOut.ask(List.of(hangs)).getFirst().problem()).contains("has not ended");
        await().until(() -> asked.get() == 1);

        never.countDown();
        while (fanOut.ask(List.of(hangs)).getFirst().value().isEmpty()) {
            Thread.onSpinWait();
        }
        assertThat(asked.get()).isGreaterThan(1);
    }

    @Test
    void who_is_asked_while_the_machine_stands_still_answers_when_it_goes_on() throws Exception {
        long hour = Duration.ofHours(1).toNanos();
        var looks = new AtomicInteger();
        var goesOn = new CountDownLatch(1);
        // The fourth look is the one after the first step of waiting.
        LongSupplier clock = () -> {
            int look = looks.incrementAndGet();
            if (look > 4) {
                goesOn.countDown();
            }
            return look < 4 ? 0 : hour;
        };
        Callable<String> source = () -> {
            goesOn.await();
            return "here";
        };
        assertThat(within(Duration.ofSeconds(1), clock)
                        .ask(List.of(source))
                        .getFirst()
                        .value())
                .contains("here");
    }
}
