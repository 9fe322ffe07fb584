package network.mycelium.shell.provider.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.node.command.Access;
import network.mycelium.shell.Shell.Origin;
import network.mycelium.shell.Shell.User;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryMigrationTest {
    @TempDir
    Path home;

    @Test
    void a_local_user_gets_the_old_history_once_without_secrets_and_damaged_lines() throws IOException {
        Path old = Files.createDirectories(home.resolve("data")).resolve("shell-history");
        Files.writeString(old, "1:node status\n\0\0\n2:network join mycelium1-CiQIARIgCiQIARIgCiQIARIgCiQIARIg\n");
        Path history = home.resolve("history");

        HistoryMigration.run(home, new User("ann", "key", Access.FULL, Origin.SSH), history);
        assertThat(history).doesNotExist();

        var local = new User("ann", "ann", Access.FULL, Origin.TERMINAL);
        HistoryMigration.run(home, local, history);
        assertThat(history).hasContent("1:node status\n2:network join mycelium1-...\n");

        Files.writeString(history, "3:help\n");
        HistoryMigration.run(home, local, history);
        assertThat(history).hasContent("3:help\n");
        assertThat(old).exists();
    }
}
