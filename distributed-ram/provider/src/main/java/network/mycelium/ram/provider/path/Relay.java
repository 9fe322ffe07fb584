package network.mycelium.ram.provider.path;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Stream;
import network.mycelium.ram.core.message.Codec;
import network.mycelium.ram.core.message.Opening;
import network.mycelium.wire.Delimited;

/// Relays the pieces of guests between other nodes. It buffers [#BUFFER] bytes for each direction of a stream; a faster
/// sender waits. Thread-safe.
public final class Relay {
    private static final Logger LOG = System.getLogger(Relay.class.getName());
    private static final int BUFFER = 64 << 10;
    /// Streams at once.
    private static final int MOST = 64;
    /// After that a stream is of no use to anybody.
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private final Host host;
    private final Semaphore free = new Semaphore(MOST);

    public Relay(Host host) {
        this.host = host;
    }

    /// Carries until one side ends.
    public void carry(Stream from, Opening.Relay wanted) throws IOException {
        if (!free.tryAcquire()) {
            throw new IOException("it carries %d streams already".formatted(MOST));
        }
        try (Stream to = host.open(wanted.to(), Opening.PROTOCOL)) {
            Delimited.write(to, Codec.encode(wanted.join()));
            from.timeout(SILENCE);
            to.timeout(SILENCE);
            Thread.ofVirtual().name("relay back").start(() -> copy(to, from));
            copy(from, to);
        } finally {
            free.release();
        }
    }

    private static void copy(Stream in, Stream out) {
        var buffer = new byte[BUFFER];
        try {
            for (int n; (n = in.read(buffer, 0, BUFFER)) >= 0; ) {
                out.write(buffer, 0, n);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "relaying between {0} and {1} ended: {2}", in.peer(), out.peer(), e.getMessage());
        }
        in.reset();
        out.reset();
    }
}
