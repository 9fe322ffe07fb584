package network.mycelium.containers.provider.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class UninterruptibleTest {
    @Test
    void it_is_done_though_who_waits_is_interrupted() throws Exception {
        var begun = new CountDownLatch(1);
        var go = new CountDownLatch(1);
        var saved = new AtomicBoolean();
        var seen = new AtomicBoolean();
        Thread stopping = Thread.ofPlatform().start(() -> {
            Uninterruptible.run("save", () -> {
                begun.countDown();
                saved.set(go.await(50, TimeUnit.SECONDS));
            });
            seen.set(saved.get());
        });
        begun.await();
        stopping.interrupt();
        assertThat(stopping.join(java.time.Duration.ofMillis(50))).isFalse();
        go.countDown();
        stopping.join();
        assertThat(seen).isTrue();
    }
}
