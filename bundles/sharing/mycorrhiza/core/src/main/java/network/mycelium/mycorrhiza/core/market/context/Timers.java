package network.mycelium.mycorrhiza.core.market.context;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/// The node's time in milliseconds, and its pending timers. This time never goes back: it runs ahead of the wall
/// clock by the sum of that clock's backward steps.
public final class Timers {
    /// A timer that is this late shows that the node itself was suspended.
    private static final long SUSPENSION = 2_000;

    private final InstantSource clock;
    private final NavigableSet<Timer> pending =
            new TreeSet<>(Comparator.<Timer>comparingLong(timer -> timer.at).thenComparingLong(timer -> timer.order));
    private long now;
    private long ahead;
    private long scheduled;
    private long resumedAt = Long.MIN_VALUE;

    /// Runs an action once for each time that it is set.
    public final class Timer {
        private final Runnable action;
        private long at;
        private long order;

        private Timer(Runnable action) {
            this.action = action;
        }

        public void at(long time) {
            cancel();
            at = Math.max(time, now);
            order = ++scheduled;
            pending.add(this);
        }

        public void after(long millis) {
            at(now + millis);
        }

        /// Sets the timer, unless it fires earlier already.
        public void noLaterThan(long time) {
            if (order == 0 || time < at) {
                at(time);
            }
        }

        /// Postpones the timer, if it is set and fires earlier.
        public void notBefore(long time) {
            if (order != 0 && at < time) {
                at(time);
            }
        }

        public void soon() {
            noLaterThan(now);
        }

        public void cancel() {
            pending.remove(this);
            order = 0;
        }
    }

    Timers(InstantSource clock) {
        this.clock = clock;
        this.now = clock.millis();
    }

    public Timer timer(Runnable action) {
        return new Timer(action);
    }

    public void readClock() {
        long reading = clock.millis() + ahead;
        ahead += Math.max(0, now - reading);
        now = Math.max(now, reading);
    }

    long now() {
        return now;
    }

    public Instant instant() {
        return instant(now);
    }

    public Instant instant(long time) {
        return Instant.ofEpochMilli(time - ahead);
    }

    public long time(Instant instant) {
        return instant.toEpochMilli() + ahead;
    }

    public Optional<Instant> next() {
        return pending.isEmpty() ? Optional.empty() : Optional.of(instant(pending.first().at));
    }

    public void fireDue() {
        while (!pending.isEmpty() && pending.first().at <= now) {
            Timer timer = pending.first();
            if (now - timer.at > SUSPENSION) {
                resumedAt = now;
            }
            timer.cancel();
            timer.action.run();
        }
    }

    /// Whether this node was suspended after a time, so that others are not to blame for their silence.
    public boolean suspendedSince(long time) {
        return resumedAt >= time;
    }

    public void cancelAll() {
        List.copyOf(pending).forEach(Timer::cancel);
    }
}
