package network.mycelium.support.loop;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Runs a pass on its own thread, periodically and on request, until it is closed.
///
/// Passes never overlap, and a request during a pass causes one more pass. Whatever a pass throws, also an [Error], is
/// logged under the name of the class that declares the pass, and the loop continues.
///
/// Configure the loop before [#start]. All other methods are thread-safe, and only `join` blocks.
public final class ControlLoop implements AutoCloseable {
    /// The wait of a loop that has nothing to do until it is woken.
    public static final Duration UNTIL_WOKEN = Duration.ofDays(36_500);

    /// The period of a loop that is woken by events, and checks only now and then for what no event reports.
    public static final Duration RESTING = Duration.ofSeconds(30);

    /// One round of work.
    public interface Pass {
        void run() throws Exception;
    }

    private final String name;
    private final Class<?> owner;
    private final Duration period;
    private final Callable<Duration> pass;
    /// When the next pass begins, in nanoseconds since the origin.
    private final AtomicLong due = new AtomicLong(Long.MAX_VALUE);

    private Thread.Builder threads = Thread.ofVirtual();
    private LoopClock clock = LoopClock.SYSTEM;
    private long origin = clock.nanos();
    private boolean delayed;
    private boolean aligned;
    private String lastFailure;
    private volatile long begun;
    private volatile Thread thread;
    private volatile boolean closed;

    private ControlLoop(String name, Duration period, Object declared, Callable<Duration> pass) {
        this.name = name;
        this.owner = declared.getClass().getNestHost();
        this.period = period;
        this.pass = pass;
    }

    /// A loop that waits for `period` between the end of one pass and the start of the next.
    ///
    /// @param name of the thread, and of the loop in the log
    public static ControlLoop every(String name, Duration period, Pass pass) {
        return new ControlLoop(name, period, pass, () -> {
            pass.run();
            return period;
        });
    }

    /// A loop whose pass returns how long to wait for the next one.
    ///
    /// @param retry the wait after a pass that threw
    public static ControlLoop adaptive(String name, Duration retry, Callable<Duration> pass) {
        return new ControlLoop(name, retry, pass, pass);
    }

    /// Waits for one period, or one retry interval, before the first pass. By default that pass begins at once.
    public ControlLoop delayed() {
        delayed = true;
        return this;
    }

    /// Ends each wait early, at the next multiple of its length on the wall clock. Loops whose periods divide each
    /// other
    /// then wake the process together, in all bundles. Choose periods that divide a minute.
    public ControlLoop aligned() {
        aligned = true;
        return this;
    }

    /// Runs on a thread of this builder. The default is a virtual thread.
    public ControlLoop on(Thread.Builder builder) {
        threads = builder;
        return this;
    }

    /// Measures and waits by this clock.
    public ControlLoop clock(LoopClock source) {
        clock = source;
        origin = source.nanos();
        return this;
    }

    /// Starts the thread. A loop that is already closed runs no pass.
    ///
    /// @throws IllegalStateException if it was started before
    public synchronized ControlLoop start() {
        if (thread != null) {
            throw new IllegalStateException("The loop \"%s\" is already started".formatted(name));
        }
        Thread created = threads.name(name).unstarted(this::run);
        // Before it starts: the first pass may already need to be woken.
        thread = created;
        created.start();
        return this;
    }

    /// Requests a pass now.
    public void wake() {
        request(0);
    }

    /// Requests a pass after `delay` at the latest. This debounces: all requests within the delay share that pass.
    public void wakeAfter(Duration delay) {
        request(now() + nanos(delay));
    }

    /// Requests a pass now, but no sooner than `spacing` after the previous one began.
    public void wakeSpaced(Duration spacing) {
        request(begun + nanos(spacing));
    }

    private void request(long at) {
        if (at < due.getAndAccumulate(at, Math::min)) {
            LockSupport.unpark(thread);
        }
    }

    private long now() {
        return clock.nanos() - origin;
    }

    private static long nanos(Duration duration) {
        return Math.clamp(TimeUnit.NANOSECONDS.convert(duration), 0, UNTIL_WOKEN.toNanos());
    }

    private void run() {
        await(delayed ? nanos(period) : 0);
        while (!closed) {
            begun = now();
            due.set(Long.MAX_VALUE);
            await(runPass());
        }
    }

    private long runPass() {
        try {
            long wait = nanos(pass.call());
            lastFailure = null;
            return wait;
        } catch (Throwable e) {
            report(e);
            return nanos(period);
        }
    }

    /// A failure that repeats is a warning only the first time, so that a short period does not flood the log.
    private void report(Throwable failure) {
        try {
            String text = failure.toString();
            Level level = closed || text.equals(lastFailure) ? Level.DEBUG : Level.WARNING;
            System.getLogger(owner.getName())
                    .log(level, "the background task \"" + name + "\" failed, and is retried", failure);
            lastFailure = text;
        } catch (OutOfMemoryError e) {
            // Logging needs memory too. The next failure is reported instead.
            lastFailure = null;
        }
    }

    /// The wait that [#aligned] would make of a period, for a pass that aligns only some of its waits.
    public Duration untilMultipleOf(Duration period) {
        return Duration.ofNanos(shortened(nanos(period)));
    }

    private long shortened(long wait) {
        return wait > 0 && wait < UNTIL_WOKEN.toNanos() ? wait - Math.floorMod(clock.epochNanos(), wait) : wait;
    }

    private void await(long wait) {
        // The wall clock is read first, so that an aligned wait never ends just before its multiple.
        long length = aligned ? shortened(wait) : wait;
        // Requests for a later time then need not wake the thread.
        due.accumulateAndGet(now() + length, Math::min);
        while (true) {
            // An interrupt that a pass left behind would end every wait at once.
            var _ = Thread.interrupted();
            long left = due.get() - now();
            if (closed || left <= 0) {
                return;
            }
            clock.park(left);
        }
    }

    /// Whether the loop was closed. A long pass checks this between its steps.
    public boolean isClosed() {
        return closed;
    }

    /// Starts no further pass. A running pass finishes; [#join()] waits for it.
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }

    /// Closes the loop and interrupts a running pass, unless that pass is the caller.
    public void cancel() {
        close();
        if (isOtherThread()) {
            thread.interrupt();
        }
    }

    /// Waits until a closed loop has ended. Returns at once if it never started, or if its own pass is the caller.
    public void join() throws InterruptedException {
        join(UNTIL_WOKEN);
    }

    /// As [#join()], but gives up after `timeout`.
    public void join(Duration timeout) throws InterruptedException {
        if (isOtherThread()) {
            thread.join(Math.max(1, timeout.toMillis()));
        }
    }

    private boolean isOtherThread() {
        return thread != null && thread != Thread.currentThread();
    }
}
