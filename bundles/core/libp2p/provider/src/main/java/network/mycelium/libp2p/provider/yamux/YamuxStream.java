package network.mycelium.libp2p.provider.yamux;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.libp2p.provider.channel.Wire;
import network.mycelium.libp2p.provider.limits.Scope;
import network.mycelium.libp2p.provider.yamux.StreamDeadline.Call;

/// A stream of a session. Credit is given back as bytes are read, not as they come in, so a slow reader stops the peer
/// and holds one window at most. The window doubles while it is emptied faster than four round trips.
public final class YamuxStream implements Wire {
    /// The first window of each side.
    static final int INITIAL_WINDOW = 256 * 1024;

    /// A frame and its header fill one Noise message.
    private static final int MAX_DATA = 65519 - Frame.HEADER;
    /// How long the peer has to close its half of a stream that is closed here.
    static final Duration LINGER = Duration.ofMinutes(1);

    private final YamuxSession session;
    private final int id;
    private final boolean outbound;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition readable = lock.newCondition();
    private final Condition writable = lock.newCondition();

    // All of these are guarded by the lock.
    private final ReceiveBuffer received;
    private final ReceiveWindow window;
    private long sendCredit = INITIAL_WINDOW;
    private int firstFlags;
    /// Only the writing thread looks at it.
    private boolean unannounced;
    private boolean ended;
    private boolean finished;
    private boolean discarding;
    private long discardingSince;
    private IOException failure;
    private final StreamDeadline deadline;
    private volatile Object attachment;
    private final StreamSlot place;

    YamuxStream(YamuxSession session, int id, Scope scope, int maxWindow, int firstFlags) {
        this.session = session;
        this.id = id;
        this.received = new ReceiveBuffer(scope);
        this.window = new ReceiveWindow(scope, INITIAL_WINDOW, maxWindow);
        this.deadline = new StreamDeadline(session.keepalive());
        this.firstFlags = firstFlags;
        this.outbound = firstFlags == Frame.SYN;
        this.unannounced = outbound;
        this.place = new StreamSlot(outbound ? 1 : 2);
    }

    /// The owner has done with a stream that the peer opened. Until then it counts against the limits, also
    /// when the peer has reset it long ago. Call it once.
    public void served() {
        session.letGo(this);
    }

    /// Who keeps its place among the streams allowed.
    public StreamSlot place() {
        return place;
    }

    /// Gives it up if it was closed here long ago, and the peer has not closed its half.
    boolean failAbandoned(long now) {
        lock.lock();
        try {
            return discarding
                    && !ended
                    && now - discardingSince > LINGER.toNanos()
                    && fail(new Libp2pException(Kind.RESET, "The peer never closed its half"));
        } finally {
            lock.unlock();
        }
    }

    /// Whether this side opened it.
    public boolean isOutbound() {
        return outbound;
    }

    int id() {
        return id;
    }

    /// What the owner of the session keeps with this stream.
    public Object attachment() {
        return attachment;
    }

    public void attach(Object value) {
        attachment = value;
    }

    /// How long calls may wait.
    public StreamDeadline deadline() {
        return deadline;
    }

    @Override
    public int read(byte[] out, int offset, int length) throws IOException {
        byte[] ring;
        int head;
        int n;
        lock.lock();
        try {
            for (Call call = deadline.begin(); received.size() == 0; ) {
                if (failure != null) {
                    throw failed();
                }
                if (ended || discarding) {
                    return -1;
                }
                call.await(readable, Long.MAX_VALUE, "send");
            }
            ring = received.ring();
            head = received.head();
            n = Math.min(length, received.size());
        } finally {
            lock.unlock();
        }
        int first = Math.min(n, ring.length - head);
        System.arraycopy(ring, head, out, offset, first);
        System.arraycopy(ring, 0, out, offset + first, n - first);
        int update = 0;
        lock.lock();
        try {
            // Meanwhile it may have been dropped, but for nothing else than this call is it ever emptied.
            if (received.size() > 0) {
                received.taken(n);
                if (ended && received.size() == 0) {
                    received.release();
                } else if (failure == null && !discarding && !ended) {
                    update = window.toGive(received.size(), session.roundTripNanos());
                }
            }
        } finally {
            lock.unlock();
        }
        if (update > 0) {
            session.writer().control(Frame.WINDOW_UPDATE, 0, id, update);
        }
        return n;
    }

    @Override
    public boolean readable() {
        lock.lock();
        try {
            return received.size() > 0 || ended || failure != null;
        } finally {
            lock.unlock();
        }
    }

    /// For protocol negotiation, which goes first.
    @Override
    public void write(byte[] in, int offset, int length) throws IOException {
        write(TrafficClass.CONTROL, in, offset, length);
    }

