package network.mycelium.identity.provider.presence;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import network.mycelium.identity.core.swim.Liveness;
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

/// Gives [Swim] its clock, its streams and its disk. One thread at a time works on it: its own at each deadline, and
/// those of
/// the streams on which other members speak. Nobody waits for a peer or the disk while it holds the lock.
/// Listeners and files have a loop of their own, so that no heartbeat waits for them.
final class SwimDriver implements SwimStreams.Listener, Output, AutoCloseable {
    /// How often links and addresses are checked: soon after a link ended, and otherwise.
    private static final Duration RELINK = Duration.ofSeconds(1);

    private static final Duration LOOK = Duration.ofSeconds(15);
    private static final Duration SAVE = Duration.ofMinutes(10);

    /// A question to the core.
    interface Question<T> {
        T ask(Swim swim, long now);
    }

    private final Instant started = Instant.now();
    private final long origin = started.toEpochMilli();
    private final long originNanos = System.nanoTime()
            - Duration.between(Instant.ofEpochMilli(origin), started).toNanos();
    private final Host host;
    private final AuditHeads heads;
    private final Roster roster;
    private final SwimStreams streams;
    private final MemberTombstones memberTombstones;
    private final Supplier<byte[]> telling;
    private final Supplier<PresenceSettings> settings;
    private final Runnable listener;
    /// Guarded by itself.
    private final Swim swim;
    /// Orders the changes of the roster, and guards what was told last. Taken before the lock of the core.
    private final Object updates = new Object();

    private byte[] told;
    private final ControlLoop loop;
    private final ControlLoop upkeep = ControlLoop.adaptive("presence upkeep", RELINK, this::upkeep);

    private volatile long looked = System.nanoTime() - LOOK.toNanos();
    private long nextSave = System.nanoTime() + SAVE.toNanos();

    /// Whether a link ended, or failed to open, since they were last checked.
    private volatile boolean unlinked;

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
            Supplier<PresenceSettings> settings,
            Supplier<byte[]> telling,
            Runnable listener)
            throws IOException {
        this.host = host;
        this.heads = heads;
        this.roster = roster;
        this.settings = settings;
        this.telling = telling;
        this.listener = listener;
        this.told = telling.get();
        this.memberTombstones = new MemberTombstones(directory);
        this.streams = new SwimStreams(peer -> roster.isMember(RingPosition.of(peer)), heads, clock, this);
        this.swim = new Swim(
                RingPosition.of(host.id()),
                memberTombstones.nextRun(clock.millis()),
                told,
                settings.get().timing(),
                roster,
                this,
                now());
        memberTombstones.all().forEach((peer, version) -> swim.remember(RingPosition.of(peer), version));
        this.loop = ControlLoop.adaptive("presence", Duration.ofMillis(Timing.DEFAULT.tick()), this::step);
    }

    void start() {
        upkeep.start();
        loop.start();
    }

    SwimStreams streams() {
        return streams;
    }

    /// Monotonic milliseconds, which began as those of the wall clock.
    private long now() {
        return origin + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - originNanos);
    }

    <T> T ask(Question<T> question) {
        synchronized (swim) {
            return question.ask(swim, now());
        }
    }

    /// Hands an event to the core, and wakes the loop if its deadline is sooner now.
    private void apply(ObjLongConsumer<Swim> event) {
        synchronized (swim) {
            long now = now();
            long due = swim.due();
            event.accept(swim, now);
            if (swim.due() < due) {
                loop.wakeAfter(Duration.ofMillis(swim.due() - now));
            }
        }
    }

    /// Applies changed settings.
    void reconfigure() {
        loop.wake();
    }

    @Override
    public void linked(PeerId peer) {
        apply((core, now) -> core.linked(RingPosition.of(peer), now));
    }

    @Override
    public void unlinked(PeerId peer) {
        apply((core, now) -> core.unlinked(RingPosition.of(peer), now));
        failed(peer);
    }

    @Override
    public void failed(PeerId peer) {
        unlinked = true;
        upkeep.wakeAfter(RELINK);
    }

    @Override
    public void received(PeerId from, Message message) {
        apply((core, now) -> core.receive(RingPosition.of(from), message, now));
    }

    void restore(Alive word) {
        apply((core, now) -> core.restore(word, now));
    }

    void refused(PeerId peer) {
        apply((core, now) -> core.refused(RingPosition.of(peer), now));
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
        synchronized (updates) {
            Map<Long, PeerId> before = roster.places();
            roster.refresh();
            Map<Long, PeerId> after = roster.places();
            apply((core, now) -> {
                after.keySet().stream()
                        .filter(place -> !before.containsKey(place))
                        .forEach(place -> core.admitted(place, now));
                before.keySet().stream()
                        .filter(place -> !after.containsKey(place))
                        .forEach(place -> core.forget(place, now));
            });
        }
        // A peer that is connected already may be a member now.
        unlinked = true;
        upkeep.wakeAfter(RELINK);
    }

    /// Says to all what this node tells of itself, if that is something else now.
    void tell() {
        synchronized (updates) {
            byte[] next = telling.get();
            if (!Arrays.equals(next, told)) {
                told = next;
                apply((core, now) -> core.report(next, now));
            }
        }
    }

    private Duration step() {
        PresenceSettings current = settings.get();
        synchronized (swim) {
            long now = now();
            swim.retime(current.timing(), now);
            swim.savePower(current.eco(), now);
            swim.tick(now);
            // The upkeep has no timer of its own, so it shares the wake-up of a heartbeat.
            if (changed || System.nanoTime() - looked >= LOOK.toNanos()) {
                upkeep.wake();
            }
            return Duration.ofNanos(
                    TimeUnit.MILLISECONDS.toNanos(swim.due() - origin) - (System.nanoTime() - originNanos));
        }
    }

    private Duration upkeep() {
        long nanos = System.nanoTime();
        if (changed) {
            changed = false;
            listener.run();
        }
        if (nanos - looked >= (unlinked ? RELINK : LOOK).toNanos()) {
            looked = nanos;
            unlinked = false;
            // Links that ended on connections that live, and addresses that changed.
            host.connections().forEach(streams::connected);
            tell();
            align();
        }
        if (nanos - nextSave >= 0) {
            nextSave = nanos + SAVE.toNanos();
            save();
        }
        return unlinked ? RELINK : ControlLoop.UNTIL_WOKEN;
    }

    /// Follows a step of the wall clock, so that heartbeats share their wake-up with the node's other timers.
    private void align() {
        synchronized (swim) {
            long ahead = System.currentTimeMillis() - now();
            swim.align(Math.abs(ahead) <= 1 ? 0 : ahead);
        }
    }

    private synchronized void save() {
        synchronized (swim) {
            long now = now();
            for (Alive word : swim.members()) {
                PeerId peer = roster.places().get(word.place());
                if (peer != null) {
                    memberTombstones.note(peer, word.version(), swim.state(word.place(), now) == Liveness.DEAD);
                }
            }
        }
        memberTombstones.save();
        heads.save();
    }

    @Override
    public void close() {
        loop.close();
        upkeep.close();
        streams.close();
        save();
    }
}
