package network.mycelium.containers.provider.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalFilesTest {
    private final LocalFiles files = new LocalFiles();

    @TempDir
    Path project;

    @Test
    void a_directory_named_env_is_no_file_of_variables() throws IOException {
        assertThat(files.read(Files.createDirectory(project.resolve(".env")), 100))
                .isEmpty();
    }

    @Test
    void a_file_is_read_unchanged_up_to_the_limit_and_never_cut() throws IOException {
        byte[] content = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf, '\r', '\n', 0, -1};
        Path file = Files.write(project.resolve("key"), content);

        assertThat(files.read(file, 7).orElseThrow()).isEqualTo(content);
        assertThatThrownBy(() -> files.read(file, 6)).hasMessageContaining("key");
    }

    @Test
    void a_bound_directory_has_its_hidden_and_linked_files_but_no_dangling_links() throws IOException {
        Path site = Files.createDirectory(project.resolve("site"));
        Path shared = Files.createDirectory(project.resolve("shared"));
        Files.createFile(shared.resolve("logo"));
        Files.createFile(site.resolve(".htaccess"));
        Files.createSymbolicLink(site.resolve("assets"), shared);
        Files.createSymbolicLink(site.resolve("gone"), project.resolve("absent"));

        assertThat(files.below(site, 64)).contains(List.of(site.resolve(".htaccess"), site.resolve("assets/logo")));
    }

    @Test
    void a_loop_of_links_is_refused_with_its_path() throws IOException {
        Files.createSymbolicLink(project.resolve("again"), project);

        assertThatThrownBy(() -> files.below(project, 64))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("again");
    }
}
