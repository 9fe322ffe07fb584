package network.mycelium.spores.provider.raft;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.spores.core.raft.message.Message;
import network.mycelium.spores.core.raft.message.Message.Append;
import network.mycelium.spores.core.raft.message.Message.SnapshotChunk;
import network.mycelium.spores.core.raft.message.MessageCodec;
import network.mycelium.wire.Delimited;

/// The other members of a group: two streams to each, opened when there is something to send.
///
/// A member's name is its peer id, with `#` and a text behind it that is another one for each journal: who lost its
/// journal has forgotten what it promised, and comes back under another name. A stream begins with the name of
/// who opened it; a peer can only speak for itself.
public final class Peers implements AutoCloseable {
    /// Messages that wait for one stream; more are dropped.
    static final int MAX_WAITING = 1_024;

    private static final long RETRY_MILLIS = 100;
    /// A stream is closed when there was nothing to say for so long: its member has left.
    private static final long IDLE_SECONDS = 30;
    private static final int MAX_MESSAGE = 17 << 20;
    private static final int MAX_NAME = 200;
    private static final Logger LOG = System.getLogger(Peers.class.getName());

    private final Host host;
    private final String self;
    private final String protocol;
    private final MemberContext context;
    private final BiConsumer<String, Message> received;
    private final Consumer<String> lost;
    private final Map<String, Outbox> outboxes = new ConcurrentHashMap<>();
    private final AutoCloseable offer;
    private volatile boolean closed;

    /// @param received told of each message with its sender's name, on a thread for each sender
    /// @param lost told of a member whose stream ended: its process may have, too
    Peers(
            Host host,
            String group,
            String self,
            MemberContext context,
            BiConsumer<String, Message> received,
            Consumer<String> lost) {
        this.host = host;
        this.self = self;
        this.protocol = "/mycelium/raft/" + group + "/1.0.0";
        this.context = context;
        this.received = received;
        this.lost = lost;
        this.offer = host.handle(protocol, this::read);
    }

    /// The node that a member is on.
    public static PeerId peer(String name) {
        return PeerId.parse(node(name));
    }

    /// What stands behind the peer id: another text for each journal that the node began.
    public static String mark(String name) {
        return name.substring(Math.min(name.length(), node(name).length() + 1));
    }

    /// Its peer id as text.
    public static String node(String name) {
        int end = name.indexOf('#');
        return end < 0 ? name : name.substring(0, end);
    }

    /// Sends when it can; never waits.
    void send(String to, Message message) {
        if (!closed) {
            outboxes.computeIfAbsent(to, Outbox::new).add(message);
        }
    }

    private void read(Stream stream) throws IOException {
        if (!context.admits(stream.peer())) {
            throw new IOException(stream.peer() + " is not allowed to join a Raft group");
        }
        InputStream in = stream.input();
        String from = new String(Delimited.read(in, MAX_NAME), StandardCharsets.UTF_8);
        if (!peer(from).equals(stream.peer())) {
            throw new IOException(stream.peer() + " claims to be " + from);
        }
        try {
            for (byte[] message = Delimited.readOrEnd(in, MAX_MESSAGE);
                    message != null && !closed;
                    message = Delimited.readOrEnd(in, MAX_MESSAGE)) {
                Message decoded = MessageCodec.decode(message);
                boolean elects = decoded instanceof Message.VoteRequest || decoded instanceof Message.VoteResponse;
                if (!elects || !context.isCloned(stream.peer())) {
                    received.accept(from, decoded);
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(from + " sent an invalid message: " + e.getMessage(), e);
        } finally {
            lost.accept(from);
        }
    }

    /// What waits for one member. Entries and snapshots have a stream of their own, so heartbeats overtake them.
    private final class Outbox {
        private final String to;
        private final Lane control;
        private final Lane log;
        private volatile long used = System.nanoTime();

        Outbox(String to) {
            this.to = to;
            this.control = new Lane(this, TrafficClass.CONTROL);
            this.log = new Lane(this, TrafficClass.DEFAULT);
            control.thread.start();
            log.thread.start();
        }

        void add(Message message) {
            used = System.nanoTime();
            (message instanceof Append || message instanceof SnapshotChunk ? log : control).waiting.offer(message);
        }

        /// Both streams end together, because the receiver takes the end of either for a broken connection.
        void closeIfIdle() {
            if (System.nanoTime() - used >= TimeUnit.SECONDS.toNanos(IDLE_SECONDS)) {
                // What comes in this moment is lost, as messages may be.
                outboxes.remove(to, this);
                close();
            }
        }

        void close() {
            control.thread.interrupt();
            log.thread.interrupt();
        }
    }

    /// One stream to a member, opened for the first message.
    private final class Lane {
        private final Outbox outbox;
        private final TrafficClass traffic;
        private final BlockingQueue<Message> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
        private final Thread thread;

        Lane(Outbox outbox, TrafficClass traffic) {
            this.outbox = outbox;
            this.traffic = traffic;
            this.thread = Thread.ofVirtual().name("raft to " + outbox.to).unstarted(this::run);
        }

        private void run() {
            try {
                while (!closed) {
                    try {
                        write(next());
                    } catch (IOException e) {
                        LOG.log(Level.DEBUG, "cannot send to {0}: {1}", outbox.to, e.getMessage());
                        Thread.sleep(RETRY_MILLIS);
                        // What was said meanwhile is old by now; Raft says what counts again.
                        waiting.clear();
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private Message next() throws InterruptedException {
            Message next;
            while ((next = waiting.poll(IDLE_SECONDS, TimeUnit.SECONDS)) == null) {
                outbox.closeIfIdle();
            }
            return next;
        }

        private void write(Message first) throws IOException, InterruptedException {
            try (Stream stream = host.open(peer(outbox.to), protocol)) {
                stream.trafficClass(traffic);
                Delimited.write(stream, self.getBytes(StandardCharsets.UTF_8));
                List<Message> turn = new ArrayList<>(List.of(first));
                while (!closed) {
                    var bytes = new ByteArrayOutputStream();
                    for (Message message : turn) {
                        bytes.writeBytes(Delimited.frame(MessageCodec.encode(message)));
                    }
                    boolean snapshot = turn.stream().anyMatch(Message.SnapshotChunk.class::isInstance);
                    stream.trafficClass(snapshot ? TrafficClass.BULK : TrafficClass.CONTROL);
                    stream.write(bytes.toByteArray(), 0, bytes.size());
                    turn.clear();
                    turn.add(next());
                    waiting.drainTo(turn, 32);
                }
            }
        }
    }

    @Override
    public void close() throws Exception {
        closed = true;
        offer.close();
        outboxes.values().forEach(Outbox::close);
    }
}
