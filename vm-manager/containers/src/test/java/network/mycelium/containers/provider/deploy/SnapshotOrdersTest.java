package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.runtime.RuntimeFault;
import org.junit.jupiter.api.Test;

/// Orders about snapshots reach the nodes that have them.
class SnapshotOrdersTest {
    private static final String THEN = "2026-12-24T12:00:00Z";

    private final List<String> asked = new ArrayList<>();
    private final KnownMachine known = new KnownMachine(false);
    private final SnapshotOrders orders =
            new SnapshotOrders(known.director, known.directing, known.places, this::answer);

    /// It runs on A, which has `new`; B, where it ran before, has `old`.
    private Object answer(String node, String deployment, String... order) throws RuntimeFault, IOException {
        String words = node + ": " + deployment + " " + String.join(" ", order);
        if (!order[0].equals("snapshots")) {
            asked.add(words);
            if (order[0].equals("snapshot") && order[1].equals("large")) {
                throw new RuntimeFault("it may take 60 MiB");
            }
            return Map.of("machine", deployment, "snapshot", order[1], "bytes", 5L << 20, "pauseMillis", 30L);
        }
        return switch (node) {
            case "A" -> List.of(told("new"));
            case "B" -> List.of(told("old"));
            case "C" -> throw new IOException("it is silent");
            default -> throw new AssertionError("Nothing runs there");
        };
    }

    private static Map<String, Object> told(String name) {
        return Map.of("machine", "web", "snapshot", name, "taken", THEN, "bytes", 7L);
    }

    @Test
    void one_is_taken_where_the_machine_runs() throws Exception {
        assertThat(orders.take("web", "one").text())
                .isEqualTo("The snapshot one of web is on oak: 5 MiB. The VM was paused for 30 ms.");
        assertThat(asked).containsExactly("A: web snapshot one");
        assertThatThrownBy(() -> orders.take("web", "large"))
                .hasMessage("web has no snapshot large: it may take 60 MiB.");
    }

    @Test
    void those_of_all_nodes_are_listed_and_who_is_silent_is_told() throws Exception {
        var out = new ByteArrayOutputStream();
        assertThat(orders.list("", new PrintStream(out, true, StandardCharsets.UTF_8))
                        .rows())
                .containsExactly(
                        List.of("web", "new", Instant.parse(THEN), 7L, "oak"),
                        List.of("web", "old", Instant.parse(THEN), 7L, "elm"));
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("ash did not report its snapshots: it is silent");
    }

    @Test
    void a_machine_goes_back_only_where_the_snapshot_is() throws Exception {
        assertThat(orders.restore("web", "new")).isEqualTo("web resumed from snapshot new, taken at " + THEN + ".");
        assertThatThrownBy(() -> orders.restore("web", "old"))
                .hasMessage("The snapshot old is on elm, and web runs on oak; `vm migrate` moves it.");
        assertThatThrownBy(() -> orders.restore("web", "other")).hasMessageContaining("there are: new, old");
        assertThat(asked).containsExactly("A: web restore new");
    }

    @Test
    void one_is_deleted_wherever_it_is() throws Exception {
        orders.delete("web", "old");
        assertThat(asked).containsExactly("B: web delete-snapshot old");
    }

    @Test
    void what_makes_no_sense_is_asked_of_nobody() {
        assertThatThrownBy(() -> orders.take("web", "../one")).hasMessageContaining("1 to 63 letters");
        assertThatThrownBy(() -> orders.take("shop", "one")).hasMessageContaining("shop is not a VM");
        assertThatThrownBy(() -> orders.restore("db", "one")).hasMessageContaining("There is no deployment db");
        assertThat(asked).isEmpty();
    }
}
