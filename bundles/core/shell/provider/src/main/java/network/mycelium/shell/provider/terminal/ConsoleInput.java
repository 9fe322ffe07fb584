package network.mycelium.shell.provider.terminal;

import java.io.FilterInputStream;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.node.login.LoginPlace.Screen;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.Terminal.SignalHandler;

/// What a command reads that is given in the shell. Closing gives back a terminal that was taken.
public final class ConsoleInput extends FilterInputStream implements TerminalInput {
    private final Terminal terminal;
    private Attributes before;
    private SignalHandler resizing;

    public ConsoleInput(Terminal terminal) {
        super(terminal.input());
        this.terminal = terminal;
    }

    @Override
    public synchronized Optional<Screen> takeTerminal(Consumer<Screen> resized) {
        if (terminal.getType().startsWith(Terminal.TYPE_DUMB)) {
            return Optional.empty();
        }
        before = terminal.enterRawMode();
        // The program's own terminal makes signals of keys, and ends of lines.
        Attributes raw = terminal.getAttributes();
        raw.setLocalFlag(Attributes.LocalFlag.ISIG, false);
        raw.setOutputFlag(Attributes.OutputFlag.OPOST, false);
        terminal.setAttributes(raw);
        resizing = terminal.handle(Signal.WINCH, signal -> resized.accept(screen()));
        return Optional.of(screen());
    }

    private Screen screen() {
        return new Screen(
                terminal.getType(),
                terminal.getSize().getColumns(),
                terminal.getSize().getRows());
    }

    @Override
    public synchronized void close() {
        if (before != null) {
            terminal.setAttributes(before);
            terminal.handle(Signal.WINCH, resizing);
            before = null;
        }
    }
}
