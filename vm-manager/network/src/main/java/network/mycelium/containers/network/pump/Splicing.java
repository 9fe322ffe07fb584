package network.mycelium.containers.network.pump;

import java.io.File;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/// Has the kernel move what a connection carries much of, without a copy. That halves what a proxy costs.
///
/// Such calls hold a thread, so there are a few of the system's for it. Connections that find none are copied as usual,
/// and so are all where the calls do not work.
final class Splicing implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Splicing.class.getName());
    private static final int THREADS = 4;
    private static final int PIPE = 1 << 20;
    /// Milliseconds without a byte after which a thread is free for another connection.
    private static final int IDLE = 20;

    private final Semaphore free = new Semaphore(THREADS);
    private final ExecutorService threads = Executors.newFixedThreadPool(
            THREADS, Thread.ofPlatform().daemon().name("endpoint-splice-", 0).factory());
    /// Whether the calls are linked; that takes a while, and no connection waits for it.
    private volatile boolean ready;

    private final AtomicBoolean begun = new AtomicBoolean();

    /// Moves bytes for as long as they come without a pause.
    ///
    /// @return how many; more may follow
    long move(SocketChannel from, SocketChannel to) throws IOException {
        if (!ready && begun.compareAndSet(false, true)) {
            threads.execute(this::prepare);
        }
        if (!ready || !free.tryAcquire()) {
            return 0;
        }
        try {
            return threads.submit(() -> splice(from, to)).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while forwarding data", e);
        } catch (ExecutionException e) {
            throw new IOException(
                    "The connection ended: %s".formatted(e.getCause().getMessage()), e);
        } finally {
            free.release();
        }
    }

    private void prepare() {
        try (var kernel = new Kernel()) {
            int[] pipe = kernel.pipe(PIPE);
            kernel.close(pipe[0]);
            kernel.close(pipe[1]);
            ready = true;
        } catch (IOException | LinkageError e) {
            LOG.log(Level.INFO, "splice is not available on this system; connections are proxied by copying", e);
        }
    }

    /// Ends its threads, once their connections have ended.
    @Override
    public void close() {
        threads.shutdown();
    }

    private static long splice(SocketChannel from, SocketChannel to) throws IOException {
        try (var kernel = new Kernel()) {
            int[] pipe = kernel.pipe(PIPE);
            int in = -1;
            int out = -1;
            try {
                in = find(kernel, from);
                out = find(kernel, to);
                return in < 0 || out < 0 ? 0 : splice(kernel, pipe, in, out, from, to);
            } finally {
                for (int file : new int[] {pipe[0], pipe[1], in, out}) {
                    if (file >= 0) {
                        kernel.close(file);
                    }
                }
            }
        }
    }

    private static long splice(Kernel kernel, int[] pipe, int in, int out, SocketChannel from, SocketChannel to)
            throws IOException {
        long all = 0;
        while (true) {
            long n = kernel.splice(in, pipe[1], PIPE);
            if (n == 0 || n < 0 && !kernel.poll(in, Kernel.READABLE, IDLE)) {
                return all;
            }
            for (long left = Math.max(0, n); left > 0; ) {
                long sent = kernel.splice(pipe[0], out, left);
                if (sent < 0) {
                    kernel.poll(out, Kernel.WRITABLE, IDLE);
                    if (!from.isOpen() || !to.isOpen()) {
                        throw new IOException("The connection was reset");
                    }
                } else {
                    left -= sent;
                    all += sent;
                }
            }
        }
    }

    /// A second name for a channel's file, so that nobody else's has it when the channel is closed.
    ///
    /// @return -1 if there is none
    private static int find(Kernel kernel, SocketChannel channel) throws IOException {
        var own = (InetSocketAddress) channel.getLocalAddress();
        var peer = (InetSocketAddress) channel.getRemoteAddress();
        String[] files = new File("/proc/self/fd").list();
        for (String name : files == null ? new String[0] : files) {
            int file = Integer.parseInt(name);
            if (kernel.connects(file, own, peer)) {
                int copy = kernel.duplicate(file);
                if (kernel.connects(copy, own, peer)) {
                    return copy;
                }
                kernel.close(copy);
            }
        }
        return -1;
    }
}
