package network.mycelium.ram.provider.path;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.ram.core.epoch.End;
import network.mycelium.ram.core.epoch.Part;
import network.mycelium.ram.core.flow.Outbox;
import network.mycelium.ram.core.flow.Paths;
import network.mycelium.ram.core.flow.Profile;
import network.mycelium.ram.core.flow.Throttle;
import network.mycelium.ram.core.message.Codec;
import network.mycelium.ram.core.message.PieceCodec;
import network.mycelium.ram.core.message.Reply;
import network.mycelium.ram.provider.memory.Linux;
import network.mycelium.wire.Delimited;

/// Carries parts to the backup, over streams that are opened again when they break: to the backup itself, and by nodes
/// between. Which and how many, [Paths] says. Its state is guarded by the session's lock.
public final class Carrier implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Carrier.class.getName());
    static final int MAX_REPLY = 1_000;
    private static final int AGAIN_MILLIS = 100;
    /// Between two looks at who may be between.
    private static final long LOOK = 1_000_000;

    /// One stream at a time.
    private final class Lane {
        private final int number;
        private final PeerId by;
        private final Thread thread;
        private boolean isOver;

        private Lane(int number, PeerId by) {
            this.number = number;
            this.by = by;
            this.thread = Thread.ofVirtual().name("parts").unstarted(() -> run(this));
        }

        private void end() {
            isOver = true;
            thread.interrupt();
        }
    }

    private final Host host;
    private final Target target;
    private final Optional<Throttle> throttle;
    private final Object lock;
    private final Consumer<Reply> replies;
    private final Outbox outbox = new Outbox();
    private final Deque<End> ends = new ArrayDeque<>();
    private final Paths<PeerId> paths;
    private final Checks checks;
    private final List<Lane> lanes = new ArrayList<>();
    private int made;
    private long looked = Long.MIN_VALUE / 2;
    /// The least that waited since somebody asked for the level.
    private long least;

    private long sent;
    private boolean isStarted;
    private boolean isCopied;
    private boolean closed;

    /// @param throttle empty: that of the link's profile
    /// @param replies called with the lock
    public Carrier(Host host, Target target, Optional<Throttle> throttle, Object lock, Consumer<Reply> replies) {
        this.host = host;
        this.target = target;
        this.throttle = throttle;
        this.lock = lock;
        this.replies = replies;
        this.paths = new Paths<>(target.backup());
        this.checks = new Checks(host, target, lock, paths, () -> outbox.bytes() > 0);
    }

    /// Opens streams from now on.
    public void start() {
        isStarted = true;
    }

    /// The first copy is there.
    public void copied() {
        isCopied = true;
    }

    /// What suits the link now.
    public Profile profile() {
        return isCopied ? checks.profile() : Profile.COPY;
    }

    /// Waits while too much waits. The caller has the lock, and gives it up meanwhile.
    public void awaitRoom() throws IOException {
        while (!closed && outbox.bytes() >= profile().window()) {
            await();
        }
    }

    /// Until something has changed: its callers look again.
    @SuppressWarnings("WaitNotInLoop")
    private void await() throws IOException {
        try {
            lock.wait();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The thread was interrupted", e);
        }
    }

    public void add(Part part) {
        if (closed) {
            part.payload().free();
            return;
        }
        outbox.add(part);
        lock.notifyAll();
    }

    public void add(End end) {
        ends.add(end);
        lock.notifyAll();
    }

    /// For which part of the time the guest is to be held up: by how full the buffer stayed since the last call. One
    /// that was empty once is no reason, for then the link keeps up.
    public double throttle() {
        double level = (double) least / profile().window();
        least = outbox.bytes();
        return throttle.orElse(profile().throttle()).at(level);
    }

    public long sent() {
        return sent;
    }

    /// Bytes that the backup has not received yet.
    public long waiting() {
        return outbox.bytes();
    }

    /// Sends again what is lost, and looks at the paths. To be called again and again.
    public void tick(long now) {
        if (!isStarted) {
            return;
        }
        Map<Integer, Integer> stalled = outbox.stalled(now);
        lanes.forEach(lane -> paths.sent(lane.by, 0, stalled.getOrDefault(lane.number, 0)));
        if (!stalled.isEmpty()) {
            lock.notifyAll();
        }
        if (now - looked >= LOOK) {
            looked = now;
            paths.between(target.between().get());
        }
        arrange(paths.look(profile().streams(), now));
    }

    private void arrange(Map<PeerId, Integer> streams) {
        for (Lane lane : List.copyOf(lanes)) {
            if (count(lane.by) > streams.getOrDefault(lane.by, 0)) {
                lanes.remove(lane);
                lane.end();
            }
        }
        streams.forEach((by, count) -> {
            while (count(by) < count) {
                var lane = new Lane(made++, by);
                lanes.add(lane);
                lane.thread.start();
            }
        });
        checks.only(streams.keySet());
    }

    private long count(PeerId by) {
        return lanes.stream().filter(lane -> lane.by.equals(by)).count();
    }

    private void run(Lane lane) {
        ByteBuffer frame = ByteBuffer.allocate(PieceCodec.MAX);
        while (!isOver(lane)) {
            try (Line line = Line.open(host, target, lane.by)) {
                Thread.ofVirtual().name("replies").start(() -> read(lane, line));
                while (next(lane, frame)) {
                    line.write(frame);
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "a stream via {0} failed: {1}", lane.by, e.getMessage());
            }
            synchronized (lock) {
                outbox.lost(lane.number);
                lock.notifyAll();
            }
            pause();
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(AGAIN_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isOver(Lane lane) {
        synchronized (lock) {
            return closed || lane.isOver;
        }
    }

    /// Waits for something to send.
    ///
    /// @return false at the end
    private boolean next(Lane lane, ByteBuffer frame) throws IOException {
        synchronized (lock) {
            while (!closed && !lane.isOver) {
                Optional<Part> part = outbox.next(lane.number, window(lane), Linux.micros());
                if (part.isPresent()) {
                    PieceCodec.write(part.get(), frame);
                    sent += frame.limit();
                    return true;
                }
                End end = ends.poll();
                if (end != null) {
                    frame.clear().put(Delimited.frame(PieceCodec.encode(end))).flip();
                    return true;
                }
                await();
            }
            return false;
        }
    }

    /// Bytes under way at most. The last parts wait for the slowest path: where there are several, each gets few at a
    /// time.
    private int window(Lane lane) {
        boolean isOnly = lanes.stream().allMatch(each -> each.by.equals(lane.by));
        return isOnly ? profile().streamWindow() : Profile.LOW.streamWindow();
    }

    private void read(Lane lane, Line line) {
        var message = new byte[MAX_REPLY];
        try {
            for (int length; (length = line.read(message)) >= 0; ) {
                Reply reply = Codec.reply(Arrays.copyOf(message, length));
                synchronized (lock) {
                    if (reply instanceof Reply.Received(long epoch, int number)) {
                        paths.sent(lane.by, 1, outbox.received(lane.number, epoch, number, Linux.micros()));
                        least = Math.min(least, outbox.bytes());
                    } else {
                        replies.accept(reply);
                    }
                    lock.notifyAll();
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "no more replies via {0}: {1}", lane.by, e.getMessage());
        }
        line.reset();
    }

    /// The caller has the lock.
    @Override
    public void close() {
        closed = true;
        outbox.clear();
        lanes.forEach(Lane::end);
        checks.close();
        lock.notifyAll();
    }
}
