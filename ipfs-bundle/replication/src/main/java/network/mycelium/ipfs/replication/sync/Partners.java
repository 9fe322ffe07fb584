package network.mycelium.ipfs.replication.sync;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.ipfs.replication.ipns.LoggedMap;
import network.mycelium.ipfs.replication.members.ClusterView;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.PeerId;

/// The other members that may store names and files, and the rule for acknowledging a write. Thread-safe.
///
/// A member that has spoken the protocol once is *known*. That is durable, so a node that restarts in a partition does
/// not take itself for the only one.
final class Partners {
    private static final Logger LOG = System.getLogger(Partners.class.getName());

    /// The members that a write contacts directly. The others get it by anti-entropy.
    static final int MAX_DIRECT = 32;

    /// How long a write waits for the remaining members after the first has stored it.
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final Duration RETRY = Duration.ofMillis(200);

    /// One request to store a write.
    interface Push {
        /// @return empty if the peer has stored it; else a number that changes while the peer makes progress
        OptionalLong attempt(PeerId peer) throws IOException;
    }

    private final Host host;
    private final ClusterView view;
    private final LoggedMap known;
    private final Executor threads;

    Partners(Host host, ClusterView view, LoggedMap known, Executor threads) {
        this.host = host;
        this.view = view;
        this.known = known;
        this.threads = threads;
    }

    /// Whether this node and the peer may exchange names and files.
    boolean accepts(PeerId peer) {
        return view.rights(peer).mayRead() && view.rights(host.id()).mayRead();
    }

    /// Records whether a member runs the protocol.
    void note(PeerId peer, boolean speaks) {
        try {
            if (speaks != isKnown(peer)) {
                known.update(Map.of(peer.toString(), Optional.of(new byte[] {1}).filter(_ -> speaks)));
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "The state of the member {0} was not stored: {1}", peer, e.getMessage());
        }
    }

    private boolean isKnown(PeerId peer) {
        return known.get(peer.toString()).isPresent();
    }

    /// Whether a known member still belongs to the network, reachable or not.
    boolean exist() {
        return known.all().keySet().stream()
                .map(key -> view.currentKey(PeerId.parse(key)))
                .anyMatch(peer -> view.rights(peer).mayRead());
    }

    /// The live members in random order, those that run the protocol first.
    List<PeerId> live(int most) {
        List<PeerId> live = new ArrayList<>(view.living().keySet());
        live.removeIf(peer -> peer.equals(host.id()) || !accepts(peer));
        Collections.shuffle(live);
        Map<Boolean, List<PeerId>> groups = live.stream().collect(Collectors.partitioningBy(this::speaks));
        return Stream.concat(groups.get(true).stream(), groups.get(false).stream())
                .limit(most)
                .toList();
    }

    private boolean speaks(PeerId peer) {
        return isKnown(peer)
                || host.peer(peer)
                        .filter(info -> info.protocols().contains(NameSync.PROTOCOL))
                        .isPresent();
    }

    static boolean isUnsupported(IOException e) {
        return e instanceof Libp2pException refusal && refusal.kind() == Libp2pException.Kind.UNSUPPORTED;
    }

    /// Waits until another member has stored a write, and briefly for the rest.
    ///
    /// @param timeout the longest time without progress
    /// @return false if no other member runs the protocol, so that this node's copy is all there can be
    /// @throws IOException if none has stored it; the message is the reason
    boolean confirm(Push push, Duration timeout) throws IOException {
        List<PeerId> peers = live(MAX_DIRECT);
        var tally = new Tally(peers, timeout);
        try {
            peers.forEach(peer -> threads.execute(() -> push(push, peer, tally)));
            if (tally.await()) {
                return true;
            }
        } catch (RejectedExecutionException e) {
            throw new IOException("the component is stopping", e);
        } finally {
            tally.end();
        }
        Optional<String> reason = tally.reason();
        if (reason.isEmpty() && !exist()) {
            return false;
        }
        throw new IOException(reason.orElse("no other member with the component ipfs is reachable"));
    }

    private void push(Push push, PeerId peer, Tally tally) {
        long progress = -1;
        try {
            do {
                try {
                    OptionalLong pending = push.attempt(peer);
                    if (pending.isEmpty()) {
                        tally.finished(peer, true);
                        return;
                    }
                    if (pending.getAsLong() != progress) {
                        progress = pending.getAsLong();
                        tally.progressed();
                    }
                } catch (IOException e) {
                    if (isUnsupported(e)) {
                        tally.finished(peer, false);
                        return;
                    }
                    tally.failed(peer, e.getMessage());
                }
                Thread.sleep(RETRY);
            } while (!tally.isOver());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// The responses to one write.
    private static final class Tally {
        private final Set<PeerId> pending;
        private final Map<PeerId, String> failures = new TreeMap<>();
        private final Duration timeout;
        private long deadline;
        private boolean isStored;
        private boolean isOver;

        private Tally(List<PeerId> peers, Duration timeout) {
            this.pending = new TreeSet<>(peers);
            this.timeout = timeout;
            this.deadline = System.nanoTime() + timeout.toNanos();
        }

        synchronized void finished(PeerId peer, boolean hasStored) {
            pending.remove(peer);
            failures.remove(peer);
            if (hasStored && !isStored) {
                isStored = true;
                deadline = System.nanoTime() + GRACE.toNanos();
            }
            notifyAll();
        }

        synchronized void progressed() {
            if (!isStored) {
                deadline = System.nanoTime() + timeout.toNanos();
            }
        }

        synchronized void failed(PeerId peer, String why) {
            failures.put(peer, why);
            notifyAll();
        }

        synchronized boolean await() throws InterruptedIOException {
            try {
                while (pending.size() > (isStored ? failures.size() : 0) && deadline - System.nanoTime() > 0) {
                    TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
                }
                return isStored;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the wait was interrupted");
            }
        }

        synchronized Optional<String> reason() {
            return pending.stream()
                    .map(peer -> peer.brief() + ": " + failures.getOrDefault(peer, "timed out"))
                    .reduce((one, other) -> one + "; " + other);
        }

        synchronized void end() {
            isOver = true;
        }

        synchronized boolean isOver() {
            return isOver;
        }
    }
}
