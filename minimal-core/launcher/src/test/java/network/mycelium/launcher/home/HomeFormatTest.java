package network.mycelium.launcher.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeFormatTest {
    @TempDir
    Path temp;

    @Test
    void a_home_of_a_later_format_is_refused_and_others_are_marked() throws Exception {
        Path state = Files.createDirectories(temp.resolve("state"));
        HomeFormat.checkHome(temp);
        HomeFormat.mark(temp);
        HomeFormat.checkHome(temp);
        assertThat(state.resolve("format-" + HomeFormat.CURRENT)).exists();

        Files.createFile(state.resolve("format-" + (HomeFormat.CURRENT + 1)));
        assertThatThrownBy(() -> HomeFormat.checkHome(temp))
                .hasMessageContaining("has format " + (HomeFormat.CURRENT + 1), "Nothing was changed");
    }

    @Test
    void a_core_that_states_no_format_does_not_run_with_a_distribution_that_does() throws Exception {
        Path dist = temp.resolve("dist");
        Files.createDirectories(dist.resolve(HomeFormat.FILE).getParent());
        Files.writeString(dist.resolve(HomeFormat.FILE), "3\n");

        HomeFormat.checkCore(dist, dist);
        assertThatThrownBy(() -> HomeFormat.checkCore(temp.resolve("old"), dist))
                .hasMessageContaining("It has format 2, and this node has format 3");
    }
}
