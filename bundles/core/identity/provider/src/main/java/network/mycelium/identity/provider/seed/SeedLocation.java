package network.mycelium.identity.provider.seed;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.identity.SeedSpores;

/// A location that stores a text with several writers. A writer replaces only the version that it has read.
public interface SeedLocation {
    /// For a whole request, however slowly its answer trickles.
    Duration TIMEOUT = Duration.ofSeconds(45);

    /// What is there.
    ///
    /// @param text empty if there is none
    /// @param tag by which a web server tells it from any other
    record Found(Optional<String> text, String tag) {}

    /// @throws IOException if it is not reached, or the text is longer than a seed spore's may be
    Found read() throws IOException;

    /// @return whether the text is there now; false if somebody else wrote since that was found
    boolean replace(Found found, String text) throws IOException;

    /// @throws IOException unless one alone of several who found the same can replace it
    void checkExclusive(Found found) throws IOException;

    /// @param uri of a file, a directory or a web server
    /// @param authorization for a web server; empty for none
    /// @throws IllegalArgumentException if it is none that this machine knows
    static SeedLocation of(URI uri, String authorization) {
        if (!"file".equals(uri.getScheme())) {
            return new WebSeedLocation(uri, authorization);
        }
        boolean shared = SeedSpores.isShared(uri);
        return new FileSeedLocation(
                Path.of(shared ? URI.create(uri.toString().replaceFirst("\\?.*", "")) : uri), shared);
    }

    /// Has something done that may hang for ever; an interrupt ends the wait of a virtual thread for a socket.
    static <T> T timed(Duration timeout, Callable<T> work) throws IOException {
        var task = new FutureTask<>(work);
        Thread thread = Thread.ofVirtual().name("seed spore").start(task);
        try {
            return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException("the response was not complete within %d seconds".formatted(timeout.toSeconds()), e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The thread was interrupted", e);
        } finally {
            thread.interrupt();
        }
    }
}
