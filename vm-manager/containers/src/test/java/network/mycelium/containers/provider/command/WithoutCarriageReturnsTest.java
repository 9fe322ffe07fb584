package network.mycelium.containers.provider.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class WithoutCarriageReturnsTest {
    @Test
    void the_lines_of_a_console_end_in_a_line_feed() throws IOException {
        var shown = new ByteArrayOutputStream();
        var console = new WithoutCarriageReturns(shown);

        console.write("-é\r\nlogin:\r-".getBytes(UTF_8), 1, 11);
        console.write('\r');
        console.write('\n');

        assertThat(shown.toString(UTF_8)).isEqualTo("é\nlogin:\n");
    }
}
