package network.mycelium.http.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.http.TestRunner;
import network.mycelium.http.TestWeb;
import network.mycelium.node.command.CommandRunner.Answer;
import network.mycelium.node.command.CommandRunner.End;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `/healthz`: cheap, open, and silent about what is wrong.
class HealthTest {
    private static final String ILL =
            "[{\"check\":\"heap\",\"well\":false,\"problem\":\"full\",\"do\":\"more\"},{\"check\":\"disk\",\"well\":true}]";

    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5);
    private final AtomicReference<Answer> answer = new AtomicReference<>(TestRunner.answer(0, "[]"));
    private final Health health = new Health(
            new TestRunner(words -> {
                asked.incrementAndGet();
                return answer.get();
            }),
            now::get);

    @Test
    void the_node_is_asked_once_a_second_at_most() {
        health.look();
        answer.set(TestRunner.answer(1, ILL));
        assertThat(health.look().well()).isTrue();
        assertThat(asked).hasValue(1);
        now.addAndGet(Health.FRESH.toNanos() + 1);
        assertThat(health.look().well()).isFalse();
        assertThat(health.look().problems()).hasSize(1);
        assertThat(asked).hasValue(2);
    }

    @Test
    void no_answer_is_no_health() {
        answer.set(new Answer(End.OUT_OF_TIME, 130, "", "{}"));
        assertThat(health.look()).isEqualTo(new Health.Finding(false, List.of()));
        now.addAndGet(Health.FRESH.toNanos() + 1);
        answer.set(new Answer(End.BY_ITSELF, 64, "", "{}"));
        assertThat(health.look().well()).isFalse();
    }

    @Test
    void everybody_may_ask_and_learns_nothing_more(@TempDir Path home) throws Exception {
        try (var web = new TestWeb(home)) {
            web.serve("/healthz", new HealthServlet(health));
            String request = "GET /healthz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            assertThat(web.raw(request)).startsWith("HTTP/1.1 200").endsWith("{\"well\":true}");
            answer.set(TestRunner.answer(1, ILL));
            now.addAndGet(Health.FRESH.toNanos() + 1);
            assertThat(web.raw(request)).startsWith("HTTP/1.1 503").endsWith("{\"well\":false}");
        }
    }
}
