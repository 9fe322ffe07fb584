package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A backup has a node's home without its volumes and host paths. A restored node must not start from empty ones.
class RestoredNodeTest {
    private static final String PATH = "\"kind\": \"host\", \"source\": \"/srv/data\"";

    @TempDir
    Path temp;

    private Volumes node(String home) {
        return new Volumes(temp.resolve(home), 16 << 20, Duration.ofHours(1), new Sealed(), () -> "A oak");
    }

    /// Copies what a backup has: the files of `state`, without `state/containers`.
    private Volumes restore() throws IOException {
        Path state = Files.createDirectories(temp.resolve("new/state"));
        try (Stream<Path> files = Files.list(Files.createDirectories(temp.resolve("old/state")))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, state.resolve(file.getFileName()));
            }
        }
        return node("new");
    }

    private static Deployment everywhere(String volume) {
        return Document.parse("""
                {"name": "agent", "image": "a", "replicas": "all", "volumes": [{%s, "target": "/data"}]}\
                """.formatted(volume)).deployment();
    }

    private void start(Volumes node, long choice, String... paths) throws IOException {
        node.paths().add("db", List.of(paths), Instant.EPOCH);
        node.paths().started("db", choice);
    }

    @Test
    void a_restart_is_no_restore() throws IOException {
        start(node("old"), 0, "/srv/data");
        node("old").everywhere.accept(everywhere(PATH));

        assertThat(node("old").paths().isRestored("db", 0)).isFalse();
        assertThat(node("old").everywhere.lacking(everywhere(PATH))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, true", "3, 3, true", "3, 4, false", "0, 1, false"})
    void a_writer_of_host_paths_waits_for_a_choice_that_is_later_than_the_backup(long before, long now, boolean waits)
            throws IOException {
        start(node("old"), before, "/srv/data");

        assertThat(restore().paths().isRestored("db", now)).isEqualTo(waits);
    }

    @ParameterizedTest
    @CsvSource({"/srv/a, true", "/srv, false"})
    void it_waits_until_the_records_of_all_its_paths_were_removed(String removed, boolean waits) throws IOException {
        Volumes old = node("old");
        start(old, 0, "/srv/a", "/srv/b");

        old.paths().remove(entry -> entry.path().startsWith(removed));

        assertThat(restore().paths().isRestored("db", 0)).isEqualTo(waits);
    }

    @Test
    void a_path_with_spaces_is_read_as_it_was_recorded() throws IOException {
        start(node("old"), 0, "/srv/my  files ");

        assertThat(node("old").paths().all()).map(PathRecords.Entry::path).containsExactly("/srv/my  files ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"containers/host-paths", "host-path-users"})
    void a_damaged_record_is_not_taken_for_a_missing_one(String file) throws IOException {
        Files.createDirectories(temp.resolve("old/state/containers"));
        Files.writeString(temp.resolve("old/state").resolve(file), "db\n");

        assertThatThrownBy(() -> node("old").paths().isRestored("db", 0))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "source": "data"                                        | agent_data
            "kind": "host", "source": "/srv/data"                   | /srv/data
            "kind": "host", "source": "/srv/data", "readOnly": true |
            "kind": "host", "source": "/srv/data", "pin": false     |
            "kind": "host", "source": "/run/dbus"                   |
            "kind": "memory"                                        |
            """)
    void a_deployment_on_every_node_lacks_only_the_data_that_it_wrote(String volume, String lacking)
            throws IOException {
        node("old").everywhere.accept(everywhere(volume));

        assertThat(restore().everywhere.lacking(everywhere(volume)))
                .isEqualTo(Stream.ofNullable(lacking).toList());
    }

    @Test
    void it_lacks_nothing_once_an_operator_has_accepted_the_disk() throws IOException {
        node("old").everywhere.accept(everywhere(PATH));

        restore().everywhere.accept(everywhere(PATH));

        assertThat(node("new").everywhere.lacking(everywhere(PATH))).isEmpty();
    }
}
