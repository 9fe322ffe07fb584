package network.mycelium.node.command;

import java.io.IOException;
import java.io.PrintStream;

/// Obtains the caller's consent before a command drops data.
public final class Confirmation {
    /// The usual description of the option `--yes`.
    public static final String YES_HELP = "Do not ask for confirmation";

    private static final String YES = "--yes";
    private static final String REFUSAL = "Nothing was changed. Add --yes to continue without a question.";

    private Confirmation() {}

    /// Shows what will be lost, and returns if the caller agrees or gave `--yes`. With `--json` it prints nothing and
    /// requires `--yes`.
    ///
    /// @throws CommandException with exit code 1 if the caller does not agree
    public static void require(String preview, Arguments a, PrintStream out) throws IOException, CommandException {
        if (a.has("--json")) {
            if (!a.has(YES)) {
                throw new CommandException(1, preview + "\n" + REFUSAL);
            }
            return;
        }
        out.println(preview);
        if (!a.has(YES) && !ask("Continue?", a, out)) {
            out.println();
            throw new CommandException(1, REFUSAL);
        }
    }

    /// For a step that cannot ask, such as one that runs on another node.
    ///
    /// @param confirmed whether the caller gave `--yes`
    /// @throws CommandException with exit code 1 and the preview, unless it is confirmed
    public static void requireYes(boolean confirmed, String preview) throws CommandException {
        if (!confirmed) {
            throw new CommandException(1, preview + "\nNothing was changed. Add --yes to do it.");
        }
    }

    /// Asks a question on the caller's input. Only `y` and `yes`, in any letter case, are consent.
    public static boolean ask(String question, Arguments a, PrintStream out) throws IOException {
        out.print(question + " [y/N] ");
        out.flush();
        return a.firstLineOf("-").matches("(?i)y|yes");
    }
}
