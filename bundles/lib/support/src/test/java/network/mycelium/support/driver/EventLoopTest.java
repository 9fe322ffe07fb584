package network.mycelium.support.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// All events are queued before the thread starts, so they form the first turn.
@Timeout(60)
class EventLoopTest {
    private final List<String> calls = new ArrayList<>();
    private final EventLoop loop = new EventLoop("test", 3, IllegalStateException::new);

    /// The flush interrupts the loop's thread, as `close` does.
    private void runOneTurn(long untilDeadline) throws InterruptedException {
        long deadline = EventLoop.now() + untilDeadline;
        loop.start(() -> deadline, _ -> calls.add("tick"), () -> {
            calls.add("flush");
            Thread.currentThread().interrupt();
        });
        assertThat(loop.ended().join()).hasMessage(loop.stopped().orElseThrow());
        loop.close();
    }

    private CompletableFuture<String> request() {
        return loop.request(response -> response.complete("done"));
    }

    @Test
    void a_turn_runs_all_events_before_an_overdue_timer_and_flushes_once() throws Exception {
        loop.offer(() -> calls.add("first"));
        loop.put(() -> calls.add("second"));
        CompletableFuture<String> response = request();
        assertThat(loop.stopped()).isEmpty();
        runOneTurn(-1);
        assertThat(calls).containsExactly("first", "second", "tick", "flush");
        assertThat(response).isCompletedWithValue("done");
        assertThat(request().exceptionNow()).hasMessage("it was closed");
    }

    @Test
    void a_full_queue_drops_events_and_refuses_requests() throws Exception {
        List.of("1", "2", "3", "4").forEach(name -> loop.offer(() -> calls.add(name)));
        assertThat(request().exceptionNow()).hasMessage("its queue of 3 events is full");
        runOneTurn(3_600_000);
        assertThat(calls).containsExactly("1", "2", "3", "flush");
    }

    @Test
    void a_disk_failure_cancels_the_remaining_events_and_requests() throws Exception {
        loop.offer(() -> loop.diskFailed(new IOException("I/O error")));
        loop.put(() -> calls.add("event"), () -> calls.add("cancelled"));
        CompletableFuture<String> response = request();
        runOneTurn(3_600_000);
        assertThat(calls).contains("cancelled").doesNotContain("event");
        assertThat(response.exceptionNow()).hasMessage("its disk failed: I/O error");
    }

    @Test
    void a_request_that_throws_stops_the_loop_without_a_flush_and_fails_too() throws Exception {
        CompletableFuture<String> broken = loop.request(_ -> {
            throw new ArithmeticException("bug");
        });
        CompletableFuture<String> next = request();
        runOneTurn(-1);
        assertThat(calls).isEmpty();
        assertThat(broken.exceptionNow()).hasMessage("it failed: java.lang.ArithmeticException: bug");
        assertThat(next).isCompletedExceptionally();
    }

    @Test
    void put_does_not_wait_for_the_full_queue_of_a_stopped_loop() {
        List.of("1", "2", "3").forEach(name -> loop.offer(() -> calls.add(name)));
        loop.diskFailed(new IOException("I/O error"));
        loop.put(() -> calls.add("4"));
        assertThat(loop.stopped()).contains("its disk failed: I/O error");
    }
}
