package network.mycelium.containers.machines.qemu;

import java.io.IOException;
import java.nio.channels.Channel;
import java.time.Duration;

/// Closes a channel after a timeout, so that a caller does not wait forever for its other end.
final class Limit {
    interface Work<T> {
        T run() throws IOException;
    }

    private Limit() {}

    /// @throws IOException if it took too long, too
    static <T> T of(Duration longest, Channel channel, Work<T> work) throws IOException {
        Thread limit = Thread.ofVirtual().name("limit").start(() -> {
            try {
                Thread.sleep(longest);
                channel.close();
            } catch (InterruptedException | IOException e) {
                // It was in time, or is closed already.
                return;
            }
        });
        try {
            return work.run();
        } catch (IOException e) {
            throw channel.isOpen() ? e : new IOException("no answer in " + longest.toSeconds() + " s", e);
        } finally {
            limit.interrupt();
        }
    }
}
