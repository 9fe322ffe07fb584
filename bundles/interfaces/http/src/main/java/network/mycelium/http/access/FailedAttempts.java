package network.mycelium.http.access;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/// Slows down who tries tokens: an address has [#ALLOWED] wrong ones, and gets one more each [#AGAIN]. Right tokens are
/// never refused, so nobody locks out others by guessing. Thread-safe.
public final class FailedAttempts {
    static final int ALLOWED = 10;
    static final Duration AGAIN = Duration.ofSeconds(6);
    /// Of so many addresses something is known; then the one that failed longest ago is forgotten.
    private static final int MAX_ADDRESSES = 1024;

    private final LongSupplier nanos;

    /// When an address has its whole allowance again, in the order of the last failure.
    private final Map<String, Long> restored = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > MAX_ADDRESSES;
        }
    };

    /// @param nanos as [System#nanoTime]
    public FailedAttempts(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /// One more wrong token.
    ///
    /// @return zero, or how long the address should wait
    synchronized Duration failed(String address) {
        long now = nanos.getAsLong();
        Long until = restored.get(address);
        long next = (until == null || until - now < 0 ? now : until) + AGAIN.toNanos();
        long over = next - now - ALLOWED * AGAIN.toNanos();
        if (over > 0) {
            return Duration.ofNanos(over);
        }
        restored.put(address, next);
        return Duration.ZERO;
    }

    synchronized int addresses() {
        return restored.size();
    }
}
