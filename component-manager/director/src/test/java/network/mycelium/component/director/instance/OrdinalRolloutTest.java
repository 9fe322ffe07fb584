package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Director.Running;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import org.junit.jupiter.api.Test;

/// Which ordinal may restart, given the state of all.
class OrdinalRolloutTest {
    private static final Directive DB = SimulatedInstances.stacked("db", 3, 10, ReplicaLayout.ORDINALS);
    private static final Rollout UPDATE = Rollout.ofSettings(Map.of("pid~db/document", "old"), 1, 25, 10, 0);

    private final OrdinalRollout rollout = new OrdinalRollout();

    /// @param states of the ordinals from 0, each `old STATE`, `new STATE` or empty
    private List<Integer> due(Directive directive, int seconds, String... states) {
        List<Directive> ordinals = Ordinals.expand(directive);
        Map<String, Running> reports = new HashMap<>();
        for (int i = 0; i < states.length; i++) {
            Directive one = ordinals.get(i);
            if (!states[i].isEmpty()) {
                String version = states[i].startsWith("new") ? Revisions.of(one.settings()) : "0.0.0.old";
                reports.put(one.key(), new Running(one.key(), version, states[i].substring("new ".length()), ""));
            }
        }
        rollout.look(ordinals, reports, seconds * 1000L);
        return IntStream.range(0, 3)
                .filter(i -> rollout.isDue(ordinals.get(i).key()))
                .boxed()
                .toList();
    }

    @Test
    void the_next_one_waits_for_the_window_and_for_a_missing_one() {
        Directive update = DB.with(UPDATE);

        assertThat(due(update, 0, "old ACTIVE", "old ACTIVE", "new ACTIVE")).isEmpty();
        assertThat(due(update, 10, "old ACTIVE", "old ACTIVE", "new ACTIVE")).containsExactly(1);
        assertThat(due(update, 11, "", "old ACTIVE", "new ACTIVE")).isEmpty();
        assertThat(rollout.course()).isEqualTo("2 of 3 have changed; waits until db.0 is healthy");
        assertThat(due(DB.with(UPDATE.paused(true)), 12, "old ACTIVE", "old ACTIVE", "new ACTIVE"))
                .isEmpty();
    }

    @Test
    void failed_ones_go_first_but_not_to_a_revision_that_has_failed() {
        Directive update = DB.with(UPDATE);

        assertThat(due(update, 0, "old FAILED", "old ACTIVE", "old ACTIVE")).containsExactly(0);
        assertThat(due(update, 0, "old FAILED", "old FAILED", "old STARTING")).containsExactly(0, 1, 2);
        assertThat(due(update, 0, "old FAILED", "", "new FAILED")).isEmpty();
        assertThat(due(DB, 0, "new FAILED", "new ACTIVE", "old FAILED")).containsExactly(2);
    }
}
