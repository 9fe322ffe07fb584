package network.mycelium.capsules.provider.task;

import network.mycelium.capsules.core.job.FailureKind;

/// An attempt ended without a result. The message is a sentence for the submitter.
public final class TaskFailure extends Exception {
    private static final long serialVersionUID = 1;

    private final FailureKind kind;

    public TaskFailure(FailureKind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public TaskFailure(FailureKind kind, Exception cause) {
        super(Texts.sentence(cause), cause);
        this.kind = kind;
    }

    public FailureKind kind() {
        return kind;
    }
}
