package network.mycelium.ipfs.replication.talk;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import network.mycelium.ipfs.replication.list.OwnPages;
import network.mycelium.ipfs.replication.list.Page;
import network.mycelium.ipfs.replication.list.Pages;
import network.mycelium.ipfs.replication.list.PinLedger;
import network.mycelium.ipfs.replication.list.Roster;
import network.mycelium.ipfs.replication.list.Version;
import network.mycelium.ipfs.replication.wire.PageCodec;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.storage.Log;
import network.mycelium.storage.StateLog;
import network.mycelium.support.records.SignedRecords.Verdict;

/// The pages of all members on this node: what it tells itself, and what it heard. Its own are on the disk before
/// anybody is told of them. Thread-safe; calls may block on the disk.
public final class SharedList {
    private static final Logger LOG = System.getLogger(SharedList.class.getName());
    private static final byte[] NO_TYPE = {};

    private final Envelopes envelopes;
    private final StateLog log;
    /// Appends share it, so that they can share a sync of the disk. A compaction excludes them.
    private final ReadWriteLock writing = new ReentrantReadWriteLock();

    private final ToLongFunction<PeerId> budget;
    /// Guarded by this.
    private final Pages pages = new Pages();

    private final OwnPages own = new OwnPages();
    private final List<byte[]> unwritten = new ArrayList<>();
    private final PinLedger ledger;
    private boolean synced;
    private volatile long compactedBytes;

    /// @param log of this list alone
    /// @param budget how many bytes the pages of a member may have together
    public SharedList(Envelopes envelopes, Log log, ToLongFunction<PeerId> budget, Roster roster) {
        this.envelopes = envelopes;
        this.log = new StateLog(log);
        this.budget = budget;
        this.ledger = new PinLedger(envelopes.self(), pages, own, roster);
        for (String damage : this.log.replay(record -> add(record, true))) {
            LOG.log(Level.WARNING, "A page about replicas is damaged; other members have it: {0}", damage);
        }
        compactedBytes = pages.envelopes().stream()
                .mapToLong(envelope -> envelope.length)
                .sum();
        ledger.refresh();
    }

    /// Whose pages [#tell] changes.
    public PeerId self() {
        return envelopes.self();
    }

    /// Looks something up. The function must be quick, and keep nothing that changes.
    public synchronized <T> T ask(Function<Pages, T> question) {
        return question.apply(pages);
    }

    /// Reads or changes pins. The function must keep nothing that changes.
    public synchronized <T> T pins(Function<PinLedger, T> action) {
        return action.apply(ledger);
    }

    public synchronized void changePins(Consumer<PinLedger> change) {
        change.accept(ledger);
    }

    /// See [PinLedger#forgetDeparted]. The pages leave the disk too, or a restart would bring their pins back.
    public void forgetDeparted(Predicate<Cid> stored) {
        if (pins(all -> all.forgetDeparted(stored))) {
            compact();
        }
    }

    /// Changes what this node tells. Others learn of it by [#publish].
    public synchronized void tell(Consumer<OwnPages> change) {
        change.accept(own);
    }

    public synchronized <T> T own(Function<OwnPages, T> question) {
        return question.apply(own);
    }

    /// Signs this node's changed pages, and stores them with the pages received since the last call.
    ///
    /// @return envelopes, for others; they are on the disk
    public List<byte[]> publish() {
        List<byte[]> news = new ArrayList<>();
        List<byte[]> records = new ArrayList<>();
        synchronized (this) {
            for (Page page : own.changed(synced || !ledger.hasOthers())) {
                byte[] bytes = PageCodec.encode(page);
                byte[] envelope = envelopes.seal(PageCodec.DOMAIN, NO_TYPE, bytes);
                pages.take(envelopes.self(), page, bytes, envelope, Long.MAX_VALUE);
                news.add(envelope);
            }
            if (!news.isEmpty()) {
                ledger.refresh();
            }
            records.addAll(news);
            records.addAll(unwritten);
            unwritten.clear();
        }
        write(records);
        return news;
    }

    /// This node has fetched what another member has, so it knows its own latest pages.
    synchronized void synced() {
        synced = true;
    }

    /// Whether pages of somebody are taken at all.
    boolean takesFrom(PeerId owner) {
        return owner.equals(envelopes.self()) || budget.applyAsLong(owner) > 0;
    }

    /// Takes pages that came from others. They are on the disk after the next [#publish]; what is lost before that,
    /// others still have.
    ///
    /// @return those that were news
    /// @throws IllegalArgumentException if one is none, or nobody signed it; those before it count
    public synchronized List<byte[]> take(Collection<byte[]> received) {
        List<byte[]> news = new ArrayList<>();
        for (byte[] envelope : received) {
            if (add(envelope, false)) {
                news.add(envelope);
                unwritten.add(envelope);
            }
        }
        if (!news.isEmpty()) {
            ledger.refresh();
        }
        return news;
    }

    /// @param isStored whether it is from this node's disk, so that it has passed the limits before
    private boolean add(byte[] envelope, boolean isStored) {
        if (envelope.length > PageCodec.MAX + 512) {
            throw new IllegalArgumentException("An envelope of %d bytes is no page".formatted(envelope.length));
        }
        Envelopes.Opened opened = envelopes.open(PageCodec.DOMAIN, envelope);
        Page page = PageCodec.decode(opened.payload());
        PeerId owner = opened.signer();
        boolean isOwn = owner.equals(envelopes.self());
        if (isOwn) {
            Version mine = pages.versions(owner).get(page.number());
            if (mine == null || !mine.equals(Version.of(page, opened.payload()))) {
                own.recover(page);
            }
        }
        if (isOwn || isStored) {
            return pages.take(owner, page, opened.payload(), envelope, Long.MAX_VALUE) == Verdict.NEW;
        }
        long allowed = budget.applyAsLong(owner);
        long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        // Of strangers nothing at all is remembered: anybody can make a million of them.
        return allowed > 0 && pages.receive(owner, page, opened.payload(), envelope, allowed, now) == Verdict.NEW;
    }

    /// Records may come in any order: when they are read again, the newest of each page counts.
    private void write(List<byte[]> records) {
        holding(writing.readLock(), () -> log.append(records));
        if (log.isMostlyObsolete(compactedBytes)) {
            compact();
        }
    }

    private void compact() {
        holding(writing.writeLock(), () -> compactedBytes = log.compact(ask(Pages::envelopes).stream()));
    }

    private static void holding(Lock lock, Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }
}
