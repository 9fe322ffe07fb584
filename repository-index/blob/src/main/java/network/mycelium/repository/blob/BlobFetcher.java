package network.mycelium.repository.blob;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.repository.BundleRef.Chunk;

/// Fetches files from the members that have them, chunks in parallel from several. Who sends a wrong chunk is not
/// asked again for a while; who is slow or leaves gives its chunk back to the others.
public final class BlobFetcher implements AutoCloseable {
    private static final Logger LOG = System.getLogger(BlobFetcher.class.getName());
    private static final int MAX_PEERS = 32;
    private static final int MAX_MORE = 8;
    private static final Duration HURRY = Duration.ofMillis(500);
    private static final Duration LINGER = Duration.ofSeconds(1);
    private static final Duration BAN = Duration.ofMinutes(10);
    private static final int MAX_BANS = 1024;

    private final BlobProtocol protocol;
    private final Host host;
    private final Presence presence;
    private final Partials partials;
    private final Duration patience;
    private final Duration hurry;
    private final Map<String, Transfer> underWay = new ConcurrentHashMap<>();
    /// Until when a peer is not asked, in nanoseconds of the machine's clock.
    private final Map<PeerId, Long> banned = new ConcurrentHashMap<>();

    private volatile boolean givenUp;

    /// @param presence who else may have something
    public BlobFetcher(BlobProtocol protocol, Host host, Presence presence, Path partials) {
        this(protocol, host, presence, partials, BlobProtocol.PATIENCE, HURRY);
    }

    /// @param patience how long a member may take for one message
    /// @param hurry after how long somebody else is asked for the same chunk
    public BlobFetcher(
            BlobProtocol protocol, Host host, Presence presence, Path partials, Duration patience, Duration hurry) {
        this.protocol = protocol;
        this.host = host;
        this.presence = presence;
        this.partials = new Partials(partials);
        this.patience = patience;
        this.hurry = hurry;
    }

    /// From those that are connected; if none of them has it, from the other members that live.
    ///
    /// @param chunks what it consists of; where that is not known it comes as one
    /// @param nearby what needs not be asked for
    /// @return its bytes from the disk; close it, for until then they stay there
    /// @throws IOException telling what happened with each peer
    public InputStream fetch(String sha256, int size, List<Chunk> chunks, Transfer.Nearby nearby) throws IOException {
        return fetch(sha256, size, chunks, nearby, this::ban);
    }

    /// Fetches a delta. A member that sends a wrong one is not banned, because it is asked for the whole bundle next.
    public InputStream fetchDelta(String sha256, int size) throws IOException {
        return fetch(sha256, size, List.of(), Transfer.Nearby.NONE, _ -> {});
    }

    /// Fetches a file of any size of which only the whole digest is known. It resumes after what the sink has.
    ///
    /// @throws BlobUnavailableException if the members do not provide it; the sink keeps what may be right
    /// @throws IOException of the sink
    public void fetch(String digest, long size, BlobSink sink) throws IOException {
        partials.makeRoom(digest);
        new RangeDownload(size, sink, (range, eligible) -> append(digest, range, eligible, sink), this::ban).run();
    }

    private Set<PeerId> append(String digest, Transfer.Range range, Predicate<PeerId> eligible, BlobSink sink)
            throws IOException {
        // Another connected peer could send wrong chunks under ever new keys.
        Set<PeerId> members =
                presence.present().stream().map(Presence.Present::peer).collect(Collectors.toSet());
        var transfer = new Transfer(range, partials.file(UUID.randomUUID().toString()), hurry);
        try (InputStream bytes = new Fetched(digest, transfer)) {
            List<PeerFetch> asked = fetch(digest, transfer, eligible.and(members::contains), this::ban);
            sink.append(bytes);
            return asked.stream()
                    .filter(PeerFetch::hasSent)
                    .map(PeerFetch::peer)
                    .collect(Collectors.toSet());
        }
    }

    /// @param corrupt receives each member that sent a wrong chunk
    private InputStream fetch(
            String sha256, int size, List<Chunk> chunks, Transfer.Nearby nearby, Consumer<PeerId> corrupt)
            throws IOException {
        List<Chunk> parts = chunks.isEmpty() ? List.of(new Chunk(sha256, size)) : chunks;
        partials.makeRoom(sha256);
        var transfer = new Transfer(parts, partials.file(sha256), hurry);
        boolean done = false;
        try {
            long saved = transfer.take(nearby);
            if (saved > 0) {
                LOG.log(Level.INFO, "{0} of {1} bytes are taken from what is here already", saved, size);
            }
            underWay.putIfAbsent(sha256, transfer);
            fetch(sha256, transfer, _ -> true, corrupt);
            done = true;
            return new Fetched(sha256, transfer);
        } finally {
            if (!done) {
                underWay.remove(sha256, transfer);
                transfer.close();
            }
        }
    }

