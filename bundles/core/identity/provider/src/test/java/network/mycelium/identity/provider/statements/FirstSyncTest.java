package network.mycelium.identity.provider.statements;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class FirstSyncTest {
    private FirstSync sync;

    @Test
    void a_node_without_a_connection_refuses_after_the_timeout() {
        sync = new FirstSync(() -> false);

        assertThatThrownBy(() -> sync.await(Duration.ZERO)).hasMessageContaining("has not synced");
    }

    @Test
    void a_sync_that_is_under_way_is_waited_for_beyond_the_timeout() {
        sync = new FirstSync(() -> {
            Thread.startVirtualThread(sync::complete);
            return true;
        });

        assertThatCode(() -> sync.await(Duration.ZERO)).doesNotThrowAnyException();
    }
}
