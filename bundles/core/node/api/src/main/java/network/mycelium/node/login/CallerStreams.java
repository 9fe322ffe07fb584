package network.mycelium.node.login;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/// The caller's streams, for a program that a command runs. All bytes pass unchanged, including terminal control
/// sequences. The input of a command is one of these, unless a script provides it. Each stream is for one thread.
@ProviderType
public interface CallerStreams {
    OutputStream out();

    OutputStream error();

    /// Takes over the caller's terminal until the command ends: each key comes as it is pressed, Ctrl-C too, and
    /// nothing is shown but what is written. Once, before any input is read.
    ///
    /// @param resized told each new size; it may take a moment
    /// @return what it is now; empty if the caller's input or output is no terminal, and nothing changes then
    Optional<LoginPlace.Screen> takeTerminal(Consumer<LoginPlace.Screen> resized) throws IOException;
}
