package network.mycelium.ipfs.exchange;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.loop.ControlLoop;

/// Exchanges blocks with other nodes by bitswap 1.2 (ipfs/specs, bitswap-protocol.md). Peers that support only 1.1 or
/// 1.0 are served too. Thread-safe.
///
/// | bound | value | at the bound |
/// |---|---|---|
/// | a message; a block | 4 MiB; 2 MiB | the stream is reset |
/// | messages that come in at once, of all and of one peer | 12 MiB, 4 MiB | the others wait; who is slower than 64
/// KiB/s is reset |
/// | blocks that go out at once, of all and to one peer | 12 MiB, 1 MiB or one answer | the same |
/// | streams that one peer opened | 32; 4 if it was asked for nothing | reset |
/// | wants, and bytes that nobody asked for, of one peer | 20,000 and 32 MiB a second | it waits |
/// | wants of one peer | 1,024 | see [network.mycelium.ipfs.core.bitswap.DecisionEngine] |
public final class Exchange implements AutoCloseable {
    private static final Duration BUSY = Duration.ofMillis(100);
    private static final Duration IDLE = Duration.ofSeconds(2);
    private static final long LOOK_AROUND = TimeUnit.SECONDS.toNanos(5);

    private final Host host;
    private final BlockStore store;
    private final PeerLedgers partners = new PeerLedgers();
    private final ImportedBlocks imports = new ImportedBlocks();
    private final Downloads downloads;
    private final Uploads uploads;
    private final Deque<AutoCloseable> registrations = new ArrayDeque<>();

    private volatile Consumer<Cid> reads = cid -> {};
    private volatile Predicate<PeerId> readers = peer -> true;
    private volatile Predicate<PeerId> senders = peer -> true;
    private volatile Function<PeerId, Predicate<Cid>> views = _ -> _ -> true;
    private final ControlLoop loop = ControlLoop.adaptive("bitswap", BUSY, this::tick);
    private long lookedAround = System.nanoTime();
    private volatile boolean running;

    /// Does nothing before [#start()].
    ///
    /// @param routing asked for what no connected peer has
    public Exchange(Host host, ContentRouting routing, BlockStore store) {
        this(host, routing, store, UploadPolicy.MEMBERS);
    }

    /// The same for peers that get only some blocks.
    public Exchange(Host host, ContentRouting routing, BlockStore store, UploadPolicy policy) {
        this.host = host;
        this.store = store;
        this.downloads = new Downloads(host, routing, store, partners, loop::wake);
        this.uploads = new Uploads(
                host,
                store,
                policy,
                partners,
                cid -> reads.accept(cid),
                peer -> readers.test(peer),
                peer -> views.apply(peer),
                loop::wake);
    }

    /// Begins to serve others, and to ask them.
    public Exchange start() {
        running = true;
        var inbox = new Inbox(downloads, uploads);
        for (String protocol : PeerSender.PROTOCOLS) {
            registrations.push(host.handle(protocol, stream -> {
                if (!senders.test(stream.peer())) {
                    throw new IOException("%s has no access to the exchange of blocks".formatted(stream.peer()));
                }
                inbox.handle(stream);
            }));
        }
        registrations.push(host.listen(new ConnectionListener() {
            @Override
            public void identified(PeerInfo peer) {
                meet(peer);
            }

            @Override
            public void disconnected(Connection connection) {
                if (host.connection(connection.peer()).isEmpty()) {
                    downloads.disconnected(connection.peer());
                    uploads.disconnected(connection.peer());
                }
            }
        }));
        registrations.push(store.listen(block -> {
            uploads.arrived(block);
            downloads.arrived(block);
        }));
        meetAll();
        loop.start();
        return this;
    }

    private void meetAll() {
        host.connections().stream()
                .map(Connection::peer)
                .distinct()
                .forEach(peer -> host.peer(peer).ifPresent(this::meet));
    }

    private void meet(PeerInfo peer) {
        if (PeerSender.speaks(peer) && host.connection(peer.id()).isPresent()) {
            downloads.connected(peer.id());
        }
    }

    private Duration tick() {
        downloads.tick();
        uploads.tick();
        if (System.nanoTime() - lookedAround > LOOK_AROUND) {
            lookedAround = System.nanoTime();
            meetAll();
            downloads.closeIdle();
            uploads.closeIdle();
        }
        return downloads.isBusy() || uploads.isBusy() ? BUSY : IDLE;
    }

    /// Begins to read something: one session for all that belongs together, since who has one block of it mostly has
    /// the others.
    ///
    /// @param patience the timeout for a block; zero reads only local blocks
    public Session open(Duration patience) {
        return open(patience, imports);
    }

    /// As [#open], but the session asks no origin.
    public Session openInNetwork(Duration patience) {
        return open(patience, new ImportedBlocks());
    }

    private Session open(Duration patience, ImportedBlocks origins) {
        return new Session(store, running ? downloads : null, origins, patience, reads, () -> readers.test(host.id()));
    }

    /// The origins that sessions ask for what no member sends.
    public ImportedBlocks imports() {
        return imports;
    }

    /// Tells what is read of this node's blocks from now on: what a session begins with, and what peers get.
    ///
    /// @param listener must not wait; the only one
    public void reads(Consumer<Cid> listener) {
        reads = listener;
    }

    /// Limits with whom blocks are exchanged from now on.
    ///
    /// @param mayRead the peers that get blocks. Others do not even learn whether a block is here
    /// @param maySend the peers that may open streams, as they must to give blocks to this node
    public void restrictTo(Predicate<PeerId> mayRead, Predicate<PeerId> maySend) {
        readers = mayRead;
        senders = maySend;
    }

    /// Limits which blocks each reader gets from now on. The others are reported as absent.
    public void restrictBlocks(Function<PeerId, Predicate<Cid>> visible) {
        views = visible;
    }

    /// Those with whom blocks were exchanged lately, or who wait for some.
    public List<Partner> partners() {
        return partners.all(uploads::wants);
    }

    /// Bytes of blocks that peers received since the start.
    public long sent() {
        return partners.totalSent();
    }

    /// Bytes of requested blocks that peers sent since the start.
    public long received() {
        return partners.totalReceived();
    }

    /// Whether a block could come from a peer at all.
    boolean isConnected() {
        return !host.connections().isEmpty();
    }

    /// What a peer waits for is forgotten, and what is waited for here fails.
    @Override
    public void close() throws IOException {
        running = false;
        loop.close();
        IOException failure = null;
        for (AutoCloseable registration : registrations) {
            try {
                registration.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                failure = new InterruptedIOException("interrupted while stopping bitswap");
            } catch (Exception e) {
                failure = new IOException("cannot unregister bitswap: " + e.getMessage(), e);
            }
        }
        registrations.clear();
        downloads.close();
        uploads.close();
        if (failure != null) {
            throw failure;
        }
    }
}
