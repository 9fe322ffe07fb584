package network.mycelium.launcher.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import network.mycelium.launcher.home.NodeHome;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLogTest {
    @TempDir
    Path temp;

    @AfterEach
    void reset() throws Exception {
        for (Handler handler : Logger.getLogger("").getHandlers()) {
            handler.close();
        }
        LogManager.getLogManager().readConfiguration();
    }

    @Test
    void settings_are_read_from_their_file_and_what_is_wrong_counts_as_not_written() throws Exception {
        Path file = temp.resolve("conf");
        assertThat(LogSettings.read(file)).isEqualTo(new LogSettings("text", "errors"));
        Files.writeString(file, "# format = text\nformat = \"json\"\r\noutput=loud\nlevels = a=debug\n");
        assertThat(LogSettings.read(file)).isEqualTo(new LogSettings("json", "errors"));
        Files.writeString(file, "output = json\nformat: json\n");
        assertThat(LogSettings.read(file)).isEqualTo(new LogSettings("text", "json"));
    }

    /// A node may be started anew in its process.
    @Test
    void each_file_of_the_log_is_of_one_form() throws Exception {
        try (var home = NodeHome.open(temp.resolve("home"))) {
            NodeLog.open(home, false);
            NodeLog.launcher().log(System.Logger.Level.INFO, "as text");
            Files.writeString(home.path(LogSettings.FILE), "format = json\n");
            NodeLog.open(home, false);
            NodeLog.launcher().log(System.Logger.Level.INFO, "as an object");
            assertThat(home.path("log/node.0.log"))
                    .content()
                    .startsWith("{\"time\":")
                    .endsWith("}\n");
            assertThat(home.path("log/node.1.log")).content().contains("]: as text");
            NodeLog.open(home, false);
            NodeLog.launcher().log(System.Logger.Level.INFO, "goes on");
            assertThat(Files.readAllLines(home.path("log/node.0.log"))).hasSize(2);
        }
    }
}
