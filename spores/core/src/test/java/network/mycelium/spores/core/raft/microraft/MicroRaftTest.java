package network.mycelium.spores.core.raft.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The simulation finds a known fault in another implementation: after some partitions MicroRaft 0.7 has followers that
/// never catch up, though all links are healed. An old leader whose log is a snapshot and entries of its own refuses
/// the next one for ever; later versions mend it.
class MicroRaftTest {
    private static final int PARTITIONS = 12;
    private static final Duration HEALED = Duration.ofSeconds(60);

    /// @return what each node has applied a minute after healing
    private static List<Long> survive(long seed) {
        var group = new MicroRaftGroup(seed);
        group.simulation.run(Duration.ofSeconds(10));
        Random random = group.simulation.random();
        for (int i = 0; i < PARTITIONS; i++) {
            List<Integer> nodes = new ArrayList<>(
                    IntStream.rangeClosed(1, MicroRaftGroup.NODES).boxed().toList());
            Collections.shuffle(nodes, random);
            int side = 1 + random.nextInt(2);
            nodes.forEach(node -> group.links.side(node, 0));
            nodes.subList(0, side).forEach(node -> group.links.side(node, 1));
            group.simulation.run(Duration.ofMillis(2_000 + random.nextInt(15_000)));
        }
        group.links.heal();
        group.simulation.run(HEALED);
        group.stopClients();
        group.simulation.run(Duration.ofSeconds(5));
        return group.applied();
    }

    @Test
    void most_partitions_do_no_harm() {
        assertThat(new HashSet<>(survive(1))).hasSize(1);
    }

    /// The seeds 2507, 2549, 2841 and 2902 show the same fault.
    @Test
    void some_partitions_leave_followers_behind_for_ever() {
        assertThat(survive(1_922)).containsExactly(370L, 370L, 420L, 370L, 420L);
    }
}
