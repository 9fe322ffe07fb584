package network.mycelium.support.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JournalTest {
    private final List<String> persisted = new ArrayList<>();
    private final List<String> ran = new ArrayList<>();
    private final Journal<String> journal = new Journal<>(
            (records, position) -> persisted.add(records + "@" + position),
            "vote"::equals,
            record -> record.equals("entry") ? 100 : 0);

    @Test
    void an_action_waits_only_for_the_records_before_it() {
        journal.whenSynced(() -> ran.add("nothing written"));
        journal.write("entry");
        journal.whenSynced(() -> ran.add("first"));
        journal.write("entry");
        journal.whenSynced(() -> ran.add("second"));
        assertThat(ran).containsExactly("nothing written");
        journal.synced(1);
        assertThat(ran).containsExactly("nothing written", "first");
        journal.synced(2);
        assertThat(ran).containsExactly("nothing written", "first", "second");
    }

    @Test
    void records_of_one_turn_form_one_batch() {
        journal.write("vote");
        journal.write("entry");
        journal.flush();
        journal.flush();
        journal.write("entry");
        journal.flush();
        assertThat(persisted).containsExactly("[vote, entry]@2", "[entry]@3");
    }

    @Test
    void a_message_waits_for_votes_but_not_for_later_entries() {
        journal.write("vote");
        journal.write("entry");
        journal.whenVotesSynced(() -> ran.add("deferred"));
        assertThat(journal.votesSynced()).isFalse();
        assertThat(ran).isEmpty();
        journal.synced(1);
        journal.whenVotesSynced(() -> ran.add("at once"));
        assertThat(journal.votesSynced()).isTrue();
        assertThat(ran).containsExactly("deferred", "at once");
    }

    @Test
    void a_message_does_not_overtake_a_deferred_action() {
        journal.write("entry");
        journal.whenSynced(() -> ran.add("first"));
        journal.whenVotesSynced(() -> ran.add("second"));
        assertThat(ran).isEmpty();
        journal.synced(1);
        assertThat(ran).containsExactly("first", "second");
    }

    @Test
    void it_counts_the_bytes_that_wait_for_the_disk() {
        List.of("entry", "vote", "entry").forEach(journal::write);
        assertThat(journal.unsyncedBytes()).isEqualTo(200);
        journal.synced(2);
        assertThat(journal.unsyncedBytes()).isEqualTo(100);
        journal.synced(3);
        assertThat(journal.unsyncedBytes()).isZero();
    }
}
