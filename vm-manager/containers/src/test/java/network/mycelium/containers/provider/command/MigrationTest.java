package network.mycelium.containers.provider.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Placement.Preference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A machine goes on where its copy is, and the network has it there from then on.
@Timeout(300)
class MigrationTest {
    private final List<Deployment> signed = new ArrayList<>();
    private final List<String> moved = new ArrayList<>();
    private String runsOn = "A";
    private int asked;
    private int refusals;
    private Runnable meanwhile = () -> {};
    private KnownMachine known;

    private Migration migration(boolean copied) {
        known = new KnownMachine(copied);
        return new Migration(
                known.director,
                known.directing,
                known.places,
                this::answer,
                directive -> signed.add(Directing.document(directive).deployment()),
                null);
    }

    /// Its copy is ready after a while, and its new node settled a moment after it went on there.
    private Object answer(String node, String deployment, String... order) throws IOException {
        asked++;
        if (order[0].equals("migrate")) {
            if (refusals > 0) {
                refusals--;
                throw new IOException("it has no copy that is ready to go on");
            }
            moved.add(node);
            meanwhile.run();
            runsOn = "B";
            asked = 0;
            return Map.of();
        }
        return !node.equals(runsOn)
                ? Map.of("runs", false)
                : node.equals("A")
                        ? Map.of(
                                "runs",
                                true,
                                "settled",
                                true,
                                "state",
                                asked < 4 ? "copies" : "protected",
                                "backup",
                                "B")
                        : Map.of("runs", true, "settled", asked > 3);
    }

    @Test
    void one_with_a_copy_goes_there_and_nothing_is_signed() throws Exception {
        assertThat(migration(true).move("web", "")).isEqualTo("elm");
        assertThat(moved).containsExactly("A");
        assertThat(signed).isEmpty();
    }

    @Test
    void one_without_gets_a_copy_for_that_time_and_stays_where_it_went() throws Exception {
        assertThat(migration(false).move("web", "elm")).isEqualTo("elm");
        assertThat(moved).containsExactly("A");
        assertThat(signed).extracting(Deployment::hasCopy).containsExactly(true, false);
        assertThat(signed.getFirst().placement().prefer())
                .containsExactly(new Preference("A", 50), new Preference("B", 100));
        assertThat(signed.getLast().placement().prefer()).containsExactly(new Preference("B", 100));
    }

    @Test
    void what_is_taken_back_meanwhile_is_not_deployed_again() throws Exception {
        meanwhile = () -> known.directed.clear();
        assertThat(migration(false).move("web", "elm")).isEqualTo("elm");
        assertThat(signed).extracting(Deployment::hasCopy).containsExactly(true);
    }

    @Test
    void a_copy_that_is_not_ready_for_a_moment_is_asked_again() throws Exception {
        refusals = 2;
        assertThat(migration(true).move("web", "")).isEqualTo("elm");
        assertThat(moved).containsExactly("A");
    }

    @Test
    void what_makes_no_sense_changes_nothing() {
        assertThatThrownBy(() -> migration(false).move("web", "oak")).hasMessage("web runs on oak already.");
        assertThatThrownBy(() -> migration(false).move("web", "yew")).hasMessageContaining("there are: oak, elm");
        assertThatThrownBy(() -> migration(false).move("shop", "elm")).hasMessageContaining("no virtual machine");
        runsOn = "";
        assertThatThrownBy(() -> migration(false).move("web", "yew"))
                .as("also while it does not run")
                .hasMessageContaining("there are: oak, elm");
        assertThatThrownBy(() -> migration(false).move("web", "elm")).hasMessageContaining("does not run now");
        assertThat(signed).isEmpty();
    }
}
