package network.mycelium.shell.provider.terminal;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.node.login.CallerStreams;
import network.mycelium.node.login.LoginPlace.Screen;

/// What a command reads, with the way back past all that makes text fit for a terminal.
public final class CallerInput extends FilterInputStream implements CallerStreams {
    private final OutputStream out;
    private final OutputStream error;
    private final Runnable taken;

    /// @param taken called when a program has the terminal
    public CallerInput(InputStream in, OutputStream out, OutputStream error, Runnable taken) {
        super(in);
        this.out = out;
        this.error = error;
        this.taken = taken;
    }

    @Override
    public OutputStream out() {
        return out;
    }

    @Override
    public OutputStream error() {
        return error;
    }

    @Override
    public Optional<Screen> takeTerminal(Consumer<Screen> resized) throws IOException {
        Optional<Screen> screen =
                in instanceof TerminalInput terminal ? terminal.takeTerminal(resized) : Optional.empty();
        screen.ifPresent(there -> taken.run());
        return screen;
    }
}
