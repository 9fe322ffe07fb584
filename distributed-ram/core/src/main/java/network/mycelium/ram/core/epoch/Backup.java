package network.mycelium.ram.core.epoch;

import java.io.IOException;
import java.util.Iterator;
import java.util.TreeMap;

/// The copy of a guest that runs elsewhere. One thread at a time.
public final class Backup implements AutoCloseable {
    /// The ended epochs and the current one.
    private static final int EPOCHS = Primary.AHEAD + 1;
    /// Parts of an epoch at most.
    private static final int MAX_PARTS = 1 << 20;

    /// What follows from what came.
    public interface Effects {
        /// Changes the copy.
        ///
        /// @throws IOException in one line, if it cannot be done: the copy is worth nothing then
        void apply(Part part) throws IOException;

        void send(Commit commit);

        /// The copy is worth nothing, and the primary must hear why.
        void failed(String why);
    }

    private final long room;
    private final Effects effects;
    private final TreeMap<Long, Staging> staged = new TreeMap<>();
    private Commit last = new Commit(-1, new byte[0]);
    private long bytes;
    private boolean closed;

    /// @param room bytes of parts that are staged at most
    public Backup(long room, Effects effects) {
        this.room = room;
        this.effects = effects;
    }

    /// The last epoch whose state it has; -1 if there is none.
    public long committed() {
        return last.epoch();
    }

    /// Whether a guest can resume from it.
    public boolean isUsable() {
        return committed() > 0 && !closed;
    }

    /// Takes a part, and its memory.
    ///
    /// @return whether it is here, or was: then it need not be sent again
    public boolean receive(Part part) {
        boolean isOld = part.epoch() <= committed();
        boolean isExpected = part.epoch() <= committed() + EPOCHS && part.number() >= 0 && part.number() < MAX_PARTS;
        if (closed || isOld || !isExpected || !part.isIntact()) {
            part.payload().free();
            return isOld && !closed;
        }
        Staging epoch = staged.computeIfAbsent(part.epoch(), e -> new Staging());
        if (!epoch.add(part)) {
            part.payload().free();
            return true;
        }
        bytes += part.bytes();
        if (part.epoch() == 0) {
            apply(epoch);
        } else if (bytes > room) {
            fail("a checkpoint exceeds the buffer of %d bytes".formatted(room));
        }
        commit();
        return !closed;
    }

    /// An epoch has ended, or is said again to have.
    public void receive(End end) {
        if (closed || end.epoch() > committed() + EPOCHS) {
            return;
        }
        if (end.epoch() > committed()) {
            staged.computeIfAbsent(end.epoch(), e -> new Staging()).end(end);
            commit();
        } else if (end.epoch() == committed()) {
            effects.send(last);
        }
    }

    private void commit() {
        while (!closed && !staged.isEmpty() && staged.firstKey() == committed() + 1) {
            Staging next = staged.firstEntry().getValue();
            if (!next.isWhole()) {
                return;
            }
            if (!next.isRight()) {
                fail("checkpoint %d does not match its digest".formatted(staged.firstKey()));
            } else if (apply(next)) {
                last = new Commit(
                        staged.pollFirstEntry().getKey(), next.digest().proof());
                effects.send(last);
            }
        }
    }

    private boolean apply(Staging epoch) {
        for (Iterator<Part> parts = epoch.parts().values().iterator(); parts.hasNext(); ) {
            Part part = parts.next();
            try {
                effects.apply(part);
            } catch (IOException e) {
                fail(e.getMessage());
                return false;
            }
            parts.remove();
            bytes -= part.bytes();
            part.payload().free();
        }
        return true;
    }

    private void fail(String why) {
        close();
        effects.failed(why);
    }

    /// Takes nothing more, and gives the memory of what waits back. The copy stays as it is.
    @Override
    public void close() {
        closed = true;
        staged.values().stream()
                .flatMap(epoch -> epoch.parts().values().stream())
                .forEach(part -> part.payload().free());
        staged.clear();
        bytes = 0;
    }
}
