package network.mycelium.component.director;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import network.mycelium.support.loop.ControlLoop;

/// Runs the director's passes: every second while anything is unsettled and for some passes after each event, and
/// otherwise only every [ControlLoop#RESTING]. Thread-safe.
final class DirectorLoop {
    private static final Logger LOG = System.getLogger(NetworkDirector.class.getName());
    static final Duration ACTIVE = Duration.ofSeconds(1);
    static final int PASSES_AFTER_EVENT = 5;

    /// A pass is not settled if a deadline is this near, because the loop could rest past it.
    static final Duration LOOKAHEAD = ControlLoop.RESTING.plus(ACTIVE);

    /// A directive makes every member report at nearly the same time. One pass serves many of these reports.
    private static final Duration GATHER = Duration.ofMillis(250);

    /// One reconciliation.
    interface Pass {
        /// @param rested whether passes were left out since the last one
        Result run(boolean rested);
    }

    /// @param settled whether only an event can change what the pass decided
    /// @param polled whether the node's report can change without an event
    /// @param report publishes that report again, and returns whether it has changed
    record Result(boolean settled, boolean polled, BooleanSupplier report) {}

    private final Pass pass;
    private final HeapGuard heap;
    private final LongSupplier nanos;
    private final ControlLoop loop =
            ControlLoop.adaptive("director", ACTIVE, this::step).aligned();
    private final AtomicBoolean changed = new AtomicBoolean(true);
    private final List<AutoCloseable> listeners = new ArrayList<>();
    private volatile long passedNanos;

    /// Used by the loop's thread only, as is the number of passes before it rests.
    private Result last = new Result(false, false, () -> false);

    private int left = PASSES_AFTER_EVENT;

    DirectorLoop(Pass pass, HeapGuard heap, LongSupplier nanos) {
        this.pass = pass;
        this.heap = heap;
        this.nanos = nanos;
        this.passedNanos = nanos.getAsLong();
    }

    /// Closes these listeners, which wake this loop, with it.
    void own(AutoCloseable... registered) {
        listeners.addAll(List.of(registered));
    }

    void start() {
        loop.start();
        heap.watch(this::wake);
    }

    /// Requests a pass now.
    void wake() {
        changed.set(true);
        loop.wake();
    }

    /// Requests a pass for one of many events.
    void wakeSoon() {
        changed.set(true);
        loop.wakeSpaced(GATHER);
    }

    /// Requests a pass within a second.
    void wakeLater() {
        changed.set(true);
        loop.wakeSpaced(ACTIVE);
    }

    /// @return the wait for the next step
    Duration step() {
        try {
            boolean rested = left == 0;
            if (changed.getAndSet(false)
                    || rested && last.polled() && last.report().getAsBoolean()) {
                left = PASSES_AFTER_EVENT;
            }
            if (left > 0 || !last.polled() || sinceLastPass().compareTo(ControlLoop.RESTING) >= 0) {
                // A pass that throws is repeated.
                left = Math.max(left, 1);
                last = pass.run(rested);
                left = last.settled() ? left - 1 : PASSES_AFTER_EVENT;
                passedNanos = nanos.getAsLong();
            }
        } catch (OutOfMemoryError e) {
            // First, because logging needs memory too. The version that fills the heap must be rolled back.
            heap.exhausted();
            LOG.log(Level.WARNING, "this node is out of memory", e);
        }
        return left > 0 || last.polled() ? ACTIVE : ControlLoop.RESTING;
    }

    Duration sinceLastPass() {
        return Duration.ofNanos(nanos.getAsLong() - passedNanos);
    }

    boolean isClosed() {
        return loop.isClosed();
    }

    /// Waits for a running pass.
    void close() throws InterruptedException {
        for (AutoCloseable one : listeners) {
            try {
                one.close();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "a listener was not removed", e);
            }
        }
        loop.close();
        loop.join();
        heap.close();
    }
}
