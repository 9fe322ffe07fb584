package network.mycelium.testkit;

/// A command that a test expected to succeed ended with another exit code than 0.
public final class CommandFailedError extends AssertionError {
    private static final long serialVersionUID = 1;

    CommandFailedError(NodeProcess.Answer answer) {
        super("exit " + answer.exit() + ": " + answer.err() + answer.out());
    }
}
