package network.mycelium.ipfs.exchange;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.rate.TokenBucket;

/// Which blocks an [Exchange] serves, and how fast. Thread-safe.
public final class UploadPolicy {
    /// All blocks, without a limit.
    static final UploadPolicy MEMBERS = new UploadPolicy(false, (_, _) -> true, 0);

    private final boolean isExternal;
    private final BiPredicate<PeerId, Cid> visible;
    private final Optional<TokenBucket> bandwidth;

    private UploadPolicy(boolean isExternal, BiPredicate<PeerId, Cid> visible, long bytesPerSecond) {
        this.isExternal = isExternal;
        this.visible = visible;
        double rate = (double) bytesPerSecond;
        this.bandwidth = bytesPerSecond > 0
                ? Optional.of(new TokenBucket(rate, rate / 4, TimeUnit.NANOSECONDS, System.nanoTime()))
                : Optional.empty();
    }

    /// For peers outside the network.
    ///
    /// @param visible other blocks are reported as absent
    /// @param bytesPerSecond to all peers together; 0 for no limit
    public static UploadPolicy external(BiPredicate<PeerId, Cid> visible, long bytesPerSecond) {
        return new UploadPolicy(true, visible, bytesPerSecond);
    }

    boolean allows(PeerId peer, Cid block) {
        return visible.test(peer, block);
    }

    /// Any response to the arrival of a block would reveal that it is stored here, so an external peer has to ask
    /// again.
    boolean announcesArrivals() {
        return !isExternal;
    }

    /// Bytes of blocks in transit.
    int buffer() {
        return isExternal ? 4 << 20 : 12 << 20;
    }

    /// Waits until bytes that were sent are paid for.
    void throttle(int bytes) {
        if (bandwidth.isPresent()) {
            long until = charge(bandwidth.get(), bytes);
            while (until - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(this, until - System.nanoTime());
            }
        }
    }

    private synchronized long charge(TokenBucket bucket, int bytes) {
        long now = System.nanoTime();
        bucket.take(bytes, now);
        return now + bucket.delay(0, now);
    }
}
