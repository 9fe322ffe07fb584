package network.mycelium.shell.provider;

import java.io.IOError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.TerminalText;
import network.mycelium.shell.CommandLine;
import network.mycelium.shell.Shell.Call;
import network.mycelium.shell.Shell.User;
import network.mycelium.shell.provider.command.OnDemand;
import network.mycelium.shell.provider.compat.HistoryMigration;
import network.mycelium.shell.provider.terminal.CommandCompleter;
import network.mycelium.shell.provider.terminal.ConsoleHistory;
import network.mycelium.shell.provider.terminal.ConsoleInput;
import network.mycelium.shell.provider.terminal.Lines;
import network.mycelium.shell.provider.terminal.QuickLineReader;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.Terminal.SignalHandler;
import org.jline.utils.InfoCmp.Capability;
import org.osgi.framework.BundleContext;

/// One interactive session on a terminal: reads lines with editing, completion and history, and runs them. Ctrl-C
/// drops the line, or cancels the command that runs; Ctrl-D leaves.
///
/// A line that calls a command is that call, with its words as they are; Gogo's language is for what else somebody
/// with full access types in the node's own shell.
final class Console {
    private final Terminal terminal;
    private final GogoShell shell;
    private final BootGate boot;
    private final ConsoleScripts scripts;
    private final User user;
    private final QuickLineReader reader;
    /// The command that runs.
    private volatile Call running;

    private volatile boolean gone;

    Console(
            BundleContext context,
            Terminal terminal,
            GogoShell shell,
            BootGate boot,
            ConsoleScripts scripts,
            User user) {
        this.terminal = terminal;
        this.shell = shell;
        this.boot = boot;
        this.scripts = scripts;
        this.user = user;
        this.reader = reader(context);
        scripts.state().variables().putAll(Map.of(".terminal", terminal, ".reader", reader));
    }

    private QuickLineReader reader(BundleContext context) {
        var parser = new DefaultParser();
        parser.setEscapeChars(null);
        Map<String, Object> variables = new HashMap<>();
        Path home = Path.of(context.getProperty("mycelium.home"));
        Path history = ConsoleHistory.file(home, user);
        if (history != null) {
            try {
                Files.createDirectories(history.getParent());
                HistoryMigration.run(home, user, history);
                variables.put(LineReader.HISTORY_FILE, history);
            } catch (IOException e) {
                System.getLogger(Console.class.getName()).log(Level.WARNING, "no history of lines is kept", e);
            }
        }
        variables.put(LineReader.HISTORY_SIZE, ConsoleHistory.MAX_LINES);
        variables.put(LineReader.HISTORY_FILE_SIZE, ConsoleHistory.MAX_LINES);
        var quick = new QuickLineReader(terminal, "mycelium", variables, new ConsoleHistory());
        quick.setParser(parser);
        var completer = new CommandCompleter(shell.commands(), shell.groups(), user);
        quick.setCompleter((by, line, candidates) -> {
            awaitCommands();
            completer.complete(by, line, candidates);
        });
        return quick;
    }

    /// See [QuickLineReader#setInputWaits]. Call it before [#run].
    void setInputWaits(BooleanSupplier inputWaits) {
        reader.setInputWaits(inputWaits);
    }

    /// Returns when its user leaves or the terminal is closed.
    void run() {
        terminal.handle(Signal.INT, SignalHandler.SIG_IGN);
        terminal.writer().println("Mycelium. `help` lists the commands, Tab completes, Ctrl-C stops, Ctrl-D leaves.");
        while (true) {
            try {
                String line = reader.readLine("mycelium> ").strip();
                if (line.equals("exit") || line.equals("quit")) {
                    return;
                }
                if (line.equals("clear")) {
                    terminal.puts(Capability.clear_screen);
                } else if (!line.isEmpty()) {
                    execute(line);
                }
            } catch (UserInterruptException e) {
                // Ctrl-C drops the line only.
            } catch (EndOfFileException | UncheckedIOException | IOError e) {
                return;
            }
        }
    }

    private void execute(String line) {
        try {
            int exit = run(line);
            if (exit == OnDemand.NOT_LOADED && agrees()) {
                exit = run(OnDemand.withYes(line));
            }
            if (exit == GogoShell.CANCELLED) {
                terminal.writer().println("Cancelled.");
            }
        } catch (IllegalArgumentException e) {
            terminal.writer().println(TerminalText.line(e.getMessage()));
        }
        terminal.writer().flush();
        terminal.flush();
    }

    private int run(String line) {
        try (var input = new ConsoleInput(terminal)) {
            return begin(line, input).await();
        } finally {
            terminal.handle(Signal.INT, SignalHandler.SIG_IGN);
            running = null;
        }
    }

    /// What has to be loaded, the command told.
    private boolean agrees() {
        reader.setVariable(LineReader.DISABLE_HISTORY, true);
        try {
            return reader.readLine("Load it now? [y/N] ")
                    .strip()
                    .toLowerCase(Locale.ROOT)
                    .matches("y|yes");
        } catch (UserInterruptException | EndOfFileException e) {
            return false;
        } finally {
            reader.setVariable(LineReader.DISABLE_HISTORY, false);
        }
    }

    private Call begin(String line, ConsoleInput input) {
        // Set up first: the command may print output and receive Ctrl-C before this thread continues.
        var begun = new CompletableFuture<Call>();
        terminal.handle(Signal.INT, signal -> {
            var _ = begun.thenAccept(call -> call.cancel("Ctrl-C"));
        });
        awaitCommands();
        // `cd` changes where the paths of commands start.
        var caller = new User(
                user.name(),
                user.key(),
                user.access(),
                user.origin(),
                scripts.state().directory());
        Call call = user.access() != Access.FULL || !user.local() || isCall(line)
                ? shell.begin(CommandLine.words(line), input, terminal.output(), terminal.output(), caller)
                : shell.beginLine(line, scripts, input, terminal.output(), caller);
        begun.complete(call);
        running = call;
        if (gone) {
            hangUp();
        }
        return call;
    }

    /// Waits until the core's commands are there, or the thread is interrupted.
    private void awaitCommands() {
        try {
            boot.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Commands of other bundles are made for Gogo, which evaluates what stands after them.
    private boolean isCall(String line) {
        return !Lines.isScript(line) && shell.commands().isCall(CommandLine.words(line));
    }

    /// The terminal is gone. From any thread.
    void hangUp() {
        gone = true;
        Call call = running;
        if (call != null) {
            call.cancel("its terminal was closed");
        }
    }
}