    public void write(TrafficClass traffic, byte[] in, int offset, int length) throws IOException {
        announce();
        Call call = deadline.begin();
        int most = Math.min(MAX_DATA, session.uplink().maxFrame(traffic));
        for (int done = 0; done < length; ) {
            int n;
            int flags;
            lock.lock();
            try {
                while (failure == null && !finished && sendCredit <= 0) {
                    call.await(writable, Long.MAX_VALUE, "read");
                }
                checkWritable();
                n = (int) Math.min(Math.min(length - done, sendCredit), most);
                sendCredit -= n;
                flags = firstFlags;
                firstFlags = 0;
            } finally {
                lock.unlock();
            }
            int sent = 0;
            try {
                sent = session.writer().data(traffic, flags, id, in, offset + done, n, call);
            } finally {
                if (sent < n) {
                    notSent(n - sent, sent == 0 ? flags : 0);
                }
            }
            done += sent;
            call.progressed(sent);
            session.uplink().throttle(traffic, sent);
        }
    }

    private void notSent(int bytes, int flags) {
        lock.lock();
        try {
            sendCredit += bytes;
            firstFlags |= flags;
        } finally {
            lock.unlock();
        }
    }

    /// Waits for its turn before the first frame of a stream that this side opens.
    private void announce() throws Libp2pException {
        if (unannounced) {
            session.beforeFirst(id);
            unannounced = false;
        }
    }

    private void checkWritable() throws IOException {
        if (failure != null) {
            throw failed();
        }
        if (finished) {
            throw new Libp2pException(Kind.CLOSED, "This half of the stream is closed");
        }
    }

    /// A copy, so that its stack trace is the caller's.
    private IOException failed() {
        Kind kind = failure instanceof Libp2pException known ? known.kind() : Kind.CLOSED;
        return new Libp2pException(kind, failure.getMessage(), failure);
    }

    public void closeWrite() throws IOException {
        announce();
        int flags;
        boolean over;
        lock.lock();
        try {
            if (failure != null || finished) {
                return;
            }
            finished = true;
            flags = firstFlags | Frame.FIN;
            over = ended;
            writable.signalAll();
        } finally {
            lock.unlock();
        }
        if (over) {
            session.remove(this);
        }
        session.writer().control(Frame.DATA, flags, id, 0);
    }

    @Override
    public void close() {
        try {
            closeWrite();
        } catch (IOException e) {
            // The connection is gone, and with it the stream.
            session.remove(this);
        }
        lock.lock();
        try {
            if (!discarding && failure == null) {
                discarding = true;
                discardingSince = System.nanoTime();
                received.release();
                readable.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    public void reset() {
        if (fail(new Libp2pException(Kind.RESET, "The stream was reset on this side"))) {
            session.reset(this);
        }
    }

    /// @return whether it was still in use
    boolean fail(IOException why) {
        lock.lock();
        try {
            boolean over = finished && ended;
            if (failure != null || over) {
                return false;
            }
            failure = why;
            if (!(ended && received.size() > 0)) {
                received.release();
            }
            readable.signalAll();
            writable.signalAll();
            return true;
        } finally {
            lock.unlock();
        }
    }

    // What follows is called by the session's reader alone.

    /// Takes the data of a frame from the wire; what nobody will read is thrown away.
    void receive(Wire wire, int length) throws IOException {
        byte[] ring;
        int tail;
        lock.lock();
        try {
            window.take(length);
            if (failure != null || discarding || ended) {
                ring = null;
                tail = 0;
            } else {
                received.ensure(length);
                ring = received.ring();
                tail = received.tail();
            }
        } catch (Libp2pException e) {
            // A limit of this node is exceeded: only this stream is dropped.
            Frame.skip(wire, length);
            if (fail(e)) {
                session.resetByReader(this);
            }
            return;
        } finally {
            lock.unlock();
        }
        if (ring == null) {
            Frame.skip(wire, length);
            if (discarding) {
                session.resetByReader(this);
            }
            return;
        }
        for (int left = length; left > 0; ) {
            int n = wire.read(ring, tail, Math.min(left, ring.length - tail));
            if (n < 0) {
                throw new YamuxException("The connection ends inside a frame");
            }
            left -= n;
            tail = tail + n & ring.length - 1;
            lock.lock();
            try {
                if (failure == null && !discarding) {
                    received.filled(n);
                    readable.signal();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /// The session has let go of it.
    void removed() {
        lock.lock();
        try {
            received.uncount();
        } finally {
            lock.unlock();
        }
    }

    void credit(long more) throws YamuxException {
        lock.lock();
        try {
            sendCredit += more;
            if (sendCredit > 0xffffffffL) {
                throw new YamuxException("The peer gave a credit of more than 32 bits");
            }
            writable.signalAll();
        } finally {
            lock.unlock();
        }
    }

    void remoteClosed() {
        boolean over;
        lock.lock();
        try {
            ended = true;
            over = finished;
            if (received.size() == 0) {
                received.release();
            }
            readable.signalAll();
        } finally {
            lock.unlock();
        }
        if (over) {
            session.remove(this);
        }
    }
}
