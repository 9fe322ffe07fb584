package network.mycelium.ipfs.store;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/// What the running operations hold, and what is being removed. Neither waits for the other but for the one batch that
/// is being removed: an operation first tells what it holds and then looks at the batch, the collector first tells its
/// batch and then looks at what is held. So at least one of them sees the other.
final class Holds {
    /// So many blocks are remembered one by one, 8 to 22 bytes each. An operation that comes later holds everything.
    static final int MAX_REMEMBERED = 4 << 20;

    /// Blocks that are being removed.
    private record Batch(Fingerprints blocks, CountDownLatch gone) {}

    private final Set<Hold> open = ConcurrentHashMap.newKeySet();
    private final AtomicLong remembered = new AtomicLong();
    private volatile Batch removing = new Batch(new Fingerprints(), new CountDownLatch(0));

    void open(Hold hold) {
        open.add(hold);
    }

    /// @param count how many it remembered
    void close(Hold hold, int count) {
        open.remove(hold);
        remembered.addAndGet(-count);
    }

    /// @return whether one more can be remembered
    boolean remember() {
        if (remembered.incrementAndGet() > MAX_REMEMBERED) {
            remembered.decrementAndGet();
            return false;
        }
        return true;
    }

    void forget(int count) {
        remembered.addAndGet(-count);
    }

    boolean has(byte[] multihash) {
        long fingerprint = Fingerprints.of(multihash);
        for (Hold hold : open) {
            if (hold.has(fingerprint)) {
                return true;
            }
        }
        return false;
    }

    /// Waits until a block is gone that is being removed. An interrupt ends no wait and stays set.
    void await(long fingerprint) {
        Batch batch = removing;
        if (!batch.blocks().has(fingerprint)) {
            return;
        }
        boolean interrupted = false;
        while (true) {
            try {
                batch.gone().await();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// Runs a removal of blocks. A concurrent hold on one of them waits for it. Only one thread may call this at a
    /// time.
    void removing(List<byte[]> multihashes, Runnable removal) {
        var blocks = new Fingerprints();
        multihashes.forEach(multihash -> blocks.add(Fingerprints.of(multihash)));
        var batch = new Batch(blocks, new CountDownLatch(1));
        removing = batch;
        try {
            removal.run();
        } finally {
            removing = new Batch(new Fingerprints(), new CountDownLatch(0));
            batch.gone().countDown();
        }
    }
}
