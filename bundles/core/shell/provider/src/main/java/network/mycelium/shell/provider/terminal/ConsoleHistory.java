package network.mycelium.shell.provider.terminal;

import java.nio.file.Path;
import java.time.Instant;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Secrets;
import network.mycelium.shell.Shell.Origin;
import network.mycelium.shell.Shell.User;
import org.jline.reader.impl.history.DefaultHistory;

/// The lines that a user typed, without secrets. Each user has a separate history. It is stored in a file for users
/// with full access.
public final class ConsoleHistory extends DefaultHistory {
    public static final int MAX_LINES = 2000;

    /// The file of a user, below the home.
    ///
    /// @return null if the user's history is not stored
    public static Path file(Path home, User user) {
        if (user.access() != Access.FULL) {
            return null;
        }
        // One for the terminal and `mycelium shell`, one for each SSH key. A fingerprint is Base64, which has slashes.
        String key = user.key().replace('/', '_').replace('+', '-').replaceAll("[^A-Za-z0-9_-]", ".");
        String kind = user.origin() == Origin.SSH ? "ssh-" : "local-";
        return home.resolve("data/history/" + kind + key);
    }

    @Override
    public void add(Instant time, String line) {
        super.add(time, Secrets.hide(line));
    }
}
