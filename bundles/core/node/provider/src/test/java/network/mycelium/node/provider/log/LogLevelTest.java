package network.mycelium.node.provider.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LogLevelTest {
    @Test
    void the_names_that_format_1_took_are_aliases() {
        assertThat(Stream.of("SEVERE", "warning", "CONFIG", "fine", "FINER", "FINEST")
                        .map(name -> LogLevel.parse(name)))
                .containsExactly(
                        LogLevel.ERROR,
                        LogLevel.WARNING,
                        LogLevel.DEBUG,
                        LogLevel.DEBUG,
                        LogLevel.TRACE,
                        LogLevel.TRACE);
    }
}
