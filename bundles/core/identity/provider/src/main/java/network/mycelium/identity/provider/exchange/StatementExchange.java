package network.mycelium.identity.provider.exchange;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.wire.Delimited;

/// Two members compare what they hold and give each other what is missing: when they connect, and now and then with
/// one of those that are connected, for gossip promises nothing.
///
/// One stream: first both come to the same charters ([CharterExchange]); if they cannot, that is all, and both say so.
/// If they hold the same in all, that is all, too. Else the opener says what it holds, a hash for each document; the
/// other answers with what the opener lacks and which it wants itself; the opener sends those.
public final class StatementExchange implements ProtocolHandler, ConnectionListener, AutoCloseable {
    public static final String PROTOCOL = "/mycelium/statements/2.0.0";
    private static final Logger LOG = System.getLogger(StatementExchange.class.getName());
    /// A hash for each document.
    private static final int MAX_SUMMARY = Comparison.MAX * (Hash.SIZE + 2);
    /// What is given at once; the rest follows at the next comparison, in the order in which it must be taken.
    private static final int MAX_GIVEN = 4 << 20;

    private static final int MAX_ITEMS = MAX_GIVEN + Item.MAX_SIZE;
    private static final int MAX_ANSWER = MAX_ITEMS + MAX_SUMMARY;
    /// Comparisons that others begin, one at a time for each: a message of one is held in memory whole.
    static final int AT_ONCE = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration ASK_AGAIN = Duration.ofMillis(500);

    private final Host host;
    private final NetworkDocuments documents;
    private final Runnable compared;
    private final ControlLoop loop = ControlLoop.adaptive("statements", SyncSchedule.ACTIVE, this::compareWithAny)
            .delayed()
            .aligned();
    private final SyncSchedule schedule = new SyncSchedule();
    private final BooleanSupplier eco;
    private final AtomicLong arrivals = new AtomicLong();
    /// Peers that are being compared with because they know more.
    private final Set<PeerId> asked = ConcurrentHashMap.newKeySet();

    /// Peers with whom the charters differ, so that it is said once.
    private final Set<PeerId> apart = ConcurrentHashMap.newKeySet();

    /// Peers that began a comparison.
    private final Set<PeerId> comparing = ConcurrentHashMap.newKeySet();

    private final Semaphore turns = new Semaphore(AT_ONCE);

    /// @param compared called after each comparison that came to its end
    /// @param eco whether this node saves power
    public StatementExchange(Host host, NetworkDocuments documents, Runnable compared, BooleanSupplier eco) {
        this.eco = eco;
        this.host = host;
        this.documents = documents;
        this.compared = compared;
    }

    public StatementExchange start() {
        loop.start();
        host.connections().forEach(this::connected);
        return this;
    }

    /// Something may have changed. Gossip may have missed a neighbour if it is a new document, and not only the time.
    public void documentsChanged() {
        long now = documents.arrivals();
        if (arrivals.getAndSet(now) != now) {
            changed();
        }
    }

    private void changed() {
        schedule.unsettle();
        loop.wakeAfter(SyncSchedule.ACTIVE);
    }

    /// The one who dialled asks.
    @Override
    public void connected(Connection connection) {
        changed();
        if (connection.outbound()) {
            Thread.ofVirtual().name("statements " + connection.peer()).start(() -> compare(connection));
        }
    }

    @Override
    public void disconnected(Connection connection) {
        apart.remove(connection.peer());
    }

    /// Compares with a peer that knows something that this node lacks; once at a time.
    public void ask(PeerId peer) {
        host.connection(peer)
                .filter(connection -> asked.add(peer))
                .ifPresent(connection -> Thread.ofVirtual()
                        .name("statements " + peer)
                        .start(() -> {
                            try {
                                compare(connection);
                                // Who says so again and again is not asked without a pause.
                                LockSupport.parkNanos(ASK_AGAIN.toNanos());
                            } finally {
                                asked.remove(peer);
                            }
                        }));
    }

