package network.mycelium.node.login;

import java.io.IOException;
import java.util.Optional;
import network.mycelium.node.command.Access;
import org.osgi.annotation.versioning.ConsumerType;

/// Things of one kind into which people log in by name, as in `ssh NAME@NODE`. A service; called from any thread. Who
/// lets people in asks who they are, checks their access and puts each login on record.
@ConsumerType
public interface LoginPlace {
    /// Whether there is one of that name here now. It must not block.
    boolean has(String name);

    /// The least access of who may log in.
    Access access();

    /// The terminal of who logs in.
    ///
    /// @param type as in `$TERM`
    record Screen(String type, int columns, int rows) {}

    /// Runs a command there, or a shell.
    ///
    /// @param command a line as a shell there reads it; empty: the shell itself
    /// @param screen empty without a terminal
    /// @throws IOException whose message tells people what was wrong
    Login begin(String name, String command, Optional<Screen> screen) throws IOException;
}
