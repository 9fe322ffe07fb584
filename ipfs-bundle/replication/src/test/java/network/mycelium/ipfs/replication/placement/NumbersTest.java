package network.mycelium.ipfs.replication.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class NumbersTest {
    private static int level(long reads) {
        return Demand.NONE.next(reads).level();
    }

    @Test
    void the_number_follows_demand_within_two_ticks() {
        Seeds.each(200, seed -> {
            var random = new Random(seed);
            Demand demand = Demand.NONE;
            for (int step = 0; step < 50; step++) {
                long reads = random.nextInt(random.nextInt(1, 500));
                demand = demand.next(reads).next(reads);
                assertThat(demand.level()).isGreaterThanOrEqualTo(level(reads));
                // Within 30 percent of the threshold it may stay where it is.
                assertThat(demand.level()).isLessThanOrEqualTo(level(reads * 10 / 7 + 1));
            }
        });
    }

    @Test
    void demand_that_wavers_changes_the_number_once_at_most() {
        Seeds.each(500, seed -> {
            var random = new Random(seed);
            int around = random.nextInt(1, 400);
            Demand demand = Demand.NONE.next(around).next(around);
            int changes = 0;
            for (int tick = 0; tick < 200; tick++) {
                Demand next = demand.next(Math.round(around * random.nextDouble(0.85, 1.15)));
                changes += next.level() == demand.level() ? 0 : 1;
                demand = next;
            }
            assertThat(changes).as("around " + around).isLessThanOrEqualTo(1);
        });
    }

    @Test
    void no_strategy_goes_below_the_least_number() {
        for (Strategy strategy : Strategy.values()) {
            for (StorageClass storage : StorageClass.values()) {
                for (int demand = 0; demand <= Demand.MAX_LEVEL; demand++) {
                    assertThat(strategy.replicas(storage, demand, Threat.NONE))
                            .isGreaterThanOrEqualTo(storage.replicas());
                }
            }
        }
        assertThat(Strategy.ADAPTIVE.replicas(StorageClass.STANDARD, 1, Threat.HIGH))
                .isEqualTo(8);
        assertThat(Strategy.PERIODIC.replicas(StorageClass.STANDARD, 3, Threat.SEVERE))
                .isEqualTo(3);
    }

    @Test
    void a_network_that_loses_nodes_is_a_threat_until_they_are_back_or_forgotten() {
        Set<PeerId> living = new HashSet<>();
        IntStream.range(0, 10).forEach(i -> living.add(PeerId.ofPublicKey(new byte[] {(byte) i})));
        var losses = new Losses();
        assertThat(losses.tick(living)).isEqualTo(Threat.NONE);
        PeerId first = living.iterator().next();
        living.remove(first);
        assertThat(losses.tick(living)).as("one is nothing unusual").isEqualTo(Threat.NONE);
        PeerId second = living.iterator().next();
        living.remove(second);
        assertThat(losses.tick(living)).isEqualTo(Threat.HIGH);
        living.add(second);
        assertThat(losses.tick(living)).isEqualTo(Threat.NONE);
        living.remove(second);
        assertThat(losses.tick(living)).isEqualTo(Threat.HIGH);
        IntStream.range(0, Losses.TICKS).forEach(i -> losses.tick(living));
        assertThat(losses.tick(living)).isEqualTo(Threat.NONE);
    }
}
