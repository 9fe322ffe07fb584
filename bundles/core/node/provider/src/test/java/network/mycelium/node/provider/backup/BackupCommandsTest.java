package network.mycelium.node.provider.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.backup.BackupReader;
import network.mycelium.backup.Manifest;
import network.mycelium.files.BackupMarks;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.node.TestCommands.Answer;
import network.mycelium.node.backup.Backup;
import network.mycelium.node.backup.BackupSource;
import network.mycelium.node.status.NodeStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.ComponentServiceObjects;

class BackupCommandsTest {
    /// Gives a file that is not the one on the disk.
    private record Source(String folder, IOException failure) implements BackupSource {
        @Override
        public List<String> paths() {
            return List.of(folder);
        }

        @Override
        public void addTo(Backup backup) throws IOException {
            if (failure != null) {
                throw failure;
            }
            backup.add(folder + "/given", out -> out.write(7));
        }
    }

    @TempDir
    Path temp;

    private Path home;
    private Path file;
    private BackupCommands group;

    @BeforeEach
    void node() throws IOException {
        home = temp.resolve("home");
        file = temp.resolve("backup");
        for (String name : List.of(
                "config/a.conf",
                "state/node.key",
                "state/old.damaged",
                "state/runs/here",
                "data/big/blocks",
                "data/stores/raw",
                "cache/bundle",
                "log/node.0.log",
                "run/lock")) {
            Files.createDirectories(home.resolve(name).getParent());
            Files.writeString(home.resolve(name), name);
        }
        BackupMarks.never(home.resolve("state/runs"));
        BackupMarks.cache(home.resolve("data/big"));
        Map<String, String> properties = Map.of("mycelium.home", home.toString(), "mycelium.core.version", "0.1.0");
        group = new BackupCommands(
                Fakes.of(BundleContext.class, Map.of("getProperty", a -> properties.get(a.getFirst()))),
                Fakes.of(
                        NodeStatus.class,
                        Map.of("lines", a -> Map.of("peer", Optional.of("12D3KooW"), "network", Optional.empty()))));
        group.sources = List.of(objects(new Source("data/stores", null)));
    }

    @SuppressWarnings("unchecked")
    private static ComponentServiceObjects<BackupSource> objects(BackupSource source) {
        return Fakes.of(
                ComponentServiceObjects.class, Map.of("getService", a -> source, "ungetService", Fakes.doing(a -> {})));
    }

    private Answer backup(String... words) {
        return new TestCommands(group)
                .run(Stream.concat(Stream.of("node", "backup"), Stream.of(words))
                        .toArray(String[]::new));
    }

    private Manifest read(Optional<char[]> passphrase) throws IOException {
        return new BackupReader(file, passphrase).check(1 << 20);
    }

    @Test
    void it_has_what_the_node_needs_and_no_cache() throws IOException {
        Answer answer = backup(file.toString(), "--plain");
        assertThat(answer.err()).isEmpty();
        assertThat(answer.out()).contains("has 3 files").contains("anyone who has this file can act as this node");
        Manifest manifest = read(Optional.empty());
        assertThat(manifest.files()).containsOnlyKeys("config/a.conf", "state/node.key", "data/stores/given");
        assertThat(manifest.about()).containsExactlyInAnyOrderEntriesOf(Map.of("core", "0.1.0", "peer", "12D3KooW"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void a_full_one_has_caches_too_and_never_what_must_not_come_back() throws IOException {
        backup(file.toString(), "--plain", "--all");
        assertThat(read(Optional.empty()).files())
                .containsOnlyKeys(
                        "config/a.conf",
                        "state/node.key",
                        "data/stores/given",
                        "data/big/blocks",
                        "data/big/CACHEDIR.TAG",
                        "cache/bundle");
    }

    @Test
    void it_is_locked_unless_somebody_says_otherwise() throws IOException {
        assertThat(backup(file.toString()).err())
                .contains("The passphrase is empty")
                .contains("--plain");
        assertThat(file).doesNotExist();
        Path secret = Files.writeString(temp.resolve("secret"), "correct horse\n");
        assertThat(backup(file.toString(), "--passphrase-file", secret.toString())
                        .out())
                .contains("locked by the passphrase");
        assertThat(BackupReader.isLocked(file)).isTrue();
        assertThat(read(Optional.of("correct horse".toCharArray())).files()).hasSize(3);
    }

    @Test
    void one_that_fails_leaves_the_one_before() throws IOException {
        backup(file.toString(), "--plain");
        byte[] before = Files.readAllBytes(file);
        group.sources = List.of(objects(new Source("data/stores", new IOException("No space left on device"))));
        assertThat(backup(file.toString(), "--plain").err()).contains("No space left");
        assertThat(file).hasBinaryContent(before);
        try (Stream<Path> files = Files.list(temp)) {
            assertThat(files).as("nothing is half written").containsExactlyInAnyOrder(home, file);
        }
    }

    @Test
    void it_is_not_kept_where_it_would_be_lost_with_the_node() {
        assertThat(backup(home.resolve("backup").toString(), "--plain").err()).contains("would be lost with it");
        assertThat(backup(temp.toString(), "--plain").err()).contains("is a directory");
        assertThat(backup(temp.resolve("none/backup").toString(), "--plain").err())
                .contains("its directory does not exist");
    }
}
