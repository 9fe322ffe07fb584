package network.mycelium.bft.provider.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import network.mycelium.bft.core.simulation.FakeSignatures;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.storage.provider.disk.FolderDisk;
import network.mycelium.storage.provider.log.SegmentedLog;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A validator votes only if it has every vote that it ever gave.
class EpochJournalTest {
    // Shared, so that a reopened log never repeats a salt.
    private static final Random SALTS = new Random(Seeds.first());
    private static final Key KEY = FakeSignatures.key(1);
    private static final Key NEXT_KEY = FakeSignatures.key(2);
    private static final Optional<Hash> BACKUP = Optional.of(Hash.sha256(new byte[] {101}));

    @TempDir
    Path folder;

    private SegmentedLog journal;
    private SegmentedLog beginnings;

    @BeforeEach
    void open() throws IOException {
        journal = log("journal");
        beginnings = log("beginnings");
    }

    @AfterEach
    void close() {
        journal.close();
        beginnings.close();
    }

    private SegmentedLog log(String name) throws IOException {
        return SegmentedLog.open(FolderDisk.at(folder.resolve(name)), 1 << 20, SALTS::nextLong);
    }

    private boolean mayVote(int epoch, Key key, Optional<Hash> restored) {
        return new EpochJournal(journal, marks(), epoch(epoch), key, restored).mayVote();
    }

    private VoteMarks marks() {
        return new VoteMarks(folder.resolve("state/bft-votes"));
    }

    private static Hash epoch(int number) {
        return Hash.sha256(new byte[] {(byte) number});
    }

    @Test
    void the_key_of_a_restored_node_votes_no_more_and_its_next_one_does() {
        assertThat(mayVote(1, KEY, Optional.empty())).isTrue();
        assertThat(mayVote(1, KEY, BACKUP)).isFalse();
        assertThat(mayVote(2, KEY, BACKUP)).as("an epoch that it does not know").isFalse();
        assertThat(mayVote(2, NEXT_KEY, BACKUP)).isTrue();
        Optional<Hash> again = Optional.of(Hash.sha256(new byte[] {102}));
        assertThat(mayVote(2, NEXT_KEY, again)).as("restored once more").isFalse();
    }

    @Test
    void marks_of_an_earlier_version_are_taken_over() {
        beginnings.append(ByteBuffer.allocate(2 * Hash.SIZE)
                .put(epoch(1).bytes())
                .put(KEY.point().bytes())
                .array());

        marks().migrate(beginnings);

        assertThat(mayVote(1, KEY, Optional.empty())).isFalse();
        assertThat(mayVote(2, KEY, Optional.empty())).isTrue();
    }

    @Test
    void a_damaged_file_of_marks_is_not_taken_for_an_empty_one() throws IOException {
        marks().add(epoch(1), KEY);
        Files.writeString(folder.resolve("state/bft-votes"), "");

        assertThatThrownBy(this::marks).hasMessageContaining("bft-votes is damaged");
    }
}
