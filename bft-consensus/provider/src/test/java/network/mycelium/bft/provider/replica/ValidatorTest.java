package network.mycelium.bft.provider.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.bft.core.simplex.SimplexConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Validators with real threads, logs and signatures.

class ValidatorTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    /// A journal this small is soon replaced by a snapshot, and blocks are soon gone.
    private static final SimplexConfig SHORT =
            new SimplexConfig(Duration.ofMillis(100), 1 << 20, 2_000, 4_000, 1 << 20);

    @TempDir
    Path folder;

    private static void awaitAll(TestValidators all, long number) {
        await().atMost(SOON).pollInterval(Duration.ofMillis(5)).until(() -> all.allHave(number));
    }

    private static void order(TestValidators all, long first, long last) {
        for (long number = first; number <= last; number++) {
            all.askAll(number);
            awaitAll(all, number);
        }
    }

    @Test
    void four_agree_and_one_that_looks_on_learns_it() throws Exception {
        try (var all = new TestValidators(folder, 4, SimplexConfig.DEFAULT)) {
            all.start(4);
            order(all, 1, 20);

            assertThat(all.get(0).status().votes()).isTrue();
            assertThat(all.get(4).status().votes()).isFalse();
        }
    }

    @Test
    void all_go_on_where_they_were_after_a_power_cut() throws Exception {
        try (var all = new TestValidators(folder, 4, SHORT)) {
            order(all, 1, 30);
            for (int place = 0; place < 4; place++) {
                all.kill(place);
            }
            for (int place = 0; place < 4; place++) {
                all.start(place);
            }
            awaitAll(all, 30);
            order(all, 31, 35);

            assertThat(all.get(2).status().votes()).isTrue();
        }
    }

    @Test
    void one_that_was_away_catches_up_by_a_snapshot() throws Exception {
        try (var all = new TestValidators(folder, 4, SHORT)) {
            order(all, 1, 3);
            all.kill(1);
            order(all, 4, 40);
            all.start(1);
            awaitAll(all, 40);
            order(all, 41, 45);

            assertThat(all.get(1).status().votes()).isTrue();
        }
    }

    private void awaitOnlooker(TestValidators all, int place) throws Exception {
        all.start(place);
        awaitAll(all, 5);
        order(all, 6, 10);
        assertThat(all.get(place).status().votes()).isFalse();
    }

    @Test
    void who_lost_its_journal_never_votes_again() throws Exception {
        try (var all = new TestValidators(folder, 4, SimplexConfig.DEFAULT)) {
            order(all, 1, 5);
            all.kill(3);
            delete(all.folder(3, "journal"));
            awaitOnlooker(all, 3);
            all.kill(3);
            all.start(3);

            assertThat(all.get(3).status().votes()).isFalse();
        }
    }

    @Test
    void who_has_a_damaged_journal_never_votes_again() throws Exception {
        try (var all = new TestValidators(folder, 4, SimplexConfig.DEFAULT)) {
            order(all, 1, 5);
            all.kill(3);
            flip(all.folder(3, "journal"), 200);
            awaitOnlooker(all, 3);
        }
    }

    @Test
    void a_validator_whose_whole_disk_was_rolled_back_abstains_and_the_others_see_it() throws Exception {
        try (var all = new TestValidators(folder, 4, SimplexConfig.DEFAULT)) {
            order(all, 1, 2);
            all.kill(3);
            Path journal = all.folder(3, "journal");
            Path snapshot = Files.createDirectory(folder.resolve("snapshot"));
            copy(journal, snapshot);
            all.start(3);
            // Now no block is final without its vote.
            all.kill(2);
            order(all, 3, 5);
            assertThat(all.get(3).status().votes()).isTrue();
            all.kill(3);
            delete(journal);
            copy(snapshot, journal);

            // A running peer could lose the reminder on its old stream and still deliver the certificates. Once all
            // lost votes are in final views, they are harmless and need not be detected. A new stream loses nothing.
            all.kill(0);
            all.kill(1);
            all.start(3);
            all.start(0);
            await().atMost(SOON).until(() -> all.get(3).validator.isRolledBack());
            all.start(1);
            all.start(2);
            order(all, 6, 7);
            await().atMost(SOON).until(() -> all.get(0).validator.activity(3) == ValidatorActivity.State.LOST_JOURNAL);
            assertThat(all.get(2).status().votes()).isTrue();
            assertThat(all.get(0).accused).isEmpty();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path file : files(from)) {
            Files.copy(file, to.resolve(file.getFileName()));
        }
    }

    private static void delete(Path folder) throws IOException {
        for (Path file : files(folder)) {
            Files.delete(file);
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    private static void flip(Path folder, int at) throws IOException {
        Path file = files(folder).getFirst();
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] ^= 1;
        Files.write(file, bytes);
    }
}
