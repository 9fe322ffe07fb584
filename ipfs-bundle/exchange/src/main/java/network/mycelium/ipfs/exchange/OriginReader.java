package network.mycelium.ipfs.exchange;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.ipfs.ContentOrigin.Transfer;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.exchange.ImportedBlocks.Source;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.libp2p.multiformats.Cid;

/// Reads the blocks of one session from origins. It requests the expected blocks ahead, and needs no thread: their
/// responses wait in the transfer. Thread-safe.
final class OriginReader {
    private static final int WINDOW = 32;

    private final ImportedBlocks imports;
    private final BlockStore store;
    private final BlockSink sink;
    private final Duration timeout;

    /// The latest first, as a walk descends.
    private final ConcurrentLinkedDeque<Cid> expected = new ConcurrentLinkedDeque<>();

    private final ReentrantLock reading = new ReentrantLock();

    // These are guarded by the lock.
    private final SequencedSet<Cid> requested = new LinkedHashSet<>();
    private Source source;
    private Transfer transfer;

    private volatile boolean closed;

    /// @param sink stores each verified block
    OriginReader(ImportedBlocks imports, BlockStore store, BlockSink sink, Duration timeout) {
        this.imports = imports;
        this.store = store;
        this.sink = sink;
        this.timeout = timeout;
    }

    /// Never waits.
    void expect(Collection<Cid> next) {
        List.copyOf(next).reversed().forEach(expected::addFirst);
        for (int excess = expected.size() - 8 * WINDOW; excess > 0; excess--) {
            expected.pollLast();
        }
    }

    /// @throws IOException also if the origin lacks the block, or sends another
    Block get(Cid cid, Source from) throws IOException {
        try {
            reading.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + cid + " is fetched");
        }
        try {
            return fetch(cid, from).orElseThrow(() -> new IOException("it does not have the block"));
        } finally {
            reading.unlock();
            if (closed) {
                close();
            }
        }
    }

    private Optional<Block> fetch(Cid cid, Source from) throws IOException {
        // A transfer that has worked may have ended since: it was idle, or its bridge failed.
        for (boolean retry = transfer != null && from.equals(source); ; retry = false) {
            try {
                return read(cid, from);
            } catch (IOException e) {
                drop();
                if (!retry || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }

    private Optional<Block> read(Cid cid, Source from) throws IOException {
        // Another thread may have received it.
        Optional<Block> stored = store.get(cid);
        if (stored.isPresent()) {
            return stored;
        }
        if (!from.equals(source)) {
            drop();
            transfer = from.origin().open(from.root(), timeout);
            source = from;
        }
        while (true) {
            request(cid);
            Cid answered = requested.removeFirst();
            Optional<Block> block = transfer.next().map(data -> new Block(answered, data));
            if (block.isPresent()) {
                if (!block.get().isGenuine()) {
                    throw new IOException("it sent a corrupt block for " + answered);
                }
                sink.put(block.get());
            }
            if (answered.equals(cid)) {
                return block;
            }
        }
    }

    private void request(Cid wanted) throws IOException {
        List<Cid> more = new ArrayList<>();
        if (requested.add(wanted)) {
            more.add(wanted);
        }
        for (Cid next; requested.size() < WINDOW && (next = expected.pollFirst()) != null; ) {
            if (imports.source(next).equals(Optional.of(source)) && !store.has(next) && requested.add(next)) {
                more.add(next);
            }
        }
        if (!more.isEmpty()) {
            transfer.request(more);
        }
    }

    private void drop() {
        if (transfer != null) {
            transfer.close();
        }
        transfer = null;
        source = null;
        requested.clear();
    }

    /// A thread that is reading closes the transfer when it is done.
    void close() {
        closed = true;
        if (reading.tryLock()) {
            try {
                drop();
            } finally {
                reading.unlock();
            }
        }
    }
}
