package network.mycelium.shell.provider.terminal;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.node.login.LoginPlace.Screen;

/// Input that may come from a terminal, which a program can have for itself.
public interface TerminalInput {
    /// As [network.mycelium.node.login.CallerStreams#takeTerminal].
    Optional<Screen> takeTerminal(Consumer<Screen> resized) throws IOException;
}
