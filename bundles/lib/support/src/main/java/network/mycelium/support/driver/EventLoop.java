package network.mycelium.support.driver;

import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/// Drives a consensus core on one thread. Each turn runs all queued events, then the timers that are due, then a flush.
/// Events come first, so that a node that was paused receives its peers' messages before it times them out.
///
/// The loop stops permanently when the core throws or the disk fails, because the node could otherwise break a promise.
/// It then runs no further event, and fails every request. Thread-safe.
public final class EventLoop implements AutoCloseable {
    private record Event(Runnable action, Consumer<RuntimeException> cancel) {}

    private final String name;
    private final int capacity;
    private final Function<String, RuntimeException> refusal;
    private final BlockingQueue<Event> events;
    private final CompletableFuture<RuntimeException> ended = new CompletableFuture<>();
    private volatile Thread thread;
    private volatile String stopped;

    /// @param name of the thread, and of the loop in the log
    /// @param capacity the most events that can be queued
    /// @param refusal creates the exception of a failed request from the reason
    public EventLoop(String name, int capacity, Function<String, RuntimeException> refusal) {
        this.name = name;
        this.capacity = capacity;
        this.refusal = refusal;
        this.events = new LinkedBlockingQueue<>(capacity);
    }

    /// The loop's monotonic clock, in milliseconds.
    public static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /// Starts the thread.
    ///
    /// @param deadline when `tick` is due, by [#now]
    /// @param flush ends each turn
    public void start(LongSupplier deadline, LongConsumer tick, Runnable flush) {
        thread = Thread.ofPlatform().name(name).daemon().unstarted(() -> run(deadline, tick, flush));
        thread.start();
    }

    private void run(LongSupplier deadline, LongConsumer tick, Runnable flush) {
        Queue<Event> turn = new ArrayDeque<>();
        try {
            while (stopped == null) {
                Event first = events.poll(Math.max(0, deadline.getAsLong() - now()), TimeUnit.MILLISECONDS);
                if (first != null) {
                    turn.add(first);
                    events.drainTo(turn);
                }
                // An event leaves the turn after it ran, so that a request that throws is failed below.
                for (; stopped == null && !turn.isEmpty(); turn.remove()) {
                    turn.element().action().run();
                }
                if (now() >= deadline.getAsLong()) {
                    tick.accept(now());
                }
                flush.run();
            }
        } catch (InterruptedException e) {
            stopped = stopped().orElse("it was closed");
        } catch (RuntimeException | Error e) {
            fail("it failed: " + e, e);
        }
        events.drainTo(turn);
        RuntimeException failure = refusal.apply(stopped);
        turn.forEach(event -> event.cancel().accept(failure));
        ended.complete(failure);
    }

    /// Queues an event that may be lost. A full queue drops it.
    public void offer(Runnable action) {
        events.offer(new Event(action, _ -> {}));
    }

    /// Queues an event, and waits while the queue is full. Gives up if the loop stops or the caller is interrupted.
    public void put(Runnable action) {
        put(action, () -> {});
    }

    /// As [#put(Runnable)]. If the loop stops while the event is queued, it runs `cancel` instead.
    public void put(Runnable action, Runnable cancel) {
        var event = new Event(action, _ -> cancel.run());
        try {
            while (stopped == null && !events.offer(event, 100, TimeUnit.MILLISECONDS)) {
                // The timeout only serves to notice a stop.
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Queues a request. Its handler completes the future, at once or in a later turn.
    ///
    /// @return fails if the queue is full, or if the loop stops before the handler has run
    public <T> CompletableFuture<T> request(Consumer<CompletableFuture<T>> handler) {
        var response = new CompletableFuture<T>();
        boolean queued = events.offer(new Event(() -> handler.accept(response), response::completeExceptionally));
        if (!queued || stopped != null) {
            response.completeExceptionally(
                    refusal.apply(stopped().orElse("its queue of " + capacity + " events is full")));
        }
        return response;
    }

    /// Stops the loop because the journal cannot be written.
    public void diskFailed(Throwable cause) {
        fail("its disk failed: " + cause.getMessage(), cause);
        if (thread != null) {
            thread.interrupt();
        }
    }

    private void fail(String reason, Throwable cause) {
        stopped = reason;
        System.getLogger(EventLoop.class.getName())
                .log(Level.ERROR, "\"" + name + "\" has stopped on this node, because " + reason, cause);
    }

    /// Why the loop has stopped; empty while it runs.
    public Optional<String> stopped() {
        return Optional.ofNullable(stopped);
    }

    /// Completes on the loop's thread after the last turn, with the exception for the requests that are still open.
    public CompletableFuture<RuntimeException> ended() {
        return ended;
    }

    /// Lets the current turn finish, and waits for the thread to end.
    @Override
    public void close() throws InterruptedException {
        if (thread != null) {
            thread.interrupt();
            thread.join();
        }
    }
}
