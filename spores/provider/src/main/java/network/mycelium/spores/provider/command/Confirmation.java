package network.mycelium.spores.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import java.util.Locale;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandException;

/// Asks before a step that loses something.
final class Confirmation {
    static final String YES_HELP = "Do not ask for confirmation";

    private Confirmation() {}

    /// Shows what will happen, and returns if the caller agrees or has given `--yes`.
    ///
    /// @throws CommandException if the caller does not
    static void require(String preview, Arguments a, PrintStream out) throws IOException, CommandException {
        String refusal = "Nothing was changed. Add --yes to continue without a question.";
        if (a.has("--json")) {
            if (!a.has("--yes")) {
                throw new CommandException(1, preview + "\n" + refusal);
            }
            return;
        }
        out.println(preview);
        if (!a.has("--yes")) {
            out.print("Continue? [y/N] ");
            out.flush();
            String answer = a.firstLineOf("-").toLowerCase(Locale.ROOT);
            if (!answer.matches("y|yes")) {
                out.println();
                throw new CommandException(1, refusal);
            }
        }
    }
}
