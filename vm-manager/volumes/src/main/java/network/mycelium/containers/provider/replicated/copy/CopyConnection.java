package network.mycelium.containers.provider.replicated.copy;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.wire.Delimited;

/// The writer's stream to one copy. The writer bounds what it queues.
public final class CopyConnection {
    /// Small requests share a frame up to this size.
    private static final int BATCH = 60 << 10;

    /// Opens a stream to a member.
    public interface Dialer {
        Stream open(String peer) throws IOException;
    }

    private final Queue<Request> queue = new ConcurrentLinkedQueue<>();
    private final Consumer<Reply> replies;
    private final Thread sender;
    private volatile Stream stream;
    private volatile boolean closed;
    private volatile boolean inflates;

    /// @param replies also gets a [Reply.Failed] when the stream ends
    public CopyConnection(Dialer dialer, String peer, Consumer<Reply> replies) {
        this.replies = replies;
        this.sender = Thread.ofVirtual().name("volume-send").start(() -> send(dialer, peer));
    }

    /// Does not block. Writes travel with the next request that has a reply, because nobody waits for them before.
    public void add(Request request) {
        queue.add(request);
        if (!(request instanceof Request.Write || request instanceof Request.Zero)) {
            LockSupport.unpark(sender);
        }
    }

    private void send(Dialer dialer, String peer) {
        try {
            stream = dialer.open(peer);
            Thread.ofVirtual().name("volume-receive").start(this::receive);
        } catch (IOException | RuntimeException e) {
            fail(e);
            return;
        }
        try {
            OutputStream out = new BufferedOutputStream(stream.output(), BATCH);
            while (!closed) {
                for (Request next; (next = queue.poll()) != null; ) {
                    stream.trafficClass(next instanceof Request.Extent ? TrafficClass.BULK : TrafficClass.DEFAULT);
                    if (next instanceof Request.Extent extent
                            && inflates
                            && ExtentCompression.pays(stream.connection().roundTrip())) {
                        MirrorCodec.writeCompressed(extent, out);
                    } else {
                        MirrorCodec.write(next, out);
                    }
                }
                out.flush();
                // A write that blocked may have used up the permit.
                if (queue.isEmpty() && !closed) {
                    LockSupport.park();
                }
            }
            stream.reset();
        } catch (IOException e) {
            // The receiver reports it, after the reason that the copy may have sent.
            System.getLogger(CopyConnection.class.getName()).log(Level.DEBUG, "A stream to a copy has ended", e);
        }
    }

    private void receive() {
        try {
            InputStream in = new BufferedInputStream(stream.input(), 1024);
            while (!closed) {
                byte[] message = Delimited.read(in, MirrorCodec.MAX_REPLY);
                Reply reply = MirrorCodec.reply(message);
                if (reply instanceof Reply.Stamps) {
                    inflates = MirrorCodec.inflates(message);
                }
                replies.accept(reply);
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private void fail(Exception cause) {
        replies.accept(new Reply.Failed(String.valueOf(cause.getMessage())));
    }

    /// Does not block.
    public void close() {
        closed = true;
        LockSupport.unpark(sender);
        Stream open = stream;
        if (open != null) {
            Thread.ofVirtual().name("volume-close").start(open::reset);
        }
    }
}
