package network.mycelium.storage.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.node.Fakes;
import network.mycelium.node.health.HealthCheck.Finding;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.storage.Database;
import network.mycelium.storage.StorageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseCheckTest {
    @TempDir
    Path home;

    private static void well(Finding finding) {
        assertThat(finding.problems()).isEmpty();
    }

    private static Problem one(Finding finding) {
        assertThat(finding.problems()).hasSize(1);
        return finding.problems().getFirst();
    }

    private Finding look(Database database, boolean external) {
        var check = new DatabaseCheck(home, external);
        check.database = database;
        return check.look();
    }

    @Test
    void a_database_that_does_not_answer_is_a_problem() throws Exception {
        Database broken = Fakes.of(
                Database.class,
                Map.of(
                        "dialect", a -> "postgresql",
                        "query",
                                a -> {
                                    throw new StorageException("Connection refused", null);
                                }));
        Database fine = Fakes.of(Database.class, Map.of("dialect", a -> "h2", "query", a -> List.of()));
        well(look(broken, false));
        assertThat(one(look(broken, true)).problem()).isEqualTo("the database cannot be reached: Connection refused");
        assertThat(one(look(null, true)).problem()).isEqualTo("there is no database service");
        Files.createDirectories(home.resolve("data"));
        Files.writeString(home.resolve("data/mycelium.mv.db"), "");
        well(look(fine, false));
    }

    private String remedy(String cause, long free) throws IOException {
        Files.createDirectories(home.resolve("data"));
        Files.writeString(home.resolve("data/mycelium.mv.db"), "");
        var check = new DatabaseCheck(home, false, () -> free);
        check.database = Fakes.of(Database.class, Map.of("dialect", a -> "h2", "query", a -> {
            throw new StorageException("The query failed", new IOException(cause));
        }));
        return one(check.look()).remedy();
    }

    @Test
    void only_a_corrupt_file_on_a_disk_with_free_space_is_to_be_restored() throws Exception {
        assertThat(remedy("No space left on device", 1L << 40)).startsWith("free disk space, and keep");
        assertThat(remedy("File corrupted while reading record", 0)).startsWith("free disk space, and keep");
        assertThat(remedy("Database may be already in use", 1L << 40)).doesNotContain("restore", "move");
        assertThat(remedy("File corrupted while reading record", 1L << 40)).contains("keep a copy", "backup");
    }
}
