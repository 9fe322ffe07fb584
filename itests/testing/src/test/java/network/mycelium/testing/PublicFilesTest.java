package network.mycelium.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

@ExtendWith(SystemProperties.class)
class PublicFilesTest {
    @TempDir
    Path directory;

    @Test
    void a_test_is_skipped_without_the_directory() {
        System.setProperty("vectors", directory.resolve("absent").toString());
        assertThatThrownBy(() -> PublicFiles.path("basic.csv"))
                .isInstanceOf(TestAbortedException.class)
                .hasMessageStartingWith("The public test files are missing");
    }

    @Test
    void a_test_fails_if_the_directory_lacks_its_file() throws IOException {
        System.setProperty("vectors", directory.toString());
        assertThatThrownBy(() -> PublicFiles.path("basic.csv")).isInstanceOf(AssertionError.class);
        Path file = Files.createFile(directory.resolve("basic.csv"));
        assertThat(PublicFiles.path("basic.csv")).isEqualTo(file);
    }
}
