package network.mycelium.capsules.wasm.wasi;

import network.mycelium.capsules.wasm.wire.Cause;

/// The fuel of one run, for the work that the host does on the program's behalf.
public final class Fuel {
    private static final int BYTES_PER_UNIT = 8;

    private final long[] globals;
    private final int index;
    private final long limit;

    /// Fills the tank, which is the element `index` of the module's globals.
    public Fuel(long[] globals, int index, long limit) {
        this.globals = globals;
        this.index = index;
        this.limit = limit;
        globals[index] = limit;
    }

    /// Ends the program unless it has this much left.
    public void charge(long units) {
        globals[index] -= units;
        if (isExhausted()) {
            throw new Termination(Cause.FUEL);
        }
    }

    /// Charges for copying or clearing bytes.
    public void chargeBytes(long bytes) {
        charge(bytes / BYTES_PER_UNIT);
    }

    /// Whether the program has used more than its limit.
    public boolean isExhausted() {
        return globals[index] < 0;
    }

    /// What the program has used, up to its limit.
    public long used() {
        return limit - Math.max(0, globals[index]);
    }
}
