package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.containers.volumes.Encryption;
import network.mycelium.identity.SealedStatements;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumesTest {
    @TempDir
    Path temp;

    private final Sealed sealed = new Sealed();
    private Volumes volumes;

    @BeforeEach
    void volumes() {
        volumes = new Volumes(temp, 16 << 20, Duration.ofHours(1), sealed, () -> "A oak");
    }

    private static Deployment deployment(String volume) {
        return Document.parse("{\"name\": \"db\", \"image\": \"redis\", \"volumes\": [%s]}".formatted(volume))
                .deployment();
    }

    private void assertRefused(String volume, String why) {
        assertThatThrownBy(() -> volumes.hold(deployment(volume)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(why);
    }

    @Test
    void paths_of_the_node_take_its_operators_word() throws Exception {
        Path data = Files.createDirectories(temp.toRealPath().resolve("srv/data"));
        String host = "{\"kind\": \"host\", \"source\": \"%s\", \"target\": \"/data\"}".formatted(data);
        assertRefused(host, "config/container-paths");
        Files.createDirectories(temp.resolve("config"));
        Files.writeString(temp.resolve("config/container-paths"), "# for databases\n" + data.getParent() + "\n");
        try (Held held = volumes.hold(deployment(host))) {
            assertThat(held.mounts())
                    .singleElement()
                    .matches(mount -> mount.source().equals(data));
        }
        Files.writeString(temp.resolve("config/container-paths"), "srv\n");
        assertRefused(host, "not an absolute path");
    }

    @Test
    void what_takes_a_component_that_is_not_there_says_so() {
        assertRefused("{\"kind\": \"network\", \"source\": \"data\", \"target\": \"/data\"}", "ipfs and spores");
        String cid = "bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku";
        assertRefused("{\"kind\": \"network\", \"source\": \"%s\", \"target\": \"/x\"}".formatted(cid), "read-only");
    }

    @Test
    void a_volume_is_encrypted_under_a_secret_of_its_deployment() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
        String problem = Encryption.problem(temp.resolve("trial"));
        assumeTrue(problem.isEmpty(), problem);
        Deployment deployment = deployment("{\"source\": \"data\", \"target\": \"/data\", \"encrypted\": true}");
        assertThatThrownBy(() -> volumes.hold(deployment)).hasMessageContaining("has no key here");
        VolumeKeys.prepare(deployment, sealed);
        byte[] key = sealed.read(SealedStatements.SECRET, "volumes_db");
        VolumeKeys.prepare(deployment, sealed);
        assertThat(sealed.read(SealedStatements.SECRET, "volumes_db")).isEqualTo(key);

        try (Held held = volumes.hold(deployment)) {
            Files.writeString(held.mounts().getFirst().source().resolve("file"), "1");
        }
        try (Held held = volumes.hold(deployment)) {
            assertThat(held.mounts().getFirst().source().resolve("file")).hasContent("1");
        }
        assertThat(volumes.store().names()).containsExactly("db_data");
        volumes.store().remove("db_data");
    }

    @Test
    void a_local_volume_gets_the_requested_size_and_never_shrinks() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
        String volume = "{\"source\": \"data\", \"target\": \"/data\", \"sizeMiB\": %d}";
        for (int[] requestedAndTrue : new int[][] {{40, 40}, {100, 100}, {20, 100}}) {
            try (Held held = volumes.hold(deployment(volume.formatted(requestedAndTrue[0])))) {
                Path data = held.mounts().getFirst().source();
                Files.createFile(data.resolve("at-" + requestedAndTrue[0]));
                long size = (long) requestedAndTrue[1] << 20;
                assertThat(data.resolve("at-40")).exists();
                assertThat(Files.getFileStore(data).getTotalSpace()).isBetween(size * 3 / 4, size);
            }
        }
    }
}
