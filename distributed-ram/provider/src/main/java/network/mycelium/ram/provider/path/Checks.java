package network.mycelium.ram.provider.path;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.ram.core.flow.Paths;
import network.mycelium.ram.core.flow.Profile;
import network.mycelium.ram.core.message.Codec;
import network.mycelium.ram.core.message.Piece;
import network.mycelium.ram.core.message.PieceCodec;
import network.mycelium.ram.core.message.Reply;
import network.mycelium.ram.provider.memory.Linux;

/// Checks each path that is used once a second, on a stream of its own. Guarded by the session's lock.
final class Checks implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Checks.class.getName());
    private static final Duration EACH = Duration.ofSeconds(1);

    private final Host host;
    private final Target target;
    private final Object lock;
    private final Paths<PeerId> paths;
    private final BooleanSupplier isFull;
    private final Profile.Choice choice = new Profile.Choice();
    private final Map<PeerId, Thread> threads = new HashMap<>();

    /// @param isFull whether parts are under way: a check waits behind them
    Checks(Host host, Target target, Object lock, Paths<PeerId> paths, BooleanSupplier isFull) {
        this.host = host;
        this.target = target;
        this.lock = lock;
        this.paths = paths;
        this.isFull = isFull;
    }

    Profile profile() {
        return choice.now();
    }

    /// Checks the paths by these nodes, and no others.
    void only(Set<PeerId> nodes) {
        threads.entrySet().removeIf(entry -> {
            boolean isOver = !nodes.contains(entry.getKey());
            if (isOver) {
                entry.getValue().interrupt();
            }
            return isOver;
        });
        for (PeerId by : nodes) {
            threads.computeIfAbsent(
                    by, node -> Thread.ofVirtual().name("checks").start(() -> run(node)));
        }
    }

    private void run(PeerId by) {
        try {
            while (true) {
                try (Line line = Line.open(host, target, by)) {
                    line.timeout(EACH);
                    for (long number = 1; ; number++) {
                        check(by, line, number);
                        TimeUnit.NANOSECONDS.sleep(EACH.toNanos());
                    }
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "the path via {0} failed: {1}", by, e.getMessage());
                    synchronized (lock) {
                        paths.failed(by);
                    }
                    TimeUnit.NANOSECONDS.sleep(EACH.toNanos());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isFull() {
        synchronized (lock) {
            return isFull.getAsBoolean();
        }
    }

    private void check(PeerId by, Line line, long number) throws IOException {
        boolean wasFull = isFull();
        long asked = Linux.micros();
        line.write(PieceCodec.encode(new Piece.Check(number)));
        var message = new byte[Carrier.MAX_REPLY];
        int length = line.read(message);
        if (length < 0 || !Codec.reply(Arrays.copyOf(message, length)).equals(new Reply.Checked(number))) {
            throw new IOException("the standby does not answer");
        }
        long now = Linux.micros();
        synchronized (lock) {
            boolean isClear = !wasFull && !isFull.getAsBoolean();
            paths.answered(by, isClear ? OptionalLong.of(now - asked) : OptionalLong.empty());
            if (isClear && by.equals(target.backup())) {
                choice.measured(now - asked, now);
            }
        }
    }

    @Override
    public void close() {
        only(Set.of());
    }
}
