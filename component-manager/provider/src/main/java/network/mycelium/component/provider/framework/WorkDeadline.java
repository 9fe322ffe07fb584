package network.mycelium.component.provider.framework;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import network.mycelium.support.deadline.LoadAdjustedClock;
import network.mycelium.support.deadline.ProgressDeadline;

/// The deadline of one piece of a bundle's code, such as its activator. Time in which the node waits for a CPU does not
/// count. Progress renews the deadline: an event of the work, or CPU time of its thread and of the threads that were
/// created since. An endless loop also uses CPU time, so the work gets at most [#MAX_TIMEOUTS] timeouts in all. Not
/// thread-safe.
public final class WorkDeadline {
    static final int MAX_TIMEOUTS = 3;

    private static final Logger LOG = System.getLogger(WorkDeadline.class.getName());
    /// Threads make progress if they compute for this part of a timeout. Polling takes less.
    private static final int CPU_SHARE = 10;

    private static final long STEP = Duration.ofMillis(500).toNanos();
    private static final long REPORT_PERIOD = Duration.ofSeconds(10).toNanos();

    private final Duration timeout;
    private final Consumer<String> report;
    private final LongSupplier clock;
    private final LongSupplier wallClock;
    /// Threads get ascending IDs.
    private final long firstNewThread = Thread.ofVirtual().unstarted(() -> {}).threadId();
    /// By thread ID, in nanoseconds. Threads that have ended stay.
    private final Map<Long, Long> cpu = new HashMap<>();

    private Thread worker;
    private LongSupplier events = () -> 0;
    private long begun;
    private long progress;
    private long nextReport;
    private boolean expired;

    /// @param report told every ten seconds what is waited for
    public WorkDeadline(Duration timeout, Consumer<String> report) {
        this(timeout, report, new LoadAdjustedClock(), System::nanoTime);
    }

    public WorkDeadline(Duration timeout) {
        this(timeout, _ -> {});
    }

    WorkDeadline(Duration timeout, Consumer<String> report, LongSupplier clock, LongSupplier wallClock) {
        this.timeout = timeout;
        this.report = report;
        this.clock = clock;
        this.wallClock = wallClock;
    }

    /// Names the thread that runs the work.
    WorkDeadline of(Thread thread) {
        worker = thread;
        return this;
    }

    /// @param count changes with each event that is progress
    public WorkDeadline counting(LongSupplier count) {
        events = count;
        return this;
    }

    /// Whether the last wait ended because the deadline expired.
    public boolean hasExpired() {
        return expired;
    }

    /// Another deadline that reports to the same caller.
    public WorkDeadline next(Duration limit) {
        return new WorkDeadline(limit, report);
    }

    Duration timeout() {
        return timeout;
    }

    /// Nanoseconds on the clock of the deadline.
    public long now() {
        return clock.getAsLong();
    }

    /// Waits in steps until a condition holds or the deadline expires.
    ///
    /// @param what is waited for
    /// @return whether the condition holds
    public boolean await(Supplier<String> what, ProgressDeadline.Wait wait) throws InterruptedException {
        begun = now();
        long since = wallClock.getAsLong();
        nextReport = REPORT_PERIOD;
        expired = !new ProgressDeadline(timeout, this::progress, clock).await((step, unit) -> {
            if (wait.await(Math.min(unit.toNanos(step), STEP), TimeUnit.NANOSECONDS)) {
                return true;
            }
            long waited = wallClock.getAsLong() - since;
            if (waited >= nextReport) {
                nextReport = waited + REPORT_PERIOD;
                String text = "%s (%d s)%s".formatted(what.get(), TimeUnit.NANOSECONDS.toSeconds(waited), place());
                LOG.log(Level.INFO, text);
                report.accept(text);
            }
            return false;
        });
        return !expired;
    }

    private long progress() {
        long elapsed = now() - begun;
        // Most work ends at once, and needs no measuring.
        if (elapsed >= Math.min(STEP, timeout.toNanos() / 2) && elapsed / (MAX_TIMEOUTS - 1) < timeout.toNanos()) {
            progress = events.getAsLong() + cpuTime() / Math.max(1, timeout.toNanos() / CPU_SHARE);
        }
        return progress;
    }

    private long cpuTime() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        for (long id : threads.isThreadCpuTimeSupported() ? threads.getAllThreadIds() : new long[0]) {
            if (id > firstNewThread || (worker != null && id == worker.threadId())) {
                cpu.merge(id, Math.max(0, threads.getThreadCpuTime(id)), Math::max);
            }
        }
        return cpu.values().stream().mapToLong(Long::longValue).sum();
    }

    /// An exception with the stack trace of the work, once the deadline has expired.
    ///
    /// @param what a sentence that ends with the timeout, such as `it did not stop within`
    TimeoutException expired(String what) {
        return stack(what + " " + InstalledBundles.seconds(timeout) + place());
    }

    /// An exception with the present stack trace of the work.
    TimeoutException stack(String message) {
        var exception = new TimeoutException(message);
        if (worker != null) {
            exception.setStackTrace(worker.getStackTrace());
        }
        return exception;
    }

    /// The innermost frame of the work outside the JDK.
    private String place() {
        return worker == null
                ? ""
                : Arrays.stream(worker.getStackTrace())
                        .filter(frame -> frame.getModuleName() == null)
                        .findFirst()
                        .map(frame -> ", at %s.%s(%s:%d)"
                                .formatted(
                                        frame.getClassName(),
                                        frame.getMethodName(),
                                        frame.getFileName(),
                                        frame.getLineNumber()))
                        .orElse("");
    }
}
