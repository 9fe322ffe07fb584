package network.mycelium.containers.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import network.mycelium.support.deadline.ProcessTimeout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ToolTest {
    @Test
    @Timeout(300)
    void ends_a_program_that_says_nothing() {
        assertThatThrownBy(() ->
                        Tool.run(List.of("sleep", "1000"), new byte[0], new ProcessTimeout(Duration.ofSeconds(1))))
                .isInstanceOf(IOException.class)
                .hasMessage("sleep timed out: no progress for 1 s");
    }

    @Test
    void gives_input_and_tells_what_failed() throws IOException {
        assertThat(Tool.run(List.of("cat"), "words".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("words");
        assertThatThrownBy(() -> Tool.run(List.of("cat", "/nowhere")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cat /nowhere: ")
                .hasMessageContaining("No such file");
    }
}
