package network.mycelium.containers.provider.job;

import network.mycelium.node.command.CommandException;

/// A run of a job has ended without success.
public final class JobFailedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final int exit;

    JobFailedException(int exit, String message) {
        super(message);
        this.exit = exit;
    }

    /// The failure of a command, with the exit code of the job's program.
    public CommandException asCommandFailure() {
        return new CommandException(exit, getMessage());
    }
}
