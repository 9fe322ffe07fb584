package network.mycelium.node.provider.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import network.mycelium.node.provider.ask.Registry;
import network.mycelium.node.status.StatusLine;
import org.junit.jupiter.api.Test;

class StatusBoardTest {
    private final StatusBoard board = new StatusBoard(Registry.with(null));

    private static StatusLine line(String name, Object value, String report) {
        return new StatusLine() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Object value() {
                return value;
            }

            @Override
            public String report() {
                return report;
            }
        };
    }

    @Test
    void lines_of_all_bundles_are_put_together_and_the_first_of_a_name_counts() {
        // As the registry gives them: the one that came first is the last.
        board.lines = List.of(line("blocks", 7, ""), line("votes", "none", ""), line("blocks", 3, ""));
        assertThat(board.lines()).isEqualTo(Map.of("blocks", 3, "votes", "none"));
    }

    @Test
    void one_that_fails_is_named_and_the_others_are_shown() {
        board.lines = List.of(
                StatusLine.of("bad", () -> {
                    throw new IllegalStateException("broken");
                }),
                StatusLine.of("good", () -> 1));
        assertThat(board.lines()).containsEntry("good", 1).hasSize(2);
        assertThat(board.lines().values().toString()).contains("its status is not known: broken");
    }

    @Test
    void the_network_is_told_short_texts_of_some_lines() {
        board.lines =
                List.of(line("silent", 1, ""), line("long", 1, "x".repeat(1000)), line("blocks", 3, " 3 blocks "));
        await().until(() -> !board.report().isEmpty());
        assertThat(board.report()).containsOnlyKeys("blocks", "long").containsEntry("blocks", "3 blocks");
        assertThat(board.report().get("long")).hasSize(StatusLine.MAX_REPORT);
    }
}
