package network.mycelium.bft.core.simplex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import network.mycelium.bft.core.Votes;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.bft.core.message.JournalRecord.Begun;
import network.mycelium.bft.core.message.JournalRecord.Saved;
import network.mycelium.bft.core.message.Message.Cast;
import network.mycelium.bft.core.message.Message.CatchUp;
import network.mycelium.bft.core.message.Message.Certified;
import network.mycelium.bft.core.message.Message.Decided;
import network.mycelium.bft.core.message.Message.Standing;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Vote;
import org.junit.jupiter.api.Test;

/// What a validator knows of its promises after it stopped at any moment.
class RestartTest {
    /// Only the last final block is kept, so who is late gets a snapshot.
    private static final SimplexConfig FORGETFUL = new SimplexConfig(Duration.ofMillis(100), 100, 0, 1 << 20, 100);

    @Test
    void a_snapshot_that_was_cut_off_leaves_all_votes_in_force() {
        Decided decided = Lone.decided(1, 2);
        var before = new Lone(FORGETFUL, List.of());
        before.hears(1, decided);
        before.hears(3, new Cast(Lone.vote(3, Subject.nullify(3))));
        assertThat(before.votes()).contains(Subject.nullify(3));
        int synced = before.journal.size();
        before.hears(1, new CatchUp(0, 0, 0));
        assertThat(before.journal.subList(synced, before.journal.size())).hasAtLeastOneElementOfType(Saved.class);

        Block next = Lone.decided(1, 2, 3).blocks().getLast();
        for (int length = synced; length <= before.journal.size(); length++) {
            var after = new Lone(FORGETFUL, before.journal.subList(0, length));
            assertThat(after.status().decided()).isEqualTo(decided.blocks().getLast());
            assertThat(after.status().votes()).isTrue();
            var notarization = Lone.certificate(new Subject(Kind.NOTARIZE, 3, next.hash()));
            after.hears(3, new Certified(notarization, Optional.of(next)));
            assertThat(after.votes())
                    .as("with %d records", length)
                    .noneMatch(vote -> vote.view() == 3 && vote.kind() == Kind.FINALIZE);
        }
    }

    @Test
    void the_journal_tells_first_whose_it_is_and_that_of_another_epoch_is_refused() {
        assertThat(new Lone().journal).containsExactly(new Begun(Lone.FOUR.epoch(), true));
        var other = List.<JournalRecord>of(new Begun(Lone.FIRST.hash(), true));
        assertThatThrownBy(() -> new Lone(SimplexConfig.DEFAULT, other)).hasMessageContaining("journal is of epoch");
    }

    /// As a busy validator does that is killed before its first snapshot.
    private static void decide(Lone validator, List<Block> blocks) {
        for (Block block : blocks) {
            var last = new Subject(Kind.FINALIZE, block.view(), block.hash());
            validator.hears(1, new Decided(List.of(block), Lone.certificate(last)));
        }
    }

    @Test
    void a_long_journal_takes_no_more_memory_than_its_last_views_and_does_not_grow_for_ever() {
        // Each of these blocks counts about a kilobyte.
        var config = new SimplexConfig(Duration.ofMillis(100), 1 << 20, 16 << 20, 100_000, 1 << 20);
        List<Block> blocks =
                Lone.decided(LongStream.rangeClosed(1, 120).toArray()).blocks();
        var before = new Lone(config, List.of());
        decide(before, blocks.subList(0, 60));
        assertThat(before.journal).noneMatch(Saved.class::isInstance);

        var after = new Lone(config, before.journal);
        assertThat(after.status().decided()).isEqualTo(blocks.get(59));
        assertThat(after.mostDecided).isEqualTo(1);

        decide(after, blocks.subList(60, 120));
        assertThat(after.journal).anyMatch(Saved.class::isInstance);
    }

    private static Standing reminder(Vote vote) {
        return new Standing(1, 0, false, Optional.of(vote));
    }

    @Test
    void a_validator_that_is_shown_a_vote_that_its_journal_lacks_abstains_also_after_a_restart() {
        var before = new Lone();
        List<JournalRecord> snapshot = List.copyOf(before.journal);
        before.hears(1, new Cast(Lone.vote(1, Subject.nullify(1))));
        Vote given = Lone.vote(0, Subject.nullify(1));
        assertThat(before.votes()).containsExactly(given.subject());

        var restarted = new Lone(SimplexConfig.DEFAULT, before.journal);
        restarted.hears(2, reminder(given));
        restarted.hears(2, reminder(Lone.vote(2, Subject.nullify(9))));
        restarted.hears(2, reminder(new Vote(Subject.nullify(9), 0, given.signature())));
        assertThat(restarted.status().votes())
                .as("a known, a foreign and a forged vote")
                .isTrue();

        var rolledBack = new Lone(SimplexConfig.DEFAULT, snapshot);
        rolledBack.hears(2, reminder(given));
        Block block = Lone.decided(1).blocks().getFirst();
        var notarization = Lone.certificate(new Subject(Kind.NOTARIZE, 1, block.hash()));
        rolledBack.hears(1, new Certified(notarization, Optional.of(block)));
        assertThat(rolledBack.votes())
                .as("finalizing view 1 would contradict its lost vote")
                .isEmpty();
        assertThat(new Lone(SimplexConfig.DEFAULT, rolledBack.journal).status().votes())
                .isFalse();
    }

    @Test
    void a_validator_that_reports_an_old_position_is_reminded_of_its_latest_vote() {
        var peer = new Lone();
        peer.hears(1, Lone.decided(1, 2));
        peer.hears(2, new Standing(3, 2));
        peer.hears(3, new Standing(1, 0));
        peer.hears(3, reminder(Lone.vote(0, Subject.nullify(2))));
        assertThat(peer.sent)
                .filteredOn(sent -> sent.message() instanceof Standing standing
                        && standing.reminder().isPresent())
                .singleElement()
                .satisfies(sent -> {
                    Vote vote = ((Standing) sent.message()).reminder().orElseThrow();
                    assertThat(List.of(sent.to(), vote.signer())).containsExactly(3, 3);
                    assertThat(vote.subject().view()).isEqualTo(2);
                });
    }

    @Test
    void a_validator_that_caught_up_is_reminded_once_more_in_case_the_reminder_was_lost() {
        var peer = new Lone();
        peer.hears(1, Lone.decided(1, 2));
        peer.hears(3, new Standing(1, 0));
        peer.sent.clear();
        peer.hears(3, new Standing(3, 2));
        peer.hears(3, new Standing(3, 2));
        assertThat(peer.sent)
                .filteredOn(sent -> Votes.isReminder(sent.message()))
                .hasSize(1);

        var caughtUp = new Lone();
        caughtUp.hears(1, Lone.decided(1, 2));
        caughtUp.hears(1, reminder(Lone.vote(0, Subject.nullify(2))));
        assertThat(caughtUp.status().votes()).isFalse();
    }
}
