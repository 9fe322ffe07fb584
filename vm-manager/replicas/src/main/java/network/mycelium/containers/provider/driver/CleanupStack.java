package network.mycelium.containers.provider.driver;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;

/// What a container took of its node, given back in the other order; what fails on the way keeps nothing else from it.
public final class CleanupStack implements AutoCloseable {
    private static final Logger LOG = System.getLogger(CleanupStack.class.getName());

    private final Deque<AutoCloseable> all = new ArrayDeque<>();

    public <T extends AutoCloseable> T add(T one) {
        synchronized (all) {
            all.push(one);
        }
        return one;
    }

    @Override
    public void close() {
        while (true) {
            AutoCloseable next;
            synchronized (all) {
                next = all.poll();
            }
            if (next == null) {
                return;
            }
            try {
                next.close();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "A resource of a container was not released: {0}", e.getMessage());
            }
        }
    }
}
