package network.mycelium.containers.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeftoversTest {
    @TempDir
    Path temp;

    @Test
    void files_of_an_old_container_that_cannot_be_removed_stop_no_other_container() throws Exception {
        var lab = new Lab(temp);
        String busy = Files.createDirectories(temp.resolve("home/containers/old/upper/busy"))
                .toString();
        assertThat(exitOf("mount", "-t", "tmpfs", "none", busy)).isZero();

        try (var runtime = lab.runtime()) {
            assertThat(Lab.said(runtime, lab.spec("new", "echo works").build())).isEqualTo("works\n");
        } finally {
            assertThat(exitOf("umount", busy)).isZero();
        }
    }

    private static int exitOf(String... command) throws Exception {
        return new ProcessBuilder(command).start().waitFor();
    }
}
