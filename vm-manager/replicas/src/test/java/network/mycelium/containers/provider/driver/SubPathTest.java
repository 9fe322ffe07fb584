package network.mycelium.containers.provider.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubPathTest {
    @TempDir
    Path temp;

    private Path volume;
    private Path outside;
    private ReplicaFiles files;

    @BeforeEach
    void directories() throws IOException {
        volume = Files.createDirectory(temp.resolve("volume"));
        outside = Files.createDirectory(temp.resolve("outside"));
        files = ReplicaFiles.of(temp, "db");
    }

    private static Deployment deployment(String target, String path) {
        return Document.parse("""
                {"name": "db", "image": "a", "setup": {"subPaths": [{"target": "%s", "path": "%s"}]},
                 "volumes": [{"source": "data", "target": "/data"}, {"kind": "host", "source": "/a", "target": "/host"}]}
                """.formatted(target, path)).deployment();
    }

    private Path mount(String path) throws IOException {
        List<Mount> held = List.of(new Mount(volume, "/data", false, false), new Mount(outside, "/host", true, false));
        return new PodMounts(deployment("/data", path), held, List.of(), files)
                .main()
                .getFirst()
                .source();
    }

    private static void assumeRoot() {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root mounts");
    }

    @Test
    void a_directory_is_created_like_the_root_and_a_later_link_does_not_redirect_it() throws IOException {
        assumeRoot();
        Files.setAttribute(volume, "unix:gid", 999);
        Files.setAttribute(volume, "unix:mode", 02775);
        try (var _ = files) {
            Path point = mount("a/b");
            assertThat(Files.readAttributes(point, "unix:gid,mode"))
                    .isEqualTo(Files.readAttributes(volume, "unix:gid,mode"));
            Files.move(volume.resolve("a/b"), volume.resolve("moved"));
            Files.createSymbolicLink(volume.resolve("a/b"), outside);
            Files.writeString(point.resolve("file"), "kept");
        }
        assertThat(outside).isEmptyDirectory();
        assertThat(volume.resolve("moved/file")).hasContent("kept");
        assertThat(files.directory()).doesNotExist();
    }

    @Test
    void a_file_replaces_the_mount_that_a_killed_node_left() throws IOException {
        assumeRoot();
        Files.writeString(volume.resolve("my.conf"), "text");
        try (var _ = files) {
            Files.writeString(mount("old").resolve("file"), "kept");
            assertThat(mount("my.conf")).hasContent("text");
        }
        assertThat(volume.resolve("old/file")).hasContent("kept");
        assertThat(volume.resolve("my.conf")).hasContent("text");
    }

    @ParameterizedTest
    @CsvSource({
        "link, link is a symbolic link",
        "link/new, link is a symbolic link",
        "dangling, dangling is a symbolic link",
        "pipe, neither a directory nor a file"
    })
    void links_and_special_files_are_refused(String path, String reason) throws IOException {
        Files.createSymbolicLink(volume.resolve("link"), Path.of("../outside"));
        Files.createSymbolicLink(volume.resolve("dangling"), outside.resolve("new"));
        Tool.run(List.of("mkfifo", volume.resolve("pipe").toString()));
        assertThatThrownBy(() -> mount(path)).hasMessageContaining(reason);
        assertThat(outside).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "/data, .., path",
        "/data, a/../../b, path",
        "/data, /a, path",
        "/data, '', path",
        "/host, a, target",
        "/none, a, target"
    })
    void an_invalid_one_is_refused_with_its_field(String target, String path, String field) {
        assertThatThrownBy(() -> deployment(target, path)).hasMessageStartingWith("setup.subPaths[0]." + field);
    }
}
