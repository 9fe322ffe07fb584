package network.mycelium.shell.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandRecorder;
import network.mycelium.node.command.Secrets;
import network.mycelium.node.command.TerminalText;
import network.mycelium.shell.Shell.User;
import network.mycelium.shell.provider.command.CommandFailure;
import network.mycelium.shell.provider.command.KnownCommand;

/// Puts on record what is done to this node: who, by which key, what, and how it ended. While the node is in a network
/// that is its audit record; the log has it always. What only looks is not recorded, nor what is no command: the log
/// has that of this node's own shell, for programs may ask again and again.
final class CommandRecord {
    private static final Logger LOG = System.getLogger(CommandRecord.class.getName());
    static final String DONE = "done";

    private final Supplier<Collection<CommandRecorder>> recorders;

    CommandRecord(Supplier<Collection<CommandRecorder>> recorders) {
        this.recorders = recorders;
    }

    boolean isReady() {
        return recorders.get().stream().allMatch(CommandRecorder::isReady);
    }

    static boolean isRecorded(KnownCommand command, User user) {
        return !command.ours() || command.access().compareTo(user.local() ? Access.STANDARD : Access.LIMITED) >= 0;
    }

    static String outcome(Optional<CommandFailure> failure) {
        return failure.map(f -> "failed: " + ("".equals(f.getMessage()) ? "exit status " + f.exit() : f.getMessage()))
                .orElse(DONE);
    }

    /// Called before a command runs. A remote command is refused if it cannot be recorded. A local command still runs,
    /// so that the operator can repair the node.
    void begin(KnownCommand command, List<String> arguments, User user) throws IOException {
        String text = text(command, arguments);
        boolean isRecorded = isRecorded(command, user);
        LOG.log(user.local() || isRecorded ? Level.INFO : Level.DEBUG, "{0} runs {1}", user, text);
        if (!user.local() && isRecorded) {
            note(user, text, "begun");
        }
    }

    void end(KnownCommand command, List<String> arguments, User user, String outcome) {
        if (isRecorded(command, user)) {
            end(text(command, arguments), user, outcome);
        } else if (user.local() && !outcome.equals(DONE)) {
            log(text(command, arguments), user, TerminalText.line(Secrets.hide(outcome)));
        }
    }

    /// @param text without secrets
    void end(String text, User user, String outcome) {
        String how = TerminalText.line(Secrets.hide(outcome));
        log(text, user, how);
        try {
            note(user, text, how);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "what was done is not on the audit record: {0}", e.getMessage());
        }
    }

    private static void log(String text, User user, String outcome) {
        LOG.log(Level.INFO, "{0} ran {1}: {2}", user, text, outcome);
    }

    private static String text(KnownCommand command, List<String> arguments) {
        return Secrets.hide(
                Stream.concat(Stream.of(command.name()), arguments.stream()).toList());
    }

    private void note(User user, String text, String outcome) throws IOException {
        for (CommandRecorder recorder : recorders.get()) {
            recorder.note(user.name(), user.key(), text, outcome);
        }
    }
}
