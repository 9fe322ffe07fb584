package network.mycelium.node.provider.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.service.cm.Configuration;

class ConfigurationStoreTest {
    @TempDir
    Path home;

    private Path directory;
    private ConfigurationStore store;
    /// What Configuration Admin has for the pid `app`.
    private Dictionary<String, Object> current;

    @SuppressWarnings("unchecked")
    private final Configuration app = Fakes.of(
            Configuration.class,
            Map.of(
                    "getPid", a -> "app",
                    "getProperties", a -> current,
                    "update", a -> update((Dictionary<String, Object>) a.getFirst()),
                    "delete", a -> delete()));

    private Object update(Dictionary<String, Object> properties) throws IOException {
        properties.put("service.pid", "app");
        store.store("app", properties);
        current = properties;
        return null;
    }

    private Object delete() throws IOException {
        store.delete("app");
        current = null;
        return null;
    }

    @BeforeEach
    void restart() throws IOException {
        directory = home.resolve("configurations");
        store = new ConfigurationStore(directory);
        current = store.exists("app") ? store.load("app") : null;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    @Test
    void values_keep_their_types_and_any_pid_is_a_private_file() throws IOException {
        for (String pid : List.of("a.b~c", "../up", "x".repeat(400), "größe *")) {
            Map<String, Object> values =
                    Map.of("service.pid", pid, "a key", "a\n\"b\" ü\\", "long", 5L, "list", List.of(1, 2), "real", 0.1);
            store.store(pid, new Hashtable<>(values));
            restart();
            assertThat(store.load(pid)).isEqualTo(new Hashtable<>(values));
            assertThat(Files.getPosixFilePermissions(files().getFirst()))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            store.delete(pid);
            assertThat(files()).isEmpty();
        }
    }

    @Test
    void an_empty_configuration_of_a_program_is_kept() throws IOException {
        app.update(new Hashtable<>());
        restart();
        assertThat(store.exists("app")).isTrue();
    }

    @Test
    void settings_files_and_directed_settings_are_not_copied() throws IOException {
        app.update(new Hashtable<>(Map.of(".mycelium.directed", true)));
        store.applyFile(app, Map.of("password", "s3cret"));
        assertThat(directory).doesNotExist();

        current.put("colour", "red");
        app.update(current);
        assertThat(directory.resolve("app.config")).content().contains("red").doesNotContain("s3cret");
        restart();
        assertThat(store.all()).isEqualTo(Map.of("app", Map.of("colour", "red")));
    }

    @Test
    void a_settings_file_wins_for_its_keys_and_leaves_the_others() throws IOException {
        store.applyFile(app, Map.of("size", 1));
        app.update(new Hashtable<>(Map.of("size", 2, "colour", "red")));
        Dictionary<String, Object> delivered = new Hashtable<>(Map.of("service.pid", "app", "size", 2));
        store.modifyConfiguration(null, delivered);
        assertThat(delivered.get("size")).isEqualTo(1);

        store.applyFile(app, Map.of("shape", "round"));
        assertThat(current).isEqualTo(Map.of("service.pid", "app", "colour", "red", "shape", "round"));
        store.removeFile(app);
        assertThat(current).isEqualTo(Map.of("service.pid", "app", "colour", "red"));
        store.removeKeys(app, List.of("colour"));
        assertThat(files()).isEmpty();
    }

    @Test
    void a_damaged_file_is_set_aside_and_the_others_load() throws IOException {
        app.update(new Hashtable<>(Map.of("colour", "red")));
        Files.write(directory.resolve("other.config"), new byte[] {'a', '=', 'I', '"', 'x', '"', 0, -1});
        Files.writeString(directory.resolve("empty.config"), "");
        restart();
        assertThat(store.all()).containsOnlyKeys("app");
        assertThat(files())
                .filteredOn(file -> file.toString().endsWith(".damaged"))
                .hasSize(2);
    }

    @Test
    void an_update_that_cannot_be_written_fails() throws IOException {
        Files.writeString(directory, "in the way");
        assertThatThrownBy(() -> app.update(new Hashtable<>(Map.of("colour", "red"))))
                .isInstanceOf(IOException.class);
        assertThat(store.all()).isEmpty();
    }
}
