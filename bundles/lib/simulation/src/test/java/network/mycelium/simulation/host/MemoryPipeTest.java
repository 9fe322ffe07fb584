package network.mycelium.simulation.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class MemoryPipeTest {
    @Test
    void a_close_during_a_reset_does_not_look_like_a_clean_end() {
        var in = new MemoryPipe(() -> true);
        MemoryPipe out = in.reverse();
        var reset = new IOException("reset");

        in.fail(reset);
        out.end();

        assertThatThrownBy(() -> out.read(new byte[1], 0, 1, 0)).isSameAs(reset);
    }
}
