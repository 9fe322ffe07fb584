package network.mycelium.capsules.provider.task;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.ipfs.ContentHolder;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;

/// The pins of all jobs and tasks, counted in memory. Each CID has a holder of its own, so content that is pinned
/// already costs no disk sync, and a restart can list what a crash left. Thread-safe.
public final class ContentPins {
    public static final String PREFIX = "jobs/";

    private static final Logger LOG = System.getLogger(ContentPins.class.getName());
    private static final String TEMPORARY = PREFIX + "new-";

    private final ContentStore content;

    /// Guarded by this, as is each [Pin#users].
    private final Map<Cid, Pin> pins = new HashMap<>();

    private static final class Pin {
        final ReentrantLock lock = new ReentrantLock();
        int users;
        boolean stored;
    }

    private interface Storing {
        void store(ContentHolder holder) throws IOException;
    }

    public ContentPins(ContentStore content) {
        this.content = content;
    }

    /// Takes over the pins of the previous run. Closing the result removes those that nobody has retained since.
    public Holding recover() throws IOException {
        var holding = new Holding();
        for (String name : content.holders(PREFIX)) {
            if (name.startsWith(TEMPORARY)) {
                content.holder(name).release();
            } else {
                holding.enter(Cid.parse(name.substring(PREFIX.length()))).stored = true;
            }
        }
        return holding;
    }

    public Holding holding() {
        return new Holding();
    }

    private void leave(Cid cid) {
        Pin pin;
        synchronized (this) {
            pin = pins.get(cid);
            if (--pin.users > 0) {
                return;
            }
        }
        pin.lock.lock();
        try {
            if (pin.stored && isUnused(pin)) {
                pin.stored = false;
                content.holder(PREFIX + cid).unpin(cid);
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the pin of {0} stays until the next start: {1}", cid, e.getMessage());
        } finally {
            synchronized (this) {
                if (pin.users == 0 && !pin.stored) {
                    pins.remove(cid, pin);
                }
            }
            pin.lock.unlock();
        }
    }

    private synchronized boolean isUnused(Pin pin) {
        return pin.users == 0;
    }

    /// The content that one job, task or command uses.
    public final class Holding implements AutoCloseable {
        /// Guarded by the enclosing object.
        private final Set<Cid> held = new HashSet<>();

        private boolean closed;

        private Pin enter(Cid cid) throws IOException {
            synchronized (ContentPins.this) {
                if (closed) {
                    throw new IOException("The job has ended.");
                }
                Pin pin = pins.computeIfAbsent(cid, _ -> new Pin());
                if (held.add(cid)) {
                    pin.users++;
                }
                return pin;
            }
        }

        private void hold(Cid cid, Storing storing) throws IOException, InterruptedException {
            Pin pin = enter(cid);
            pin.lock.lockInterruptibly();
            try {
                if (!pin.stored && !isUnused(pin)) {
                    storing.store(content.holder(PREFIX + cid));
                    pin.stored = true;
                }
            } catch (IllegalArgumentException e) {
                throw new IOException("%s cannot be pinned: %s".formatted(cid, e.getMessage()), e);
            } finally {
                pin.lock.unlock();
            }
        }

        /// Keeps a pin of the previous run, if there is one.
        public void retain(Cid cid) throws IOException {
            enter(cid);
        }

        /// Downloads and pins content.
        public void pin(Cid cid) throws IOException, InterruptedException {
            hold(cid, holder -> holder.pin(cid));
        }

        public Cid add(Path path) throws IOException, InterruptedException {
            Cid cid = content.cidOf(path);
            add(path, cid);
            return cid;
        }

        /// Adds a file or directory whose CID is known.
        public void add(Path path, Cid expected) throws IOException, InterruptedException {
            hold(expected, holder -> {
                Cid added = holder.add(path);
                if (!added.equals(expected)) {
                    holder.unpin(added);
                    throw new IOException(
                            "%s changed while it was added. Retry when nothing writes to it.".formatted(path));
                }
            });
        }

        public Cid addDirectory(Map<String, Cid> entries) throws IOException, InterruptedException {
            ContentHolder temporary = content.holder(TEMPORARY + UUID.randomUUID());
            Cid cid = temporary.addDirectory(entries);
            try {
                pin(cid);
                return cid;
            } finally {
                temporary.unpin(cid);
            }
        }

        @Override
        public void close() {
            List<Cid> released;
            synchronized (ContentPins.this) {
                closed = true;
                released = List.copyOf(held);
                held.clear();
            }
            released.forEach(ContentPins.this::leave);
        }
    }
}
