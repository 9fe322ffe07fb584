package network.mycelium.node.provider.ask;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import network.mycelium.node.provider.ask.BoundedFanOut.Answer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BoundedFanOutTest {
    @SuppressWarnings("unchecked")
    private static BoundedFanOut<Callable<String>, String> within(
            Duration limit, Callable<String> registered, LongSupplier nanos) {
        Class<?> type = Callable.class;
        return new BoundedFanOut<>(
                Registry.with(registered), (Class<Callable<String>>) type, limit, Callable::call, nanos);
    }

    private static BoundedFanOut<Callable<String>, String> within(Duration limit, Callable<String> registered) {
        return within(limit, registered, System::nanoTime);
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
                within(Duration.ofSeconds(50), sources.get(1)).ask(sources);

        assertThat(answers)
                .extracting(answer -> answer.value().orElse(answer.problem()))
                .containsExactly("one", "no disk", "java.lang.OutOfMemoryError: Java heap space", "four");
        assertThat(answers.get(1).bundle()).isEqualTo("test.bad");
        assertThat(answers.get(2).bundle()).contains("BoundedFanOutTest");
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
        var fanOut = within(Duration.ofMillis(50), hangs);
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
        // The third look is the one after the first step of waiting.
        LongSupplier clock = () -> {
            int look = looks.incrementAndGet();
            if (look > 3) {
                goesOn.countDown();
            }
            return look < 3 ? 0 : hour;
        };
        Callable<String> source = () -> {
            goesOn.await();
            return "here";
        };
        assertThat(within(Duration.ofSeconds(1), source, clock)
                        .ask(List.of(source))
                        .getFirst()
                        .value())
                .contains("here");
    }

    @Test
    void values_have_a_bound_however_they_are_made() throws Exception {
        assertThat(Texts.bounded(List.of("short", 1))).isEqualTo(List.of("short", 1));
        assertThatThrownBy(() -> Texts.bounded("x".repeat(100_000))).hasMessageContaining("more than 32 KiB");
        List<String> endless = new AbstractList<>() {
            @Override
            public String get(int index) {
                return "again";
            }

            @Override
            public int size() {
                return Integer.MAX_VALUE;
            }
        };
        assertThatThrownBy(() -> Texts.bounded(endless)).hasMessageContaining("more than 32 KiB");
        assertThat(Texts.cut("x".repeat(2000))).hasSize(1000).endsWith("…");
    }
}
