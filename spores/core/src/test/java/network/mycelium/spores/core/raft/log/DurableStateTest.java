package network.mycelium.spores.core.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.spores.core.raft.log.Entry.Kind;
import network.mycelium.spores.core.raft.log.JournalRecord.Ballot;
import network.mycelium.spores.core.raft.membership.Configuration;
import org.junit.jupiter.api.Test;

class DurableStateTest {
    private static final Snapshot FIRST = Snapshot.first(Configuration.of("a"));

    private static Entry entry(long index, long term) {
        return new Entry(index, term, Kind.COMMAND, new byte[0]);
    }

    private static List<Long> indexes(JournalRecord... journal) {
        return DurableState.replay(FIRST, List.of(journal)).entries().stream()
                .map(Entry::index)
                .toList();
    }

    @Test
    void an_empty_journal_gives_the_beginning() {
        DurableState state = DurableState.replay(FIRST, List.of());
        assertThat(state.ballot()).isEqualTo(new Ballot(0, ""));
        assertThat(state.snapshot()).isEqualTo(FIRST);
    }

    @Test
    void the_last_ballot_counts() {
        assertThat(DurableState.replay(FIRST, List.of(new Ballot(1, "a"), new Ballot(2, ""), new Ballot(2, "b")))
                        .ballot())
                .isEqualTo(new Ballot(2, "b"));
    }

    @Test
    void an_entry_of_another_term_replaces_what_followed() {
        assertThat(indexes(entry(1, 1), entry(2, 1), entry(3, 1), entry(2, 2))).containsExactly(1L, 2L);
    }

    @Test
    void an_entry_written_again_takes_nothing_away() {
        assertThat(indexes(entry(1, 1), entry(2, 1), entry(3, 1), entry(2, 1))).containsExactly(1L, 2L, 3L);
    }

    @Test
    void a_torn_snapshot_of_the_journal_loses_nothing() {
        var snapshot = new Snapshot(2, 1, Configuration.of("a"), new byte[0]);
        JournalRecord[] whole = {
            new Ballot(1, "a"),
            entry(1, 1),
            entry(2, 1),
            entry(3, 1),
            entry(4, 1),
            snapshot,
            new Ballot(1, "a"),
            entry(3, 1)
        };
        for (int length = 5; length <= whole.length; length++) {
            DurableState state = DurableState.replay(FIRST, List.of(whole).subList(0, length));
            assertThat(state.ballot()).isEqualTo(new Ballot(1, "a"));
            assertThat(state.entries().getLast().index()).isEqualTo(4);
        }
    }
}