    /// The bytes of a whole transfer, which goes when they were read.
    private final class Fetched extends InputStream {
        private final String sha256;
        private final Transfer transfer;
        private long position;
        private boolean closed;

        private Fetched(String sha256, Transfer transfer) {
            this.sha256 = sha256;
            this.transfer = transfer;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int n = transfer.read(ByteBuffer.wrap(buffer, offset, length), position);
            position += Math.max(n, 0);
            return n;
        }

        @Override
        public void close() throws IOException {
            if (closed) {
                return;
            }
            closed = true;
            if (underWay.get(sha256) == transfer) {
                Thread.ofVirtual().name("fetched").start(() -> forget(sha256, transfer));
            } else {
                transfer.close();
            }
        }
    }

    /// Who asks for it meanwhile finds it here until it is in the store.
    private void forget(String sha256, Transfer transfer) {
        long until = System.nanoTime() + LINGER.toNanos();
        for (long left; (left = until - System.nanoTime()) > 0; ) {
            LockSupport.parkNanos(left);
        }
        underWay.remove(sha256, transfer);
        try {
            transfer.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "what is left of a transfer stays on disk", e);
        }
    }

    /// @return the members that were asked
    private List<PeerFetch> fetch(
            String sha256, Transfer transfer, Predicate<PeerId> eligible, Consumer<PeerId> corrupt) throws IOException {
        Set<PeerId> tried = new HashSet<>(Set.of(host.id()));
        Predicate<PeerId> isNew = eligible.and(peer -> !isBanned(peer) && tried.add(peer));
        List<Connection> peers = host.connections().stream()
                .filter(connection -> isNew.test(connection.peer()))
                .limit(MAX_PEERS)
                .toList();
        List<PeerFetch> asked = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        do {
            List<PeerFetch> fetches = peers.stream()
                    .map(peer -> new PeerFetch(protocol, peer, sha256, transfer, patience))
                    .toList();
            asked.addAll(fetches);
            failures.addAll(work(transfer, fetches, corrupt));
        } while (!transfer.isWhole() && !(peers = connectMore(isNew)).isEmpty());
        if (!transfer.isWhole()) {
            throw new BlobUnavailableException("%d of %d bytes came; %s"
                    .formatted(
                            transfer.arrived(),
                            transfer.size(),
                            failures.isEmpty() ? "no member is there" : String.join("; ", failures)));
        }
        return asked;
    }

    /// What is being fetched now.
    public Optional<Transfer> underWay(String sha256) {
        return Optional.ofNullable(underWay.get(sha256));
    }

    private boolean isBanned(PeerId peer) {
        long now = System.nanoTime();
        return banned.getOrDefault(peer, now) - now > 0;
    }

    /// @param isNew accepts each member once
    private List<Connection> connectMore(Predicate<PeerId> isNew) {
        List<Connection> more = new ArrayList<>();
        List<Presence.Present> others = new ArrayList<>(presence.present());
        // Not all nodes the same ones.
        Collections.shuffle(others, ThreadLocalRandom.current());
        for (Presence.Present present : others) {
            if (more.size() < MAX_MORE && !givenUp && isNew.test(present.peer())) {
                try {
                    more.add(host.connect(present.peer(), present.addresses()));
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "{0} is not reached: {1}", present.peer(), e.getMessage());
                }
            }
        }
        return more;
    }

    private List<String> work(Transfer transfer, List<PeerFetch> fetches, Consumer<PeerId> corrupt) throws IOException {
        List<String> failures = Collections.synchronizedList(new ArrayList<>());
        for (PeerFetch fetch : fetches) {
            transfer.begin(fetch);
            Thread.ofVirtual().name("fetch from " + fetch.peer()).start(() -> {
                try {
                    String problem = fetch.run();
                    if (!problem.isEmpty()) {
                        failures.add(fetch.peer() + ": " + problem);
                    }
                    if (fetch.lied()) {
                        corrupt.accept(fetch.peer());
                    }
                } finally {
                    transfer.end(fetch);
                }
            });
        }
        transfer.await(() -> givenUp);
        if (givenUp && !transfer.isWhole()) {
            throw new IOException("this node fetches no more: it stops, or leaves its network");
        }
        return failures;
    }

    /// Has all fetches fail within a second, but for one that dials just now. What has come stays on disk.
    @Override
    public void close() {
        givenUp = true;
    }

    private void ban(PeerId peer) {
        if (banned.size() > MAX_BANS) {
            banned.clear();
        }
        banned.put(peer, System.nanoTime() + BAN.toNanos());
        LOG.log(
                Level.WARNING,
                "{0} sent a wrong chunk; it is not asked over {1} for {2} minutes",
                peer,
                protocol.id(),
                BAN.toMinutes());
    }
}
