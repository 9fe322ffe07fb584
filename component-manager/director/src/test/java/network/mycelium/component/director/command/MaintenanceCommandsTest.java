package network.mycelium.component.director.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MaintenanceCommandsTest {
    @Test
    void the_end_is_shown_in_whole_seconds() {
        var shown = MaintenanceCommands.status(Instant.parse("2030-01-01T10:20:30.123456789Z"), "", List.of());
        assertThat(shown.text()).isEqualTo("In maintenance until 2030-01-01T10:20:30Z.\nThe node is drained.");
    }
}
