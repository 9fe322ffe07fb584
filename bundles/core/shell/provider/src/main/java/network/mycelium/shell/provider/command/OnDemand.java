package network.mycelium.shell.provider.command;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.shell.Shell.User;
import network.mycelium.shell.provider.command.Commands.Called;
import network.mycelium.support.deadline.ProgressDeadline;

/// Commands whose component is not loaded. Nothing is loaded unless its user says so: with `--yes`, or when a
/// terminal asks after [#NOT_LOADED].
public final class OnDemand {
    static final String YES = "--yes";
    /// The exit code of a command whose component would have to be loaded first, after BSD `sysexits.h`:
    /// something is not configured.
    public static final int NOT_LOADED = 78;

    private static final Duration LOOK = Duration.ofMillis(100);

    private final Commands commands;

    public OnDemand(Commands commands) {
        this.commands = commands;
    }

    /// Waits for a command whose component is just being loaded, with a bound, and says so.
    public void await(List<String> words, PrintStream told) throws InterruptedException {
        Duration timeout = commands.patience(words);
        if (timeout.isZero()) {
            return;
        }
        told.printf(
                "The component of %s is still being loaded. Waiting for it.%n", String.join(":", Commands.name(words)));
        var deadline = ProgressDeadline.loadAdjusted(timeout);
        // The command comes before the services that it calls.
        while (!commands.patience(words).isZero()) {
            if (!deadline.sleep(LOOK)) {
                return;
            }
        }
    }

    /// The command that loads the component. It is given in the user's name, and takes the access that it always
    /// does.
    ///
    /// @throws CommandFailure with [#NOT_LOADED] if the user did not say that it be loaded
    /// @throws IllegalArgumentException if the user may not load it
    public Called loading(Called called, User user) {
        KnownCommand wanted = called.command();
        String why =
                "%s comes with the component %s, which is not loaded.".formatted(wanted.name(), wanted.component());
        Called load = commands.find(List.of("component", "load", wanted.component()))
                .orElseThrow(() -> new IllegalStateException(
                        why + " The command `component load` is not available. See `node health`."));
        try {
            load.command().check(user);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(why + " " + e.getMessage(), e);
        }
        if (!Words.asks(called.arguments(), YES)) {
            throw new CommandFailure(NOT_LOADED, why + " Add --yes to load it first.", null);
        }
        return load;
    }

    /// The same line with [#YES], before the words of another program.
    public static String withYes(String line) {
        String more = line.replaceFirst("(?=\\s--(?:\\s|$))", " " + YES);
        return more.equals(line) ? line + " " + YES : more;
    }

    /// The words without [#YES], which the command may not know.
    public static <T> List<T> withoutYes(List<T> words) {
        List<T> others = new ArrayList<>(words);
        Words.own(others).removeIf(YES::equals);
        return others;
    }
}
