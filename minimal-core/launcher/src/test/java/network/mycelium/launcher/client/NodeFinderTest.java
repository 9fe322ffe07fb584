package network.mycelium.launcher.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.launcher.cli.ExitCode;
import network.mycelium.launcher.cli.LaunchException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFinderTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    /// In place of a node: it lives until its input ends.
    static final class Waiting {
        public static void main(String[] arguments) throws IOException {
            System.in.transferTo(System.out);
        }
    }

    @TempDir
    Path home;

    private final AtomicInteger attempts = new AtomicInteger();
    private Process node;

    @BeforeEach
    void begin() throws Exception {
        node = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Waiting.class.getName())
                .start();
        Files.createDirectory(home.resolve("run"));
        Files.writeString(home.resolve("run/lock"), Long.toString(node.pid()));
    }

    @AfterEach
    void end() {
        node.destroyForcibly();
    }

    private String reachedAt(int attempt) throws LaunchException {
        if (attempts.incrementAndGet() < attempt) {
            throw new LaunchException(ExitCode.NO_NODE, "No node");
        }
        return "reached";
    }

    @Test
    void a_node_that_starts_again_is_waited_for() throws Exception {
        assertThat(NodeFinder.find(home, LONG, () -> reachedAt(3))).isEqualTo("reached");
    }

    @Test
    void a_node_that_makes_progress_is_waited_for_beyond_the_timeout() throws Exception {
        var progress = new AtomicInteger();
        assertThat(NodeFinder.find(home, Duration.ofMillis(150), () -> reachedAt(5), _ -> progress.incrementAndGet()))
                .isEqualTo("reached");
    }

    @Test
    void nobody_waits_where_no_node_is() throws Exception {
        node.destroyForcibly().waitFor();
        assertNoNode();
        Files.writeString(
                home.resolve("run/lock"), Long.toString(ProcessHandle.current().pid()));
        assertNoNode();
        Files.delete(home.resolve("run/lock"));
        assertNoNode();
        assertThat(attempts).hasValue(3);
    }

    private void assertNoNode() {
        assertThatThrownBy(() -> NodeFinder.find(home, LONG, () -> reachedAt(Integer.MAX_VALUE)))
                .hasMessage("No node");
    }

    @Test
    void a_node_that_ends_meanwhile_is_waited_for_no_longer() {
        assertThatThrownBy(() -> NodeFinder.find(home, LONG, () -> {
                    node.destroyForcibly().onExit().join();
                    return reachedAt(Integer.MAX_VALUE);
                }))
                .hasMessage("No node");
    }

    @Test
    void one_that_takes_no_commands_for_long_is_told_from_none() {
        assertThatThrownBy(() -> NodeFinder.find(home, Duration.ZERO, () -> reachedAt(Integer.MAX_VALUE)))
                .hasMessageContaining("(process %d) takes no commands", node.pid());
    }
}
