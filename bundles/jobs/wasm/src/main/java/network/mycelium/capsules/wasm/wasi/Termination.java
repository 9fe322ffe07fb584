package network.mycelium.capsules.wasm.wasi;

import network.mycelium.capsules.wasm.wire.Cause;

/// Unwinds a program that exits or has reached a limit.
public final class Termination extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Cause reason;
    private final int exitCode;

    /// Ends the program at a limit.
    public Termination(Cause reason) {
        this(reason, 0);
    }

    Termination(Cause reason, int exitCode) {
        super(reason.name(), null, false, false);
        this.reason = reason;
        this.exitCode = exitCode;
    }

    /// Why the program ends.
    public Cause reason() {
        return reason;
    }

    /// The argument of `proc_exit`.
    public int exitCode() {
        return exitCode;
    }
}
