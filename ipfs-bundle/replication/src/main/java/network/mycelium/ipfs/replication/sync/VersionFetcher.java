package network.mycelium.ipfs.replication.sync;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.replication.mfs.TreeReplica;
import network.mycelium.ipfs.replication.mfs.TreeVersion;
import network.mycelium.ipfs.replication.mfs.VersionStore.Workspace;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.rate.Backoff;

/// Fetches and merges the versions that peers offer. Each peer has its own thread while it has something new, so an
/// unreachable one delays no other. Thread-safe.
final class VersionFetcher {
    private static final Logger LOG = System.getLogger(VersionFetcher.class.getName());

    private static final Duration BLOCK_TIMEOUT = Duration.ofSeconds(20);

    /// A tree that exceeds the quota would otherwise be downloaded again in every round.
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofMinutes(5));

    /// The state of the fetches from one peer.
    ///
    /// @param progress grows with each block that was read
    /// @param problem why the last attempt failed; empty if it did not
    record Status(long progress, String problem) {}

    private record Failure(TreeVersion version, String why) {}

    private static final class Fetch {
        private final AtomicLong progress = new AtomicLong();
        private Optional<TreeVersion> next = Optional.empty();
        private Optional<Failure> failure = Optional.empty();
        private boolean isRunning;
        private Duration pause = Duration.ZERO;
        private long ended = System.nanoTime();
    }

    private final TreeReplica replica;
    private final Executor threads;
    private final Runnable merged;
    private final Map<PeerId, Fetch> fetches = new HashMap<>();

    /// @param merged runs after each merge
    VersionFetcher(TreeReplica replica, Executor threads, Runnable merged) {
        this.replica = replica;
        this.threads = threads;
        this.merged = merged;
    }

    /// Starts to merge a version, unless the current one includes it or a recent fetch from that peer failed.
    synchronized void offer(PeerId peer, TreeVersion version) throws IOException {
        if (replica.current().includes(version)) {
            return;
        }
        Fetch fetch = fetches.computeIfAbsent(peer, _ -> new Fetch());
        if (System.nanoTime() - fetch.ended < fetch.pause.toNanos()) {
            return;
        }
        fetch.next = fetch.next.filter(queued -> queued.includes(version)).or(() -> Optional.of(version));
        if (!fetch.isRunning) {
            try {
                threads.execute(() -> run(peer, fetch));
                fetch.isRunning = true;
            } catch (RejectedExecutionException e) {
                throw new IOException("the component is stopping", e);
            }
        }
    }

    private void run(PeerId peer, Fetch fetch) {
        for (Optional<TreeVersion> next; (next = take(fetch)).isPresent(); ) {
            Optional<Failure> failure = Optional.empty();
            try (Workspace blocks = replica.open(BLOCK_TIMEOUT)) {
                replica.merge(next.get(), blocks, counting(blocks, fetch.progress));
                merged.run();
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.DEBUG, "The files of {0} were not merged: {1}", peer, e);
                failure = Optional.of(new Failure(next.get(), String.valueOf(e.getMessage())));
            }
            synchronized (this) {
                fetch.failure = failure;
                fetch.pause = failure.isEmpty() ? Duration.ZERO : BACKOFF.next(fetch.pause);
                fetch.ended = System.nanoTime();
                notifyAll();
            }
        }
    }

    private synchronized Optional<TreeVersion> take(Fetch fetch) {
        Optional<TreeVersion> next =
                fetch.next.filter(_ -> !Thread.currentThread().isInterrupted());
        fetch.next = Optional.empty();
        fetch.isRunning = next.isPresent();
        return next;
    }

    private static BlockSource counting(BlockSource source, AtomicLong count) {
        return new BlockSource() {
            @Override
            public Block get(Cid cid) throws IOException {
                Block block = source.get(cid);
                count.incrementAndGet();
                return block;
            }

            @Override
            public void expect(Collection<Cid> next) {
                source.expect(next);
            }
        };
    }

    /// Waits until the current version has the changes of another one, or its fetch has failed.
    synchronized Status await(PeerId peer, TreeVersion version, Duration timeout) throws IOException {
        Fetch fetch = fetches.getOrDefault(peer, new Fetch());
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (fetch.isRunning && !has(version) && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the component is stopping");
        }
        return new Status(fetch.progress.get(), fetch.failure.map(Failure::why).orElse(""));
    }

    private boolean has(TreeVersion version) throws IOException {
        return replica.current().clock().covers(version.clock());
    }

    /// Why this node lacks changes that it knows of.
    synchronized Optional<String> problem(Predicate<PeerId> isMember) throws IOException {
        fetches.entrySet().removeIf(one -> !one.getValue().isRunning && !isMember.test(one.getKey()));
        for (Map.Entry<PeerId, Fetch> one : fetches.entrySet()) {
            Optional<Failure> failure = one.getValue().failure;
            if (failure.isPresent() && !has(failure.get().version())) {
                return Optional.of("fetching from %s failed: %s"
                        .formatted(one.getKey().brief(), failure.get().why()));
            }
        }
        return Optional.empty();
    }
}
