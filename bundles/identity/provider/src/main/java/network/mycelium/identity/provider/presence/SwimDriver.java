package network.mycelium.identity.provider.presence;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.mycelium.identity.core.swim.MemberState;
import network.mycelium.identity.core.swim.Output;
import network.mycelium.identity.core.swim.Swim;
import network.mycelium.identity.core.swim.Timing;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.RingPosition;
import network.mycelium.identity.provider.audit.AuditHeads;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.loop.ControlLoop;

/// Gives [Swim] its clock, its streams and its disk. One thread at a time works on it: its own every tick, and those of
/// the streams on which other members speak. Nobody waits for a peer while it holds the lock.
final class SwimDriver implements SwimStreams.Listener, Output, AutoCloseable {
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration SAVE = Duration.ofMinutes(10);

    /// A question to the core.
    interface Question<T> {
        T ask(Swim swim, long now);
    }

    private final Host host;
    private final AuditHeads heads;
    private final Roster roster;
    private final SwimStreams streams;
    private final MemberTombstones memberTombstones;
    private final Supplier<byte[]> telling;
    private final Supplier<Timing> timing;
    private final Runnable listener;
    /// Guarded by itself, as is what was told last.
    private final Swim swim;

    private byte[] told;
    private final ControlLoop loop;
    private long nextLook = System.nanoTime();
    private long nextSave = nextLook + SAVE.toNanos();
    private volatile boolean changed;

    /// @param directory stores which members were dead
    /// @param telling what this node tells of itself now
    /// @param listener called when members came, went, or told something new
    SwimDriver(
            Host host,
            Roster roster,
            AuditHeads heads,
            Path directory,
            InstantSource clock,
            Supplier<Timing> timing,
            Supplier<byte[]> telling,
            Runnable listener)
            throws IOException {
        this.host = host;
        this.heads = heads;
        this.roster = roster;
        this.timing = timing;
        this.telling = telling;
        this.listener = listener;
        this.told = telling.get();
        this.memberTombstones = new MemberTombstones(directory);
        this.streams = new SwimStreams(peer -> roster.isMember(RingPosition.of(peer)), heads, clock, this);
        this.swim = new Swim(
                RingPosition.of(host.id()),
                memberTombstones.nextRun(clock.millis()),
                told,
                timing.get(),
                roster,
                this,
                now());
        memberTombstones.all().forEach((peer, version) -> swim.remember(RingPosition.of(peer), version));
        this.loop = ControlLoop.adaptive("presence", tick(), this::step);
    }

    void start() {
        loop.start();
    }

    SwimStreams streams() {
        return streams;
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    <T> T ask(Question<T> question) {
        synchronized (swim) {
            return question.ask(swim, now());
        }
    }

    @Override
    public void linked(PeerId peer) {
        synchronized (swim) {
            swim.linked(RingPosition.of(peer), now());
        }
    }

    @Override
    public void unlinked(PeerId peer) {
        synchronized (swim) {
            swim.unlinked(RingPosition.of(peer));
        }
    }

    @Override
    public void received(PeerId from, Message message) {
        synchronized (swim) {
            swim.receive(RingPosition.of(from), message, now());
        }
    }

    void restore(Alive word) {
        synchronized (swim) {
            swim.restore(word);
        }
    }

    void refused(PeerId peer) {
        synchronized (swim) {
            swim.refused(RingPosition.of(peer));
        }
    }

    @Override
    public void send(long to, Message message) {
        PeerId peer = roster.places().get(to);
        if (peer != null) {
            streams.send(peer, message);
        }
    }

    @Override
    public void changed(long place) {
        changed = true;
    }

    /// Somebody joined, left, or has another key now.
    void membersChanged() {
        synchronized (swim) {
            Map<Long, PeerId> before = roster.places();
            roster.refresh();
            Map<Long, PeerId> now = roster.places();
            now.keySet().stream()
                    .filter(place -> !before.containsKey(place))
                    .forEach(place -> swim.admitted(place, now()));
            before.keySet().stream().filter(place -> !now.containsKey(place)).forEach(swim::forget);
        }
    }

    /// Says to all what this node tells of itself, if that is something else now.
    void tell() {
        synchronized (swim) {
            byte[] next = telling.get();
            if (!Arrays.equals(next, told)) {
                told = next;
                swim.report(next, now());
            }
        }
    }

    private Duration tick() {
        return Duration.ofMillis(timing.get().tick());
    }

    private Duration step() {
        long nanos = System.nanoTime();
        synchronized (swim) {
            swim.retime(timing.get());
            swim.tick(now());
        }
        if (nanos - nextLook >= 0) {
            nextLook = nanos + LOOK.toNanos();
            // Links that ended on connections that live, and addresses that changed.
            host.connections().forEach(streams::connected);
            tell();
        }
        if (nanos - nextSave >= 0) {
            nextSave = nanos + SAVE.toNanos();
            save();
        }
        if (changed) {
            changed = false;
            listener.run();
        }
        return tick();
    }

    private void save() {
        synchronized (swim) {
            long now = now();
            for (Alive word : swim.members()) {
                PeerId peer = roster.places().get(word.place());
                if (peer != null) {
                    memberTombstones.note(peer, word.version(), swim.state(word.place(), now) == MemberState.DEAD);
                }
            }
        }
        memberTombstones.save();
        heads.save();
    }

    @Override
    public void close() {
        loop.close();
        streams.close();
        save();
    }
}
