package network.mycelium.identity.provider.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import network.mycelium.identity.Presence.State;
import network.mycelium.identity.provider.Keys;
import network.mycelium.identity.provider.presence.PresenceSettings;
import network.mycelium.identity.provider.presence.SwimPresence;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberConnectionsTest {
    /// @param received what the connection has received, each time that it is asked
    private static boolean isDead(boolean answers, long... received) {
        Iterator<Long> next = LongStream.of(received).iterator();
        var connection = fake(Connection.class, method -> switch (method) {
            case "bytesIn" -> next.next();
            case "peer" -> Keys.envelopes(1).self();
            default -> throw new UnsupportedOperationException(method);
        });
        var host = fake(Host.class, method -> {
            if (!answers) {
                throw new IOException("No answer");
            }
            return Duration.ofMillis(3);
        });
        return MemberConnections.isDead(host, connection, Duration.ofSeconds(3));
    }

    private interface Answer {
        Object to(String method) throws Throwable;
    }

    private static <T> T fake(Class<T> type, Answer answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answer.to(method.getName())));
    }

    @Test
    void a_connection_is_dead_if_nothing_comes_and_not_if_the_answer_is_late_because_the_line_is_full() {
        assertThat(isDead(true, 100, 100)).isFalse();
        assertThat(isDead(false, 100, 100)).isTrue();
        assertThat(isDead(false, 100, 5000)).isFalse();
    }

    @Test
    void a_moment_without_memory_does_not_end_it(@TempDir Path folder) throws Exception {
        var host = fake(Host.class, method -> switch (method) {
            case "addresses", "connections" -> List.of();
            case "id" -> Keys.envelopes(1).self();
            default -> throw new UnsupportedOperationException(method);
        });
        var asked = new AtomicInteger();
        var presence = new SwimPresence(
                host, List::of, Keys.envelopes(1), null, folder, Instant::now, () -> PresenceSettings.DEFAULT);
        try (var connections = new MemberConnections(
                host,
                () -> {
                    if (asked.incrementAndGet() == 1) {
                        throw new OutOfMemoryError("for a moment");
                    }
                    return List.of();
                },
                presence,
                Map.of(),
                () -> false)) {
            connections.start();
            await().until(() -> asked.get() > 1);
        }
    }

    @Test
    void a_slow_or_new_peer_has_longer_to_answer() {
        assertThat(MemberConnections.pingTimeout(State.SUSPECTED, Duration.ofMillis(20)))
                .hasSeconds(3);
        assertThat(MemberConnections.pingTimeout(State.SUSPECTED, Duration.ofSeconds(2)))
                .hasSeconds(12);
        assertThat(MemberConnections.pingTimeout(State.DEAD, Duration.ZERO)).hasSeconds(20);
    }
}
