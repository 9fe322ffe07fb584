package network.mycelium.capsules.wasm.wasi;

import network.mycelium.capsules.wasm.wire.Cause;

/// An amount that a program may use. Exceeding it ends the program.
public final class Quota {
    private final long limit;
    private final Cause cause;
    private long used;
    private long peak;

    /// Takes the amount, and the cause with which exceeding it ends the program.
    public Quota(long limit, Cause cause) {
        this.limit = limit;
        this.cause = cause;
    }

    /// Uses an amount, or returns it if it is negative.
    public void use(long amount) {
        if (amount > left()) {
            throw new Termination(cause);
        }
        used += amount;
        peak = Math.max(peak, used);
    }

    /// What is unused.
    public long left() {
        return limit - used;
    }

    /// The most that was in use.
    public long peak() {
        return peak;
    }
}
