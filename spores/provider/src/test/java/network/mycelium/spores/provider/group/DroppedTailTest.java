package network.mycelium.spores.provider.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.raft.log.DurableState;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.JournalRecord.Ballot;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.StoreCodec;
import network.mycelium.spores.provider.raft.Position;
import network.mycelium.spores.provider.raft.TestGroup;
import network.mycelium.spores.provider.surroundings.Founding;
import org.junit.jupiter.api.Test;

class DroppedTailTest {
    private static final String MEMBER = TestGroup.id(1) + "#0a1b2c3d";

    private static Entry entry(long index, long term, String key) {
        var put = Transaction.of(new Put(key, new byte[1], false));
        return new Entry(index, term, Entry.Kind.COMMAND, StoreCodec.encode(new Command.Commit(1, index, index, put)));
    }

    @Test
    void what_was_never_acknowledged_is_told_key_by_key() {
        DurableState state = DurableState.replay(
                Snapshot.first(Configuration.of(MEMBER)),
                List.of(new Ballot(1, ""), entry(1, 1, "kept"), entry(2, 1, "lost"), entry(3, 2, "lost too")));
        assertThat(DroppedTail.of(new Founding(2, MEMBER, new Position(1, 1)), state))
                .containsExactly("2 put lost", "3 put lost too");
        assertThat(DroppedTail.of(new Founding(2, MEMBER, new Position(2, 3)), state))
                .isEmpty();
    }
}
