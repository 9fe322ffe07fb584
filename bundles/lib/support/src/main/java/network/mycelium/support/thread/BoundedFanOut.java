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
import java.util.function.Supplier;
import network.mycelium.support.deadline.LoadAdjustedClock;
import network.mycelium.support.deadline.ProgressDeadline;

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

    /// How long one thread may ask the sources in turn, before each that is left gets its own. Most respond at once.
    private static final Duration IN_TURN = Duration.ofMillis(20);

    private final String threadName;
    private final Duration limit;
    private final Question<S, T> question;
    private final Supplier<LongSupplier> clocks;
    private final Map<S, FutureTask<T>> running = Collections.synchronizedMap(new IdentityHashMap<>());

    /// @param limit does not count time in which the process is paused or waits for a CPU
    public BoundedFanOut(String threadName, Duration limit, Question<S, T> question) {
        this(threadName, limit, question, LoadAdjustedClock::new);
    }

    /// @param clocks gives each round its clock, as [System#nanoTime]
    BoundedFanOut(String threadName, Duration limit, Question<S, T> question, Supplier<LongSupplier> clocks) {
        this.threadName = threadName;
        this.limit = limit;
        this.question = question;
        this.clocks = clocks;
    }

    /// The answers in the order of the sources.
    public List<Answer<T>> ask(Collection<? extends S> sources) throws InterruptedException {
        List<FutureTask<T>> tasks = new ArrayList<>();
        List<Runnable> begun = new ArrayList<>();
        for (S source : sources) {
            tasks.add(running.computeIfAbsent(source, _ -> prepare(source, begun)));
        }
        start(begun);
        var deadline = new ProgressDeadline(limit, () -> 0, clocks.get());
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

    private Answer<T> answer(FutureTask<T> task, ProgressDeadline deadline) throws InterruptedException {
        try {
            return new Answer<>(Optional.of(deadline.get(task)), "");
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
