package network.mycelium.component.director.fence;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import network.mycelium.component.director.fence.EpochFile.Content;
import network.mycelium.component.director.fence.EpochFile.Use;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.component.fence.FencingAuthority;
import network.mycelium.component.fence.FencingException;
import network.mycelium.component.fence.FencingException.Kind;

/// Grants fences to this node alone, while it is the only one. Each start that grants any begins another epoch, which
/// is on the disk before the first grant is out. Thread-safe.
final class SelfAuthority implements FencingAuthority {
    static final String NAME = "self";

    private final EpochFile file;
    private final FenceTerm terms;
    private final LongSupplier clock;
    private final long started;
    /// When what was granted ends, by name; guarded by this, as all that follows.
    private final Map<String, Long> ends = new HashMap<>();

    private long epoch;
    private long number;

    /// @param clock nanoseconds that only grow
    SelfAuthority(EpochFile file, FenceTerm terms, LongSupplier clock) {
        this.file = file;
        this.terms = terms;
        this.clock = clock;
        this.started = clock.getAsLong();
    }

    @Override
    public String name() {
        return NAME;
    }

    /// 0 before the first grant.
    @Override
    public synchronized long epoch() {
        return epoch;
    }

    @Override
    public synchronized Grant acquire(String name) throws FencingException {
        long now = clock.getAsLong();
        Duration term = terms.get();
        ends.values().removeIf(end -> end - now <= 0);
        refuseUntil(ends.getOrDefault(name, now), now, "it was held here a moment ago");
        try {
            Content content = file.read();
            if (content.use() == Use.HELD && content.epoch() != epoch) {
                refuseUntil(started + term.toNanos(), now, "this node died while it held fences");
            }
            if (epoch == 0 || content.epoch() > epoch) {
                begin(content.epoch() + 1);
            } else {
                file.write(new Content(epoch, Use.HELD));
            }
        } catch (IOException e) {
            throw new FencingException(
                    Kind.UNAVAILABLE, "This node cannot grant itself a fence: " + e.getMessage() + ".", e);
        }
        ends.put(name, now + term.toNanos());
        return new Grant(name, epoch, ++number, term);
    }

    private void begin(long next) throws IOException {
        file.write(new Content(next, Use.HELD));
        epoch = next;
        number = 0;
    }

    /// What runs outside this process may still run for it.
    private static void refuseUntil(long end, long now, String why) throws FencingException {
        if (end - now > 0) {
            throw new FencingException(
                    Kind.HELD,
                    "A fence is available again in %d s: %s.".formatted(Math.ceilDiv(end - now, 1_000_000_000L), why));
        }
    }

    @Override
    public synchronized boolean renew(Grant grant) {
        long now = clock.getAsLong();
        Long end = ends.get(grant.name());
        if (grant.epoch() != epoch || end == null || end - now <= 0) {
            return false;
        }
        ends.put(grant.name(), now + grant.term().toNanos());
        return true;
    }

    @Override
    public synchronized void release(Grant grant) throws FencingException {
        if (grant.epoch() == epoch && ends.remove(grant.name()) != null && ends.isEmpty()) {
            try {
                file.write(new Content(epoch, Use.OWN));
            } catch (IOException e) {
                throw new FencingException(
                        Kind.UNAVAILABLE, "The release of the last fence was not stored: " + e.getMessage(), e);
            }
        }
    }
}
