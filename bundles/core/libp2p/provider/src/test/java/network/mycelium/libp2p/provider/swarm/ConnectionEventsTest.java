package network.mycelium.libp2p.provider.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.libp2p.Admission;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What who listens hears, and in which order.
@Timeout(300)
class ConnectionEventsTest {
    /// Admits everybody, on a thread beside the connection's reader.
    private static final class Open implements Admission {
        @Override
        public Set<String> protocols() {
            return Set.of();
        }

        @Override
        public void admit(Connection connection) {}
    }

    @Test
    void the_end_is_told_after_the_beginning_also_when_it_comes_while_that_is_told() throws Exception {
        List<String> heard = new CopyOnWriteArrayList<>();
        try (var two = new TwoSwarms()) {
            two.b.admissions().add(new Open());
            two.b.listen(new ConnectionListener() {
                @Override
                public void connected(Connection connection) {
                    await().until(() -> two.a.disconnect(two.b.id()));
                    await().until(() ->
                            two.b.limits().get("system").get("connections").used() == 0);
                    heard.add("connected");
                }

                @Override
                public void disconnected(Connection connection) {
                    heard.add("disconnected");
                }
            });
            two.connect();
            await().until(() -> heard.size() == 2);
            assertThat(heard).containsExactly("connected", "disconnected");
            assertThat(two.b.connections()).isEmpty();
        }
    }
}
