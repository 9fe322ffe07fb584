package network.mycelium.spores.core.raft;

import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Entry.Kind;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;
import org.junit.jupiter.api.Test;

class MembershipsTest {
    private static final Configuration ONE = Configuration.of("a");
    private static final Configuration TWO = Configuration.of("a", "b");
    private static final Configuration THREE = Configuration.of("a", "b", "c");

    private final Memberships memberships = new Memberships(Snapshot.first(ONE));

    private void put(long index, Configuration configuration) {
        memberships.put(new Entry(index, 1, Kind.CONFIGURATION, configuration.encode()));
    }

    @Test
    void the_latest_counts_until_its_entry_is_replaced() {
        put(3, TWO);
        put(7, THREE);
        assertThat(memberships.latest()).isEqualTo(THREE);
        assertThat(memberships.at(6)).isEqualTo(TWO);
        memberships.put(new Entry(5, 2, Kind.COMMAND, new byte[0]));
        assertThat(memberships.latest()).isEqualTo(TWO);
        assertThat(memberships.latestIndex()).isEqualTo(3);
    }

    @Test
    void a_snapshot_has_the_configuration_of_its_entry_and_later_ones_stay_with_the_log() {
        put(3, TWO);
        put(7, THREE);
        memberships.restore(new Snapshot(5, 1, TWO, new byte[0]), 9);
        assertThat(memberships.latest()).isEqualTo(THREE);
        memberships.restore(new Snapshot(6, 1, TWO, new byte[0]), 6);
        assertThat(memberships.latest()).isEqualTo(TWO);
    }
}
