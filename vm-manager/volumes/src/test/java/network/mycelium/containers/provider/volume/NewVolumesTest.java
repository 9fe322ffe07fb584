package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.secrets.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewVolumesTest {
    private static final Deployment DATABASE = Document.parse(
                    "{\"name\": \"db\", \"image\": \"a\", \"volumes\": [{\"source\": \"data\", \"target\": \"/var/data\"}]}")
            .deployment();

    @TempDir
    Path folder;

    private Path volume;
    private Path image;

    @BeforeEach
    void make() throws IOException {
        volume = Files.createDirectories(folder.resolve("volume"));
        image = Files.createDirectories(folder.resolve("layer/var/data"));
        assumeTrue(Files.getAttribute(image, "unix:uid").equals(0), "only root gives files to others");
        Files.setAttribute(image, "unix:uid", 101);
        Files.setAttribute(image, "unix:gid", 102);
    }

    private Object owner() throws IOException {
        NewVolumes.give(
                DATABASE,
                List.of(new Mount(volume, "/var/data", false, false)),
                List.of(folder.resolve("layer"), Files.createDirectories(folder.resolve("upper"))));
        return Files.getAttribute(volume, "unix:uid");
    }

    @Test
    void a_database_without_root_writes_its_new_volume() throws IOException {
        Files.createDirectory(volume.resolve("lost+found"));
        assertThat(owner()).isEqualTo(101);
        assertThat(Files.getAttribute(volume, "unix:gid")).isEqualTo(102);
    }

    @Test
    void a_volume_that_was_written_stays_as_it_is() throws IOException {
        Files.writeString(volume.resolve("file"), "content");
        assertThat(owner()).isEqualTo(0);
    }

    @Test
    void links_of_an_image_tell_nothing_of_this_machine() throws IOException {
        Files.createSymbolicLink(folder.resolve("upper"), folder.resolve("gone"));
        Files.createDirectories(folder.resolve("gone"));
        Path other = Files.createDirectories(folder.resolve("other/data"));
        Files.setAttribute(other, "unix:uid", 7);
        Files.createSymbolicLink(folder.resolve("gone/var"), folder.resolve("other"));
        assertThat(owner()).isEqualTo(0);
    }

    @Test
    void a_new_volume_gets_the_files_of_all_layers_with_their_owners() throws IOException {
        Files.setAttribute(Files.writeString(image.resolve("seed"), "lower"), "unix:uid", 103);
        Files.writeString(image.resolve("deleted"), "lower");
        Path upper = Files.createDirectories(folder.resolve("upper/var/data"));
        Files.writeString(upper.resolve("more"), "upper");
        Tool.run(List.of("mknod", upper.resolve("deleted").toString(), "c", "0", "0"));
        owner();
        assertThat(volume.toFile().list()).containsExactlyInAnyOrder("seed", "more");
        assertThat(Files.getAttribute(volume.resolve("seed"), "unix:uid")).isEqualTo(103);
        assertThat(volume.resolveSibling("seed")).doesNotExist();
    }
}
