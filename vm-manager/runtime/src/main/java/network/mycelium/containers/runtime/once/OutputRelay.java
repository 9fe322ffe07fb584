package network.mycelium.containers.runtime.once;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/// Hands the output of a process to the caller's thread, which an interrupt wakes. A read of a pipe ignores interrupts.
final class OutputRelay implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(OutputRelay.class.getName());
    private static final int CHUNK = 32 << 10;

    /// @param bytes empty at the end of a pipe
    private record Chunk(OutputStream target, ByteBuffer bytes) {}

    private final BlockingQueue<Chunk> chunks = new ArrayBlockingQueue<>(4);
    private final List<Thread> readers = new ArrayList<>();

    void add(InputStream pipe, OutputStream target) {
        readers.add(Thread.ofPlatform().daemon().name("container-output").start(() -> {
            try {
                read(pipe, target);
                chunks.put(new Chunk(target, ByteBuffer.allocate(0)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    private void read(InputStream pipe, OutputStream target) throws InterruptedException {
        try (pipe) {
            while (true) {
                var bytes = new byte[CHUNK];
                int count = pipe.read(bytes);
                if (count < 0) {
                    return;
                }
                chunks.put(new Chunk(target, ByteBuffer.wrap(bytes, 0, count)));
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "The pipe closed with its supervisor", e);
        }
    }

    /// Writes at most `maxBytes`, and returns when all pipes have ended.
    ///
    /// @param overflow runs for output beyond the limit
    void transfer(long maxBytes, Runnable overflow) throws IOException, InterruptedException {
        long left = maxBytes;
        int open = readers.size();
        while (open > 0) {
            Chunk chunk = chunks.take();
            int size = chunk.bytes().remaining();
            var allowed = new byte[(int) Math.min(size, left)];
            left -= allowed.length;
            if (size == 0) {
                open--;
            } else if (allowed.length < size) {
                overflow.run();
            }
            if (allowed.length > 0) {
                chunk.bytes().get(allowed);
                chunk.target().write(allowed);
                chunk.target().flush();
            }
        }
    }

    /// Each reader closes its pipe and ends, at the latest when the process does.
    @Override
    public void close() {
        readers.forEach(Thread::interrupt);
    }
}
