package network.mycelium.shell.provider.command;

import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.UsageException;

/// A command failed, and this is all that its caller is told.
public final class CommandFailure extends RuntimeException {
    /// The exit code of a command that was understood and failed.
    public static final int EXIT = 1;

    private static final long serialVersionUID = 1;
    private final int exit;

    public CommandFailure(int exit, String message, Throwable cause) {
        super(message, cause);
        this.exit = exit;
    }

    public int exit() {
        return exit;
    }

    /// Which exit code tells of a failure.
    public static int exitOf(Throwable failure) {
        return switch (failure) {
            case CommandFailure told -> told.exit;
            case UsageException usage -> UsageException.EXIT;
            case CommandException known -> known.exit();
            default -> EXIT;
        };
    }
}
