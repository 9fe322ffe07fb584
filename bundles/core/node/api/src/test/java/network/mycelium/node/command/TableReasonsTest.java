package network.mycelium.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TableReasonsTest {
    @Test
    void a_reason_in_the_last_column_keeps_its_cause_and_other_cells_show_their_cut() {
        String reason = "wrapped ".repeat(30) + "no disk";
        for (String column : List.of("problem", "outcome", "what", "not followed", "not understood")) {
            assertThat(Table.of("name", column).row("a", reason).text()).endsWith("no disk");
        }
        assertThat(Table.of("name", "settings").row("a", reason).text()).endsWith("…");
    }
}
