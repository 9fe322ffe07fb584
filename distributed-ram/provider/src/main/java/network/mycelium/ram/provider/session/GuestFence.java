package network.mycelium.ram.provider.session;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.fence.FencingException;
import network.mycelium.ram.core.pair.Pair;
import network.mycelium.ram.provider.memory.Linux;

/// Asks for the fence of a guest on a thread of its own. All calls hold the lock of the session.
final class GuestFence {
    private static final Logger LOG = System.getLogger(GuestFence.class.getName());

    private final String name;
    private final SessionContext node;
    private final Consumer<Runnable> locked;
    private Fence fence;

    /// @param locked runs something with the lock of the session
    GuestFence(String guest, SessionContext node, Consumer<Runnable> locked) {
        this.name = "ram/" + guest;
        this.node = node;
        this.locked = locked;
    }

    void take(Pair pair) {
        Thread.ofVirtual().name("fence of " + name).start(() -> {
            try {
                Fencing fencing = node.fencing().get();
                if (fencing == null) {
                    throw new FencingException(
                            FencingException.Kind.NO_AUTHORITY, "no spore grants fencing leases to this node");
                }
                Fence taken = fencing.acquire(name);
                locked.accept(() -> {
                    fence = taken;
                    // A slow authority grants longer terms, and the other side may have had a shorter one.
                    long configured = node.fenceTerm().get().toNanos() / 3 * 2;
                    pair.fenced(Math.min(taken.left().toNanos(), configured) / 1_000, Linux.micros());
                });
            } catch (FencingException e) {
                LOG.log(Level.DEBUG, "requesting the fencing lease {0} again: {1}", name, e.getMessage());
                locked.accept(() -> pair.refused(Linux.micros()));
            }
        });
    }

    void give() {
        if (fence != null) {
            fence.close();
            fence = null;
        }
    }
}