    private Duration compareWithAny() {
        List<Connection> open = host.connections();
        if (!open.isEmpty()) {
            compare(open.get(ThreadLocalRandom.current().nextInt(open.size())));
        }
        return schedule.next(eco.getAsBoolean());
    }

    private static Comparison read(Stream stream, int limit) throws IOException {
        return Comparison.parse(Delimited.read(stream.input(), limit));
    }

    private static Sender sender(Stream stream) {
        return Sender.member(stream.peer().toString());
    }

    private void compare(Connection connection) {
        try (Stream stream = connection.open(PROTOCOL)) {
            stream.timeout(TIMEOUT);
            boolean synced = switch (common(stream, true)) {
                case NOTHING -> false;
                case CHARTERS -> {
                    changed();
                    yield exchange(stream);
                }
                case ALL_DOCUMENTS -> true;
            };
            if (synced) {
                compared.run();
            }
        } catch (IOException | IllegalArgumentException e) {
            changed();
            LOG.log(Level.DEBUG, "the sync of statements with {0} failed: {1}", connection.peer(), e.getMessage());
        }
    }

    private boolean exchange(Stream stream) throws IOException {
        Set<Hash> mine = documents.digests();
        Delimited.write(stream, new Comparison(List.of(), List.copyOf(mine)).toBytes());
        Comparison answer = read(stream, MAX_ANSWER);
        List<Hash> wanted = answer.hashes().stream().filter(mine::contains).toList();
        Delimited.write(stream, new Comparison(documents.items(wanted, MAX_GIVEN), List.of()).toBytes());
        return take(answer.items(), stream);
    }

    /// @return whether the peer had nothing more to give
    private boolean take(List<byte[]> items, Stream stream) throws IOException {
        documents.takeAll(items, sender(stream));
        return items.stream().mapToLong(item -> item.length).sum() + Item.MAX_SIZE <= MAX_GIVEN;
    }

    /// The connected members that follow another charter.
    public Set<PeerId> apart() {
        return Set.copyOf(apart);
    }

    @Override
    public void handle(Stream stream) throws IOException {
        PeerId peer = stream.peer();
        if (!comparing.add(peer)) {
            throw new IOException(peer + " is already syncing statements");
        }
        try {
            if (!turns.tryAcquire(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("Too many members are syncing statements at once");
            }
            try {
                answer(stream);
            } finally {
                turns.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The thread was interrupted", e);
        } finally {
            comparing.remove(peer);
        }
    }

    private void answer(Stream stream) throws IOException {
        stream.timeout(TIMEOUT);
        try {
            boolean synced = switch (common(stream, false)) {
                case NOTHING -> false;
                case CHARTERS -> answerExchange(stream);
                case ALL_DOCUMENTS -> true;
            };
            if (synced) {
                compared.run();
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("The peer sent an invalid statement sync message", e);
        }
    }

    private boolean answerExchange(Stream stream) throws IOException {
        Set<Hash> missing = new HashSet<>(documents.digests());
        List<Hash> wanted = new ArrayList<>();
        for (Hash hash : read(stream, MAX_SUMMARY).hashes()) {
            if (!missing.remove(hash)) {
                wanted.add(hash);
            }
        }
        Delimited.write(stream, new Comparison(documents.items(missing, MAX_GIVEN), wanted).toBytes());
        return take(read(stream, MAX_ITEMS).items(), stream);
    }

    private CharterExchange.Common common(Stream stream, boolean leads) throws IOException {
        var common = CharterExchange.runWithMember(stream, documents, sender(stream), leads);
        if (common != CharterExchange.Common.NOTHING) {
            apart.remove(stream.peer());
        } else if (apart.add(stream.peer())) {
            LOG.log(
                    Level.WARNING,
                    "{0} follows another charter of this network, so nothing is exchanged with it:"
                            + " see `network charter log`; `network charter pin` decides",
                    stream.peer());
        }
        return common;
    }

    @Override
    public void close() {
        loop.close();
    }
}
