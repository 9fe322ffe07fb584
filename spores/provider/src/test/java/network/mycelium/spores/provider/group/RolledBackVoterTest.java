package network.mycelium.spores.provider.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.provider.group.SimulatedStore.Replica;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// A voter's disk goes back in time, and the only other voter with the later writes is away for too long.
class RolledBackVoterTest {
    private static List<String> write(SimulatedStore store, String prefix, Random random) {
        List<String> acknowledged = new ArrayList<>();
        for (int left = 1 + random.nextInt(8); left > 0; left--) {
            if (store.write(prefix + left)) {
                acknowledged.add(prefix + left);
            }
            store.advance(random.nextInt(3));
        }
        return acknowledged;
    }

    private static void disturb(SimulatedStore store, Random random, boolean compacts) {
        for (int elections = random.nextInt(3); elections > 0; elections--) {
            Replica leader = store.leader().orElseThrow();
            leader.machine.crash();
            leader.machine.start();
            store.advance(30);
        }
        store.nodes.stream()
                .filter(node -> compacts && node.machine.isUp() && random.nextBoolean())
                .forEach(Replica::compact);
    }

    /// @return the writes that the group lost
    private static List<String> diverge(SimulatedStore store, Random random, boolean compacts) {
        List<String> acknowledged = write(store, "before", random);
        Replica holder = store.nodes.get(0);
        Replica victim = store.nodes.get(1);
        Replica lagging = store.nodes.get(2);
        List<JournalRecord> snapshot = victim.disk.read();
        lagging.machine.crash();
        store.advance(30);
        disturb(store, random, compacts);
        acknowledged.addAll(write(store, "since", random));
        disturb(store, random, compacts);
        store.advance(6);

        if (random.nextBoolean()) {
            holder.machine.crash();
        }
        store.links.side(holder.machine.number(), 1);
        victim.machine.crash();
        victim.restored = snapshot;
        victim.machine.start();
        lagging.machine.start();
        store.advance(30);
        acknowledged.addAll(write(store, "after", random));
        disturb(store, random, compacts);
        store.advance(6);

        store.links.heal();
        holder.machine.start();
        store.advance(60);
        assertThat(store.write("end")).as("the group continues unaided").isTrue();
        store.advance(5);
        Set<String> kept = SimulatedStore.keys(holder.state);
        assertThat(store.nodes)
                .allSatisfy(node -> assertThat(SimulatedStore.keys(node.state)).isEqualTo(kept));
        acknowledged.removeAll(kept);
        assertThat(acknowledged).as("the two histories are not merged").isNotEmpty();
        return acknowledged;
    }

    @Test
    void the_voters_agree_again_and_report_the_writes_of_the_other_history() {
        Seeds.each(200, seed -> {
            var store = new SimulatedStore(2 * seed);
            List<String> lost = diverge(store, new Random(seed), false);
            assertThat(store.reported).containsAll(lost);
        });
    }

    @Test
    void those_writes_are_retained_also_if_logs_were_compacted() {
        Seeds.each(200, seed -> {
            var store = new SimulatedStore(2 * seed);
            List<String> lost = diverge(store, new Random(seed), true);
            assertThat(store.retained).containsAll(lost);
        });
    }

    @Test
    void a_majority_that_only_restarted_reports_nothing() {
        Seeds.each(50, seed -> {
            var store = new SimulatedStore(2 * seed);
            List<String> acknowledged = write(store, "before", new Random(seed));
            Replica late = store.leader().orElseThrow();
            store.links.side(late.machine.number(), 1);
            assertThat(store.write("never committed")).isFalse();
            store.nodes.forEach(node -> node.machine.crash());
            store.nodes.forEach(node -> node.machine.start());
            store.advance(20);
            assertThat(store.write("after")).isTrue();

            store.links.heal();
            store.advance(20);
            assertThat(SimulatedStore.keys(late.state))
                    .containsAll(acknowledged)
                    .contains("after");
            assertThat(store.reported).isEmpty();
        });
    }
}
