package network.mycelium.containers.runtime.namespace;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.support.deadline.Polling;
import network.mycelium.support.deadline.ProcessTimeout;

/// Waits for the line by which a child process says that its namespace is ready. It polls, because a blocked read
/// does not end with the child while a grandchild holds the pipe.
public final class FirstLine {
    private static final Duration FIRST_POLL = Duration.ofMillis(1);
    private static final Duration LAST_POLL = Duration.ofMillis(100);

    private final Process child;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private boolean isComplete;
    private IOException failure;

    private FirstLine(Process child) {
        this.child = child;
    }

    /// An interrupt does not end the wait, and is kept.
    ///
    /// @param name of the child, for the error
    /// @return empty if the child ended without a line
    /// @throws IOException if it made no progress for the timeout; it is killed then
    public static Optional<String> of(Process child, String name, Duration timeout) throws IOException {
        var first = new FirstLine(child);
        if (!first.await(timeout)) {
            child.descendants().forEach(ProcessHandle::destroyForcibly);
            child.destroyForcibly();
            throw new IOException("%s made no progress for %d s".formatted(name, timeout.toSeconds()));
        }
        if (first.failure != null) {
            throw first.failure;
        }
        return first.isComplete ? Optional.of(first.line.toString(StandardCharsets.UTF_8)) : Optional.empty();
    }

    private boolean await(Duration timeout) {
        try {
            return new ProcessTimeout(timeout)
                    .await(child.toHandle(), new Polling(FIRST_POLL, LAST_POLL).until(this::isSettled));
        } catch (InterruptedException _) {
            try {
                return await(timeout);
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean isSettled() {
        // First, so that its last output is still read.
        boolean hasEnded = !child.isAlive();
        InputStream output = child.getInputStream();
        try {
            while (!isComplete && output.available() > 0) {
                int next = output.read();
                isComplete = next == '\n';
                if (!isComplete) {
                    line.write(next);
                }
            }
        } catch (IOException e) {
            failure = e;
        }
        return isComplete || hasEnded || failure != null;
    }
}
