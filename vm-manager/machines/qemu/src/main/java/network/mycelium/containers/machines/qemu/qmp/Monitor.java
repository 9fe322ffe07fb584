package network.mycelium.containers.machines.qemu.qmp;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import network.mycelium.node.command.Json;
import network.mycelium.support.deadline.Polling;
import network.mycelium.support.deadline.ProgressDeadline;

/// A connection to a QEMU's monitor. Thread-safe; no call takes longer than it may.
public final class Monitor implements AutoCloseable {

    /// So much fits into a socket's buffer, even if QEMU reads none of it.
    private static final int MOST_OPEN = 64;

    private final SocketChannel channel;
    private final BiConsumer<String, Map<String, Object>> events;
    private final Map<Long, CompletableFuture<Object>> open = new ConcurrentHashMap<>();
    private final CompletableFuture<Object> greeting = new CompletableFuture<>();
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    /// Guarded by this: the last number given, and how many calls have no answer yet.
    private long last;

    private int unanswered;

    private Monitor(SocketChannel channel, BiConsumer<String, Map<String, Object>> events) {
        this.channel = channel;
        this.events = events;
    }

    /// @param socket of a QEMU that may be just starting
    /// @param longest for all of it
    /// @param runs whether QEMU does
    /// @param events hears of each event's name and data, on a thread that it must not hold up
    public static Monitor connect(
            Path socket, Duration longest, BooleanSupplier runs, BiConsumer<String, Map<String, Object>> events)
            throws IOException {
        long until = System.nanoTime() + longest.toNanos();
        var monitor = new Monitor(channel(socket, until, runs), events);
        // A platform thread: the guest is paused while a checkpoint waits for responses.
        Thread.ofPlatform().daemon().name("monitor").start(monitor::read);
        try {
            Duration left = Duration.ofNanos(Math.max(1, until - System.nanoTime()));
            monitor.await(monitor.greeting, "its greeting", left);
            monitor.call("qmp_capabilities", Map.of(), left);
            return monitor;
        } catch (IOException e) {
            monitor.close();
            throw e;
        }
    }

    private static SocketChannel channel(Path socket, long until, BooleanSupplier runs) throws IOException {
        var polling = new Polling(Duration.ofMillis(2), Duration.ofMillis(100));
        while (true) {
            boolean last = !runs.getAsBoolean() || System.nanoTime() > until;
            try {
                return SocketChannel.open(UnixDomainSocketAddress.of(socket));
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new IOException("Interrupted while waiting for QEMU's monitor", e);
                } else if (last) {
                    throw new IOException("QEMU offers no monitor at " + socket, e);
                }
            }
            LockSupport.parkNanos(polling.interval().toNanos());
        }
    }

    /// Does one thing, and waits for it.
    ///
    /// @return what QEMU says to it; empty if that is no object
    /// @throws IOException if QEMU refuses, says nothing in time, or ends
    public Map<String, Object> call(String command, Map<String, ?> arguments, Duration longest) throws IOException {
        var answer = new CompletableFuture<Object>();
        long id = send(command, arguments, answer);
        try {
            return Messages.named(await(answer, command, longest));
        } finally {
            open.remove(id);
        }
    }

    private synchronized long send(String command, Map<String, ?> arguments, CompletableFuture<Object> answer)
            throws IOException {
        if (unanswered == MOST_OPEN) {
            throw new IOException("QEMU has not answered the last " + MOST_OPEN + " commands");
        }
        long id = ++last;
        unanswered++;
        open.put(id, answer);
        if (end.isDone()) {
            // The thread that closed the monitor may not have seen this request.
            answer.completeExceptionally(new IOException("QEMU's monitor is closed"));
            return id;
        }
        var message = new LinkedHashMap<String, Object>(Map.of("execute", command, "id", id));
        if (!arguments.isEmpty()) {
            message.put("arguments", arguments);
        }
        var line = ByteBuffer.wrap((Json.write(message) + "\n").getBytes(StandardCharsets.UTF_8));
        while (line.hasRemaining()) {
            channel.write(line);
        }
        return id;
    }

    private Object await(CompletableFuture<Object> what, String name, Duration longest) throws IOException {
        try {
            return ProgressDeadline.after(longest).get(what);
        } catch (TimeoutException e) {
            throw new IOException("QEMU did not answer " + name + " in " + longest.toMillis() + " ms", e);
        } catch (ExecutionException e) {
            throw new IOException(name + ": " + e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while waiting for QEMU to answer " + name, e);
        }
    }

    private void read() {
        var fault = new IOException("QEMU has ended");
        try {
            var messages = new Messages(Channels.newInputStream(channel));
            for (Message next = messages.next(); next != null; next = messages.next()) {
                take(next);
            }
        } catch (IOException e) {
            fault = e;
        } finally {
            end(fault);
        }
    }

    private void take(Message message) {
        switch (message) {
            case Message.Greeting greeted -> greeting.complete(greeted);
            case Message.Answer(long id, Object value) -> answered(id).complete(value);
            case Message.Refusal(long id, String reason) -> answered(id).completeExceptionally(new IOException(reason));
            case Message.Event(String name, Map<String, Object> data) -> events.accept(name, data);
        }
    }

    private synchronized CompletableFuture<Object> answered(long id) {
        unanswered = Math.max(0, unanswered - 1);
        // Nobody waits for it any more if it came late.
        return open.getOrDefault(id, new CompletableFuture<>());
    }

    private void end(IOException fault) {
        synchronized (this) {
            end.complete(null);
        }
        greeting.completeExceptionally(fault);
        open.values().forEach(answer -> answer.completeExceptionally(fault));
        close();
    }

    /// Done when the connection has ended: QEMU has, or said what nobody understands, or this was closed.
    public CompletableFuture<Void> ended() {
        return end.copy();
    }

    /// Leaves QEMU as it is.
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // It is of no use either way.
            end.complete(null);
        }
    }
}
