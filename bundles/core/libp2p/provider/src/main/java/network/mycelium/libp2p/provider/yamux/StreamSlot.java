package network.mycelium.libp2p.provider.yamux;

/// A stream's slot in the stream limit. The session holds it while the stream is open, and the owner while it serves an
/// inbound stream. It is free when both have released it. Thread-safe.
public final class StreamSlot {
    private int holders;
    private Runnable whenFree = () -> {};

    StreamSlot(int holders) {
        this.holders = holders;
    }

    /// @return whether it is free now
    boolean letGo() {
        synchronized (this) {
            if (--holders > 0) {
                return false;
            }
        }
        whenFree.run();
        return true;
    }

    /// Runs something once the place is free, at once if it is. Call it once.
    public void whenFree(Runnable action) {
        synchronized (this) {
            if (holders > 0) {
                whenFree = action;
                return;
            }
        }
        action.run();
    }
}
