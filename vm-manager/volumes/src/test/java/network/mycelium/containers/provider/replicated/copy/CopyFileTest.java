package network.mycelium.containers.provider.replicated.copy;

import static network.mycelium.containers.provider.replicated.copy.CopyFile.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.FlushHistory;
import network.mycelium.containers.core.mirror.FlushHistory.Position;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A copy on its disk, by the section "Checksums" of the protocol.
class CopyFileTest {
    private static final CopyState STATE = new CopyState(5, "oak", 2, true);
    private static final Position FLUSH = new Position(5, -1, 9);
    private static final FlushHistory HISTORY = new FlushHistory(0, List.of(FLUSH), FLUSH);
    private static final int GROUP = 64;

    @TempDir
    Path directory;

    private final AtomicInteger repairsRequested = new AtomicInteger();
    private CopyFile file;

    @BeforeEach
    void create() throws IOException {
        CopyFile.writeState(directory, STATE);
        Files.createFile(directory.resolve(CopyFile.IMAGE));
        file = new CopyFile(directory, repairsRequested::incrementAndGet);
        file.grow((GROUP + 2L) * EXTENT);
        file.state(STATE, HISTORY);
    }

    @AfterEach
    void close() throws IOException {
        file.close();
    }

    /// Nothing is saved that was not saved before.
    private void crash() throws IOException {
        file.close();
        file = new CopyFile(directory, repairsRequested::incrementAndGet);
    }

    private static byte[] extent(int value) {
        byte[] content = new byte[EXTENT];
        Arrays.fill(content, (byte) value);
        return content;
    }

    private void scrub(int... extents) throws IOException {
        IntStream.of(extents).forEach(extent -> file.expect(extent, 7, 7));
        file.save(file.progress());
    }

    /// The first extent should have ones, and has zeros.
    private void damage() {
        file.expect(0, ChecksumFile.of(extent(1)), file.measure(0));
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 1 2", "0, 1048576, 1 2", "1048575, 2, 2", "1048576, 1048576, 0 2", "1048576, 0, 0 1 2"})
    void a_change_erases_the_checksums_of_exactly_the_extents_that_it_touches(long offset, long length, String kept)
            throws IOException {
        scrub(0, 1, 2);

        file.zero(offset, length);

        assertThat(IntStream.range(0, 3)
                        .filter(extent -> file.expected(extent) != ChecksumFile.UNKNOWN)
                        .mapToObj(String::valueOf))
                .containsExactly(kept.split(" "));
    }

    @Test
    void after_a_crash_only_the_groups_that_were_not_written_have_checksums() throws IOException {
        scrub(0, GROUP - 1, GROUP);
        file.write(0, ByteBuffer.allocate(1));

        crash();

        assertThat(Stream.of(0, GROUP - 1, GROUP).map(file::expected))
                .containsExactly(ChecksumFile.UNKNOWN, ChecksumFile.UNKNOWN, 7);
    }

    @Test
    void a_group_that_was_saved_again_is_erased_again() throws IOException {
        scrub(0, 1);
        file.write(0, ByteBuffer.allocate(1));
        file.save(file.progress());
        file.write(EXTENT, ByteBuffer.allocate(1));

        crash();

        assertThat(file.expected(1)).isEqualTo(ChecksumFile.UNKNOWN);
    }

    @Test
    void a_scrub_resumes_with_its_damage_after_a_crash() throws IOException {
        var progress = new ChecksumFile.Progress(1_000, 32, 1);
        damage();
        file.save(progress);

        crash();

        assertThat(file.progress()).isEqualTo(progress);
        assertThat(file.damaged()).containsExactly(0);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void only_content_with_the_right_checksum_repairs_an_extent(int content, boolean repairs) throws IOException {
        damage();

        assertThat(file.repair(0, extent(content))).isEqualTo(repairs);
        assertThat(file.measure(0)).isEqualTo(ChecksumFile.of(extent(repairs ? 1 : 0)));
    }

    @Test
    void a_late_repair_does_not_undo_a_write() throws IOException {
        damage();
        file.write(0, ByteBuffer.wrap(extent(2)));

        assertThat(file.repair(0, extent(1))).isFalse();
        assertThat(file.measure(0)).isEqualTo(ChecksumFile.of(extent(2)));
    }

    @Test
    void a_rebuild_waits_for_one_repair_of_a_damaged_extent() {
        damage();

        assertThat(file.isUsable(0, extent(0))).isFalse();
        assertThat(file.isUsable(0, extent(0))).isFalse();
        assertThat(repairsRequested).hasValue(1);
    }

    @Test
    void a_rebuild_continues_if_no_copy_can_repair_the_extent() {
        damage();
        file.isUsable(0, extent(0));

        file.release(0);

        assertThat(file.isUsable(0, extent(0))).isTrue();
    }

    @Test
    void a_copy_that_is_being_rebuilt_gives_no_snapshot() throws IOException {
        file.state(new CopyState(6, "oak", 1, false), HISTORY);

        assertThatThrownBy(() -> file.snapshot(directory.resolve("snapshot"))).hasMessageContaining("being rebuilt");
    }

    @Test
    void the_history_of_the_most_writers_outlasts_a_crash() throws IOException {
        var longest = new FlushHistory(1, Collections.nCopies(FlushHistory.MAX_WRITERS, FLUSH), FLUSH);
        file.advance(longest);
        file.sync();

        crash();

        assertThat(file.history()).isEqualTo(longest);
    }

    @Test
    void a_torn_history_claims_no_flush() throws IOException {
        byte[] stored = Files.readAllBytes(directory.resolve(HistoryFile.NAME));
        stored[40] ^= 1;
        Files.write(directory.resolve(HistoryFile.NAME), stored);

        crash();

        assertThat(file.history()).isEqualTo(FlushHistory.unknown(STATE.version()));
    }

    /// The history is written before the state, so it may be ahead. An earlier release raises only the state.
    @ParameterizedTest
    @CsvSource({"4, 9, true", "5, 1, true", "5, 2, true", "5, 3, false", "6, 1, false"})
    void a_history_counts_unless_the_state_is_later(long version, long serial, boolean counts) throws IOException {
        assertThat(HistoryFile.read(directory, new CopyState(version, "oak", serial, true)))
                .isEqualTo(counts ? Optional.of(HISTORY) : Optional.empty());
    }
}
