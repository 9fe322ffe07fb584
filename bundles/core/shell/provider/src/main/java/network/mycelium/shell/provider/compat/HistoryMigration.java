package network.mycelium.shell.provider.compat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import network.mycelium.node.command.Secrets;
import network.mycelium.shell.Shell.Origin;
import network.mycelium.shell.Shell.User;

/// Starts a local user's history with `data/shell-history`, the one history of format 1, without its secrets.
public final class HistoryMigration {
    private HistoryMigration() {}

    /// @param history the user's file, in a directory that exists; nothing happens if the file exists too
    public static void run(Path home, User user, Path history) throws IOException {
        Path old = home.resolve("data/shell-history");
        if (user.origin() == Origin.SSH || Files.exists(history) || !Files.exists(old)) {
            return;
        }
        // A line is the time in milliseconds, a colon and the text.
        List<String> lines = new String(Files.readAllBytes(old), StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2 && parts[0].matches("[0-9]{1,18}"))
                .map(parts -> parts[0] + ":" + Secrets.hide(parts[1]))
                .toList();
        Path written = Files.write(Files.createTempFile(history.getParent(), ".", ".new"), lines);
        Files.move(written, history, StandardCopyOption.ATOMIC_MOVE);
    }
}
