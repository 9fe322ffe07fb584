package network.mycelium.federation.provider.content;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.OperationHandler;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.wire.Delimited;

/// Serves the blocks under exported roots on a bridge. A stream belongs to one root, so it ends with that export.
/// Every other block is absent, whether the network has it or not. Thread-safe.
final class BlockServer implements OperationHandler, AutoCloseable {
    private static final Logger LOG = System.getLogger(BlockServer.class.getName());
    private static final Duration IDLE = Duration.ofSeconds(30);

    /// Blocks of up to 2 MiB that are in memory for one network.
    private static final int BLOCKS_AT_ONCE = 8;

    /// The blocks under one root. They are listed at the first request.
    private static final class Export {
        private final ExportSet blocks;
        private final ReentrantLock listing = new ReentrantLock();
        private volatile Optional<String> problem = Optional.empty();

        Export(ExportSet blocks) {
            this.blocks = blocks;
        }
    }

    private final ContentSharing sharing;
    private final Map<Cid, Export> exports = new ConcurrentHashMap<>();
    private final Map<String, Semaphore> buffers = new ConcurrentHashMap<>();
    private boolean closed;

    BlockServer(ContentSharing sharing) {
        this.sharing = sharing;
    }

    @Override
    public Optional<String> refusal(Grant grant, byte[] request) {
        Cid root = Cid.parse(request);
        return grant.exportedContent().contains(root) ? Optional.empty() : Optional.of(root + " is not exported.");
    }

    @Override
    public void serve(Grant grant, byte[] request, BridgeStream stream) throws IOException {
        stream.timeout(IDLE);
        Cid root = Cid.parse(request);
        Export export = export(root);
        Semaphore memory = buffers.computeIfAbsent(grant.network(), network -> new Semaphore(BLOCKS_AT_ONCE, true));
        InputStream in = stream.input();
        try {
            list(export, root);
            for (byte[] wanted; (wanted = Delimited.readOrEnd(in, BlockTransfer.MAX_CID)) != null; ) {
                Cid cid = Cid.parse(wanted);
                memory.acquire();
                try {
                    stream.send(BlockTransfer.response(read(export, cid)));
                } finally {
                    memory.release();
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("%s sent an invalid CID".formatted(grant.name()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + root + " is served");
        }
    }

    private synchronized Export export(Cid root) throws IOException {
        if (closed) {
            throw new IOException("the component ipfs has stopped");
        }
        return exports.computeIfAbsent(root, any -> new Export(sharing.exportSet()));
    }

    /// A root that cannot be listed or must not leave is not in the set, so all its blocks are absent.
    private static void list(Export export, Cid root) throws InterruptedException {
        export.listing.lockInterruptibly();
        try {
            export.blocks.add(root);
            export.problem = Optional.empty();
        } catch (IOException e) {
            export.problem = Optional.of("the exported content %s is not served: %s".formatted(root, e.getMessage()));
        } finally {
            export.listing.unlock();
        }
    }

    private static Optional<byte[]> read(Export export, Cid cid) {
        try {
            return export.blocks.read(cid);
        } catch (IOException e) {
            LOG.log(Level.INFO, "an exported block is unavailable: {0}", e.getMessage());
            return Optional.empty();
        }
    }

    /// Forgets the roots that these grants do not export.
    synchronized void retain(List<Grant> grants) {
        Set<Cid> roots = grants.stream()
                .flatMap(grant -> grant.exportedContent().stream())
                .collect(Collectors.toSet());
        for (Cid root : Set.copyOf(exports.keySet())) {
            if (!roots.contains(root)) {
                exports.remove(root).blocks.close();
            }
        }
        buffers.keySet().retainAll(grants.stream().map(Grant::network).toList());
    }

    /// Why the last request for an export failed, for each such export.
    List<String> problems() {
        return exports.values().stream()
                .flatMap(export -> export.problem.stream())
                .sorted()
                .toList();
    }

    @Override
    public synchronized void close() {
        closed = true;
        retain(List.of());
    }
}
