package network.mycelium.identity.core.swim;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.Version;

/// Which members live and what they tell of themselves, as one of them sees it: one event in, effects out by way of
/// [Output]. The package says how it works. One thread at a time; times are milliseconds of a clock that never goes
/// back.
public final class Swim {
    /// The longest report.
    public static final int MAX_REPORT = Alive.MAX_REPORT;

    /// Longer than a garbage collection, and shorter than any timeout.
    private static final long LATE = 1000;

    /// How often it is looked who is silent, if there is nothing to tell.
    private static final long LOOK = 400;

    private final long self;
    private Timing timing;
    private final Output output;
    private final Members members = new Members();
    private final Suspicions suspicions;
    private final Neighbours neighbours;
    private final News news;
    private final LocalMemberState own;
    private final Intake intake;
    private final Inbox inbox;
    private long lastTick;
    private long lookAt;
    private boolean alone = true;

    /// @param run higher than that of each start of this node before
    /// @param report what this node tells of itself at first
    public Swim(long self, long run, byte[] report, Timing timing, Signatures signatures, Output output, long now) {
        this.self = self;
        this.timing = timing;
        this.output = output;
        this.lastTick = now;
        this.suspicions = new Suspicions(self, timing, members, signatures);
        this.neighbours = new Neighbours(self, timing, members, suspicions, output);
        this.news = new News(self, members, suspicions, neighbours, output);
        this.own = new LocalMemberState(self, report, signatures, members, news);
        this.intake = new Intake(members, news, signatures);
        this.inbox = new Inbox(self, members, suspicions, neighbours, news, intake, own, output);
        own.say(new Version(run, 1), now);
    }

    /// What this node tells of itself from now on.
    ///
    /// @throws IllegalArgumentException if it is longer than [#MAX_REPORT]
    public void report(byte[] changed, long now) {
        own.change(changed, now);
    }

    /// Uses other timeouts from now on, also for members that are already suspected.
    public void retime(Timing changed) {
        timing = changed;
        suspicions.retime(changed);
        neighbours.retime(changed);
    }

    /// Words of a member up to this one are no news: it said them before this node started.
    public void remember(long place, Version version) {
        intake.remember(place, version);
    }

    /// Restores a member's last word, which was verified before this node started, so that it is passed on again.
    public void restore(Alive word) {
        if (members.get(word.place()).isEmpty()) {
            members.put(word);
            neighbours.chooseAgain();
        }
    }

    /// A link to a member was opened or reopened.
    public void linked(long place, long now) {
        awake(now);
        Neighbour one = neighbours.link(place, now);
        lookAt = now;
        one.words.add(self);
        if (suspicions.get(place).isPresent()) {
            one.doubts.add(place);
        }
        if (Long.compareUnsigned(self, place) < 0) {
            output.send(place, new Message.Sums(members.sums()));
        }
    }

    /// The link broke.
    public void unlinked(long place) {
        Neighbour one = neighbours.get(place);
        if (one != null) {
            one.linked = false;
            neighbours.chooseAgain();
        }
    }

    /// The link broke, and where the member was nobody takes connections any more.
    public void refused(long place) {
        Neighbour one = neighbours.get(place);
        if (one != null && !one.linked) {
            one.refused = true;
        }
    }

    /// It belongs to the network now.
    public void admitted(long place, long now) {
        inbox.admitted(place, now);
    }

    /// It belongs to the network no more. This node keeps its own word, which counts again after a renewal.
    public void forget(long place) {
        if (place != self && members.get(place).isPresent()) {
            suspicions.end(place);
            members.remove(place);
            neighbours.chooseAgain();
            output.changed(place);
        }
    }

    /// Words that are known to be genuine, from before.
    void know(List<Alive> words) {
        members.putAll(words);
        neighbours.chooseAgain();
    }

    /// What a member says with whom there is a link.
    public void receive(long from, Message message, long now) {
        awake(now);
        Neighbour sender = neighbours.get(from);
        if (sender == null || !sender.linked || sender.forged >= Intake.MAX_FORGED) {
            return;
        }
        sender.hear(now);
        suspicions.get(from).filter(one -> one.own).ifPresent(one -> {
            one.own = false;
            sender.doubts.add(from);
            lookAt = now;
        });
        inbox.receive(sender, message, now);
    }

    /// Lets time pass: to be called every [Timing#tick()].
    public void tick(long now) {
        awake(now);
        lastTick = now;
        if (now < lookAt && !own.isDue(now) && !news.isWaiting()) {
            return;
        }
        lookAt = now + LOOK;
        neighbours.choose(now);
        own.tick(now);
        for (Neighbour missed : neighbours.look(now)) {
            members.get(missed.place)
                    .flatMap(alive -> suspicions.miss(alive, now))
                    .ifPresent(one -> news.pass(one, self));
        }
        if (suspicions.look(now)) {
            neighbours.chooseAgain();
        }
        suspicions.unsettled(now).forEach(news::open);
        news.flush(now, timing.beat());
        tellChanges(now);
    }

    private void tellChanges(long now) {
        boolean hears = neighbours.hearsAnybody(now);
        if (hears == alone) {
            alone = !hears;
            output.changed(self);
        }
        for (Case one : suspicions.all()) {
            MemberState state = state(one.place, now);
            if (state != one.believed) {
                one.believed = state;
                output.changed(one.place);
            }
        }
    }

    /// After a pause, this node does not count the silence against other members.
    private void awake(long now) {
        long late = now - lastTick - timing.tick();
        if (late >= LATE) {
            lastTick = now;
            neighbours.distrust(now);
            neighbours.excuse(late);
            suspicions.excuse(late);
        }
    }

    /// With whom this node should have a link now: to be kept, and dialled where there is none.
    public Set<Long> wanted() {
        return neighbours.wanted();
    }

    /// How long ago a member was heard, if this node watches it; 0 else.
    public long silence(long place, long now) {
        Neighbour one = neighbours.get(place);
        return one == null || !one.linked ? 0 : Math.max(0, now - one.heard);
    }

    /// A member that this node receives messages from is alive. If it receives none at all, it can judge no member.
    public MemberState state(long place, long now) {
        if (members.get(place).isEmpty()) {
            return MemberState.DEAD;
        }
        if (place == self || neighbours.hears(place, now)) {
            return MemberState.ALIVE;
        }
        MemberState state = suspicions.state(place);
        return alone && state == MemberState.ALIVE ? MemberState.SUSPECTED : state;
    }

    /// The last word of each member of whom anything was heard, dead ones too.
    public List<Alive> members() {
        return members.all();
    }

    public Optional<Alive> member(long place) {
        return members.get(place);
    }

    List<Long> dead() {
        return suspicions.dead();
    }

    /// How many were taken for dead since this was asked last.
    int deaths() {
        return suspicions.deaths();
    }
}
