package network.mycelium.libp2p.provider.yamux;

/// The place that a stream has among those allowed. It is free when nobody keeps it any more: neither the session,
/// while the stream is open, nor the owner, while it serves what the peer opened. Safe from any thread.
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
