package network.mycelium.support.thread;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/// Asks several sources one question, all at once and for a bounded time. One that fails or hangs keeps no
/// other up; one that does not heed its interruption is not asked again before it has ended. Thread-safe.
public final class BoundedFanOut<S, T> {
    /// What is asked.
    public interface Question<S, T> {
        T ask(S source) throws Exception;
    }

    /// What came of it.
    ///
    /// @param problem why there is no value; empty if there is one
    public record Answer<T>(Optional<T> value, String problem) {}

    private static final long STEP = Duration.ofMillis(100).toNanos();

    /// How long one thread may ask the sources in turn, before each that is left gets its own. Most respond at once.
    private static final Duration IN_TURN = Duration.ofMillis(20);

    private final String threadName;
    private final Duration limit;
    private final Question<S, T> question;
    private final LongSupplier nanos;
    private final Map<S, FutureTask<T>> running = Collections.synchronizedMap(new IdentityHashMap<>());

    public BoundedFanOut(String threadName, Duration limit, Question<S, T> question) {
        this(threadName, limit, question, System::nanoTime);
    }

    /// @param nanos a clock, as [System#nanoTime]
    BoundedFanOut(String threadName, Duration limit, Question<S, T> question, LongSupplier nanos) {
        this.threadName = threadName;
        this.limit = limit;
        this.question = question;
        this.nanos = nanos;
    }

    /// The answers in the order of the sources.
    public List<Answer<T>> ask(Collection<? extends S> sources) throws InterruptedException {
        List<FutureTask<T>> tasks = new ArrayList<>();
        List<Runnable> begun = new ArrayList<>();
        for (S source : sources) {
            tasks.add(running.computeIfAbsent(source, _ -> prepare(source, begun)));
        }
        start(begun);
        var deadline = new Deadline();
        List<Answer<T>> answers = new ArrayList<>();
        for (FutureTask<T> task : tasks) {
            answers.add(answer(task, deadline));
        }
        return answers;
    }

    private FutureTask<T> prepare(S source, List<Runnable> begun) {
        var task = new FutureTask<>(() -> question.ask(source));
        begun.add(() -> {
            task.run();
            running.remove(source, task);
        });
        return task;
    }

    /// Uses platform threads: sources in an endless computation would starve all other virtual threads.
    private void start(List<Runnable> tasks) throws InterruptedException {
        Queue<Runnable> left = new ConcurrentLinkedQueue<>(tasks);
        var done = new CountDownLatch(1);
        Thread.Builder threads = Thread.ofPlatform().daemon().name(threadName);
        try {
            threads.start(() -> {
                for (Runnable task; (task = left.poll()) != null; ) {
                    task.run();
                    // An interrupt was meant for that source alone.
                    var _ = Thread.interrupted();
                }
                done.countDown();
            });
            var _ = done.await(IN_TURN.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            for (Runnable task; (task = left.poll()) != null; ) {
                threads.start(task);
            }
        }
    }

    /// The remaining time of the shared timeout. Time in which the host is paused does not count, because no source can
    /// respond then.
    private final class Deadline {
        private long end = nanos.getAsLong() + limit.toNanos();

        T await(FutureTask<T> task) throws InterruptedException, ExecutionException, TimeoutException {
            while (true) {
                long now = nanos.getAsLong();
                long step = Math.clamp(end - now, 0, STEP);
                try {
                    return task.get(step, TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    if (step == 0) {
                        throw e;
                    }
                    end += Math.max(0, nanos.getAsLong() - now - 2 * step);
                }
            }
        }
    }

    private Answer<T> answer(FutureTask<T> task, Deadline deadline) throws InterruptedException {
        try {
            return new Answer<>(Optional.of(deadline.await(task)), "");
        } catch (TimeoutException e) {
            task.cancel(true);
            return failed("there was no answer within %.0f seconds".formatted(limit.toMillis() / 1e3));
        } catch (CancellationException e) {
            return failed("it was asked before and has not ended");
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            boolean told = cause.getMessage() != null && cause instanceof Exception;
            return failed(told ? cause.getMessage() : cause.toString());
        }
    }

    private Answer<T> failed(String why) {
        return new Answer<>(Optional.empty(), why);
    }
}
