package network.mycelium.capsules.provider.capsule;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.VersionBody;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.loop.ControlLoop;

/// Downloads the capsules that peers have and this node lacks. It syncs with its partners when they become reachable,
/// when they announce a version, and periodically. Thread-safe.
final class CapsuleSync implements AutoCloseable {
    private static final Logger LOG = System.getLogger(CapsuleSync.class.getName());
    private static final Duration SPACING = Duration.ofMillis(200);
    private static final Duration RETRY = Duration.ofSeconds(10);
    /// One peer cannot occupy the loop with an endless list.
    private static final int PAGES_PER_TURN = 64;

    private final CapsuleStore store;
    private final CapsuleProtocol protocol;
    private final CapsuleService capsules;
    private final Supplier<List<PeerId>> reachable;
    private final Supplier<Settings> settings;
    private final ControlLoop loop = ControlLoop.adaptive("capsule-sync", RETRY, this::pass);
    private final ReentrantLock pulling = new ReentrantLock();
    /// The peers that wait for a sync, and whether to announce this node's capsules to them.
    private final Map<PeerId, Boolean> due = new ConcurrentHashMap<>();
    /// The peers whose last list had a capsule of an unknown signer. Guarded by [#pulling].
    private final Set<PeerId> retried = new HashSet<>();
    /// Only the loop uses these two.
    private Set<PeerId> knownPartners = Set.of();

    private long lastRound = System.nanoTime();

    /// @param partners how many members this node syncs with
    record Settings(int partners, Duration interval) {}

    /// The outcome of a sync with one peer.
    static final class Progress {
        long received;
        long refused;
        boolean complete;
        private boolean hasVersions;
        private boolean hasUnknownSigner;
    }

    CapsuleSync(
            CapsuleStore store,
            CapsuleProtocol protocol,
            CapsuleService capsules,
            Supplier<List<PeerId>> reachable,
            Supplier<Settings> settings) {
        this.store = store;
        this.protocol = protocol;
        this.capsules = capsules;
        this.reachable = reachable;
        this.settings = settings;
    }

    void start() {
        loop.start();
    }

    List<PeerId> partners() {
        return reachable.get().stream().limit(settings.get().partners()).toList();
    }

    /// The members or the settings changed.
    void wake() {
        loop.wakeSpaced(SPACING);
    }

    /// Asks the partners to sync from this node.
    void announce() {
        partners().forEach(peer -> due.put(peer, true));
        wake();
    }

    /// A peer has something new.
    void announced(PeerId peer) {
        if (settings.get().partners() > 0) {
            due.putIfAbsent(peer, false);
            wake();
        }
    }

    private Duration pass() throws InterruptedException {
        List<PeerId> partners = partners();
        Duration interval = settings.get().interval();
        // The announcement also covers a partner that tried to sync before this component ran.
        partners.stream().filter(peer -> !knownPartners.contains(peer)).forEach(peer -> due.put(peer, true));
        knownPartners = Set.copyOf(partners);
        if (System.nanoTime() - lastRound >= interval.toNanos()) {
            lastRound = System.nanoTime();
            partners.forEach(peer -> due.putIfAbsent(peer, false));
        }
        for (PeerId peer : List.copyOf(due.keySet())) {
            if (!loop.isClosed()) {
                takeTurn(peer, due.remove(peer));
            }
        }
        if (!due.isEmpty()) {
            return SPACING;
        }
        return partners.isEmpty() ? ControlLoop.UNTIL_WOKEN : interval.minusNanos(System.nanoTime() - lastRound);
    }

    private void takeTurn(PeerId peer, boolean announce) throws InterruptedException {
        try {
            if (!pull(peer, announce, false, PAGES_PER_TURN).complete) {
                due.putIfAbsent(peer, false);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot sync capsules from {0}: {1}", peer, e.getMessage());
        }
    }

    /// Syncs with one peer now.
    ///
    /// @param full whether to compare the peer's whole list again
    Progress pull(PeerId peer, boolean full) throws IOException, InterruptedException {
        return pull(peer, false, full, Integer.MAX_VALUE);
    }

    private Progress pull(PeerId peer, boolean announce, boolean full, int pages)
            throws IOException, InterruptedException {
        var progress = new Progress();
        pulling.lockInterruptibly();
        try {
            CapsuleStore.Cursor cursor = full ? CapsuleStore.Cursor.START : store.cursor(peer);
            for (int i = 0; i < pages && !progress.complete; i++) {
                CapsuleProtocol.Page page = protocol.list(peer, cursor, announce && i == 0);
                progress.complete = page.ids().size() < CapsuleProtocol.PAGE;
                if (!page.ids().isEmpty()) {
                    download(peer, page.ids(), progress);
                    cursor = new CapsuleStore.Cursor(
                            page.position(), Optional.of(page.ids().getLast()));
                    // A new member's certificate can arrive after its capsules, so they get a second attempt.
                    if (!progress.hasUnknownSigner || retried.contains(peer)) {
                        store.saveCursor(peer, page.position(), page.ids().getLast());
                    }
                }
            }
            if (!retried.remove(peer) && progress.hasUnknownSigner) {
                retried.add(peer);
            }
        } finally {
            pulling.unlock();
        }
        if (progress.hasVersions) {
            announce();
        }
        return progress;
    }

    private void download(PeerId peer, List<Cid> listed, Progress progress) throws IOException {
        List<Cid> missing = listed;
        while (!(missing = missing.stream().filter(id -> !store.has(id)).toList()).isEmpty()) {
            Map<Cid, byte[]> received = protocol.download(peer, missing);
            if (received.isEmpty()) {
                return;
            }
            for (byte[] encoded : received.values()) {
                admit(peer, encoded, progress);
            }
            missing = missing.stream().filter(id -> !received.containsKey(id)).toList();
        }
    }

    private void admit(PeerId peer, byte[] encoded, Progress progress) throws IOException {
        try {
            progress.hasVersions |= capsules.add(encoded, List.of(peer)).body() instanceof VersionBody;
            progress.received++;
        } catch (CapsuleException e) {
            // A failed download of an ancestor may succeed later, so the cursor stays before it.
            if (e.reason() == CapsuleException.Reason.STORAGE || e.getCause() instanceof IOException) {
                throw new IOException(e.getMessage(), e);
            }
            progress.hasUnknownSigner |= e.reason() == CapsuleException.Reason.NOT_A_MEMBER;
            progress.refused++;
            LOG.log(Level.DEBUG, "refused a capsule from {0}: {1}", peer, e.getMessage());
        }
    }

    @Override
    public void close() throws InterruptedException {
        loop.cancel();
        loop.join();
    }
}
