package network.mycelium.ipfs.provider.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReplicaWaitTest {
    private final AtomicLong sent = new AtomicLong(5_000);
    private final ReplicaWait waiting = new ReplicaWait(sent::get, bytes -> {});
    private int attempts;

    @Test
    void it_goes_on_while_blocks_are_sent() throws IOException {
        waiting.await(1_000, () -> {
            sent.addAndGet(400);
            if (++attempts < 5) {
                throw new IOException("timeout");
            }
        });
        assertThat(attempts).isEqualTo(5);
    }

    @Test
    void it_fails_once_the_holders_had_twice_as_long_to_pass_it_on() {
        assertThatThrownBy(() -> waiting.await(1_000, () -> {
                    sent.addAndGet(++attempts < 3 ? 400 : 0);
                    throw new IOException("timeout " + attempts);
                }))
                .hasMessage("timeout 7");
    }

    @Test
    void traffic_for_other_content_does_not_extend_it_for_ever() {
        assertThatThrownBy(() -> waiting.await(1_000, () -> {
                    sent.addAndGet(10_000);
                    throw new IOException("timeout " + ++attempts);
                }))
                .hasMessage("timeout 2");
    }
}
