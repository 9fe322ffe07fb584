package network.mycelium.support.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class UninterruptibleTest {
    @Test
    void an_interrupt_of_the_caller_does_not_reach_the_work_and_stays_set() {
        Thread caller = Thread.currentThread();
        boolean workInterrupted = Uninterruptible.call("work", () -> {
            caller.interrupt();
            return Thread.currentThread().isInterrupted();
        });
        assertThat(Thread.interrupted()).isTrue();
        assertThat(workInterrupted).isFalse();
    }

    @Test
    void an_unchecked_failure_is_thrown_as_it_is_and_a_checked_one_is_wrapped() {
        var unchecked = new IllegalArgumentException("invalid");
        assertThatThrownBy(() -> Uninterruptible.run("work", () -> {
                    throw unchecked;
                }))
                .isSameAs(unchecked);
        assertThatThrownBy(() -> Uninterruptible.run("work", () -> {
                    throw new IOException("full");
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasRootCauseMessage("full");
    }
}
