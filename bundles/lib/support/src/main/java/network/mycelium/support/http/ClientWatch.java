package network.mycelium.support.http;

import java.io.IOException;
import java.time.Duration;

/// How long the thread of one request has been waiting for its client. Who is too slow is cut off: the thread is
/// interrupted while it waits for the socket, never elsewhere, which closes the connection.
final class ClientWatch {
    /// A step that waits for the client.
    interface Step {
        void run() throws IOException;
    }

    private final Thread thread;
    private long until;
    private boolean waiting;
    private boolean ended;

    /// @param head for the first step: the request itself
    ClientWatch(Thread thread, Duration head) {
        this.thread = thread;
        await(head);
    }

    /// From now on the client has so much time.
    synchronized void await(Duration limit) {
        until = System.nanoTime() + limit.toNanos();
        waiting = true;
    }

    /// The client has done its part.
    ///
    /// @throws IOException if it was too late
    synchronized void done() throws IOException {
        waiting = false;
        if (ended) {
            ended = false;
            boolean _ = Thread.interrupted();
            throw new IOException("The client was too slow");
        }
    }

    void within(Duration limit, Step step) throws IOException {
        await(limit);
        try {
            step.run();
        } finally {
            done();
        }
    }

    synchronized void check(long now) {
        if (waiting && !ended && now - until > 0) {
            ended = true;
            thread.interrupt();
        }
    }
}
