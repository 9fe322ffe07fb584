package network.mycelium.shell.provider.control;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/// Writes to a channel on a thread that nobody interrupts. An interrupt of the writing thread would close the channel,
/// and any thread that a command starts inherits the command's output. Thread-safe.
final class ShieldedOutput extends OutputStream {
    private final OutputStream target;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("control-output").factory());

    ShieldedOutput(OutputStream target) {
        this.target = target;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    /// Returns when the bytes are written. The caller keeps its interrupt status.
    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            CompletableFuture.runAsync(() -> send(bytes, offset, length), writer)
                    .join();
        } catch (RejectedExecutionException e) {
            throw new IOException("the connection is closed", e);
        } catch (CompletionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        }
    }

    private void send(byte[] bytes, int offset, int length) {
        try {
            target.write(bytes, offset, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Leaves the channel open.
    @Override
    public void close() {
        writer.shutdown();
    }
}
