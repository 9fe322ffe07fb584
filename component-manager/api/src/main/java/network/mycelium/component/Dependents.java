package network.mycelium.component;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.login.CallerStreams;
import org.osgi.annotation.versioning.ConsumerType;

/// Names the workloads that need a component although no bundle is wired to it, such as a replicated volume that needs
/// the Raft store. A whiteboard service, which commands consult before they remove a component. Thread-safe.
///
/// @since 3.14
@ConsumerType
@FunctionalInterface
public interface Dependents {
    /// The workloads that should run now, and would suffer without a component. It does not block.
    ///
    /// @return the consequence for each, for people, by the key of its directive
    Map<String, String> of(String component);

    /// Names the dependents of a component, if it has any. A caller at a terminal is asked, unless it gave `--yes`.
    /// A script is only warned, because scripts of earlier releases cannot answer.
    ///
    /// @throws CommandException with exit code 1 if the caller does not agree
    static void confirm(Collection<Dependents> sources, String component, Arguments a, PrintStream out)
            throws IOException, CommandException {
        Map<String, String> all = new TreeMap<>();
        sources.forEach(source ->
                source.of(component).forEach((key, why) -> all.merge(key, why, (one, other) -> one + "; " + other)));
        if (all.isEmpty()) {
            return;
        }
        String warning = all.entrySet().stream()
                .map(one -> TerminalText.line("  %s: %s".formatted(one.getKey(), one.getValue())))
                .collect(Collectors.joining("\n", "Warning: these workloads depend on " + component + ":\n", "\n"));
        if (a.input() instanceof CallerStreams caller) {
            write(caller.error(), warning);
            if (!a.has("--yes") && caller.takeTerminal(_ -> {}).isPresent() && !agrees(a.input(), caller.out())) {
                throw new CommandException(1, "Nothing was changed. Add --yes to continue without a question.");
            }
        } else if (!a.has("--json")) {
            out.print(warning);
        }
    }

    /// The terminal is raw, so this echoes the keys. Ctrl-C and every other control key refuse.
    private static boolean agrees(InputStream keys, OutputStream screen) throws IOException {
        write(screen, "Continue? [y/N] ");
        var typed = new StringBuilder();
        int key = keys.read();
        for (; key >= ' ' && key <= '~'; key = keys.read()) {
            typed.append((char) key);
            write(screen, Character.toString(key));
        }
        write(screen, "\r\n");
        return (key == '\r' || key == '\n') && typed.toString().strip().matches("(?i)y|yes");
    }

    private static void write(OutputStream to, String text) throws IOException {
        to.write(text.getBytes(UTF_8));
        to.flush();
    }
}
