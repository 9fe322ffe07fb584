package network.mycelium.containers.runtime.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FirstLineTest {
    private Process child;

    private Optional<String> read(String script, Duration timeout) throws IOException {
        child = new ProcessBuilder("sh", "-c", script).start();
        return FirstLine.of(child, "sh", timeout);
    }

    @AfterEach
    void end() {
        child.destroyForcibly();
    }

    @ParameterizedTest
    @CsvSource({
        "echo; read -r line, ''",
        "echo refused; exit 1, refused",
        "exit 1,",
        // The grandchild holds the pipe until the child's input is closed.
        "exec 3<&0; cat <&3 & exit 1,"
    })
    void the_wait_ends_with_the_line_or_the_child(String script, String line) throws IOException {
        assertEquals(Optional.ofNullable(line), read(script, Duration.ofDays(1)));
    }

    @Test
    void a_child_that_makes_no_progress_is_killed() throws InterruptedException {
        IOException e = assertThrows(IOException.class, () -> read("printf half; read -r line", Duration.ofMillis(50)));

        assertTrue(e.getMessage().startsWith("sh made no progress"), e.getMessage());
        child.waitFor();
    }

    @Test
    void an_interrupt_is_kept() throws IOException {
        Thread.currentThread().interrupt();

        assertEquals(Optional.of("ready"), read("echo ready", Duration.ofDays(1)));
        assertTrue(Thread.interrupted());
    }
}
