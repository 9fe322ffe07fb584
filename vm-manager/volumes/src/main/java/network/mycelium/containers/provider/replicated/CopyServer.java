package network.mycelium.containers.provider.replicated;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.containers.core.mirror.Copy;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.containers.provider.replicated.copy.MirrorCodec;
import network.mycelium.libp2p.Stream;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.thread.Uninterruptible;
import network.mycelium.wire.Delimited;

/// Applies the requests of one stream to this node's copy.
final class CopyServer {
    private static final Logger LOG = System.getLogger(CopyServer.class.getName());
    private static final Duration BEAT = Duration.ofSeconds(1);
    /// A disk that takes longer for one request counts as failed, as does a link that brings nothing of it.
    private static final Duration LONGEST_REQUEST = Duration.ofSeconds(30);
    private static final Duration FIRST_REQUEST = Duration.ofSeconds(30);
    private static final long IDLE = Long.MIN_VALUE;

    /// Decides whether a writer may use a copy.
    interface Admission {
        /// @throws IOException if it may not, with a reason that the writer reports
        CopyStore.Lease admit(Request.Open open) throws IOException;
    }

    /// Responds to a query.
    interface Responder {
        Reply respond(Request.Query query, String peer) throws IOException;
    }

    private final Stream stream;
    private final Admission admission;
    private final Responder responder;
    private final InputStream in;
    private final ReentrantLock sending = new ReentrantLock();
    private final ControlLoop heartbeat = ControlLoop.adaptive("volume-heartbeat", BEAT, this::beat);
    /// When the last bytes of the present request arrived, by [System#nanoTime].
    private volatile long busySince = IDLE;
    /// Whether a request has arrived since the last beat.
    private volatile boolean progressed;

    CopyServer(Stream stream, Admission admission, Responder responder) {
        this.responder = responder;
        this.stream = stream;
        this.admission = admission;
        this.in = new BufferedInputStream(stream.input(), 1 << 15);
    }

    /// Serves until the stream ends, on a platform thread: a virtual one would block its carrier in each sync.
    void serve() {
        Uninterruptible.run("volume-copy", this::run);
    }

    private void run() {
        heartbeat.start();
        try {
            stream.timeout(FIRST_REQUEST);
            Request request = next();
            if (request instanceof Request.Query query) {
                send(responder.respond(query, stream.peer().toString()));
                return;
            }
            if (!(request instanceof Request.Open first)) {
                throw new IOException("expected a request that opens a volume");
            }
            try (CopyStore.Lease lease = admission.admit(first)) {
                stream.timeout(Duration.ZERO);
                // The writer recovers from a stream that ends at any point.
                stream.idle(true);
                apply(first, lease.copy.session());
            }
        } catch (IOException e) {
            fail(e);
        } finally {
            heartbeat.close();
        }
    }

    private void apply(Request.Open first, Copy.Session session) throws IOException {
        for (Request request = first; request != null; request = next()) {
            if (request instanceof Request.Open open
                    && !(open.volume().equals(first.volume())
                            && open.bytes() == first.bytes()
                            && open.version() < first.version() + Integer.MAX_VALUE
                            && open.serial() >= 0
                            && open.serial() < 1L << 53)) {
                throw new IOException("invalid request to open the volume");
            }
            Optional<Reply> reply = session.apply(request);
            if (reply.isPresent()) {
                send(reply.get());
                if (reply.get() instanceof Reply.Rejected || reply.get() instanceof Reply.Newer) {
                    return;
                }
            }
        }
    }

    /// @return null at the end of the stream
    private Request next() throws IOException {
        busySince = IDLE;
        int size = Delimited.size(in, MirrorCodec.MAX_REQUEST);
        if (size < 0) {
            return null;
        }
        busySince = System.nanoTime();
        progressed = true;
        heartbeat.wakeAfter(BEAT);
        // Delimited.body would collect it in pieces, and copy these.
        byte[] message = new byte[size];
        for (int at = 0; at < size; busySince = System.nanoTime()) {
            int count = in.read(message, at, size - at);
            if (count < 0) {
                throw new EOFException("a request is truncated");
            }
            at += count;
        }
        return MirrorCodec.request(message, stream.peer().toString());
    }

    /// A slow link or a long sync is no silence.
    private Duration beat() {
        long since = busySince;
        boolean isBusy = since != IDLE && System.nanoTime() - since < LONGEST_REQUEST.toNanos();
        if (!isBusy && !progressed) {
            return ControlLoop.UNTIL_WOKEN;
        }
        progressed = false;
        try {
            send(new Reply.Busy());
            return BEAT;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The writer has disconnected", e);
            return ControlLoop.UNTIL_WOKEN;
        }
    }

    private void send(Reply reply) throws IOException {
        sending.lock();
        try {
            Delimited.write(
                    stream,
                    reply instanceof Reply.Stamps stamps
                            ? MirrorCodec.encodeInflating(stamps)
                            : MirrorCodec.encode(reply));
        } finally {
            sending.unlock();
        }
    }

    private void fail(IOException cause) {
        LOG.log(Level.DEBUG, "The connection to a copy ends", cause);
        try {
            send(new Reply.Failed(String.valueOf(cause.getMessage())));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The writer has disconnected", e);
        }
    }
}
