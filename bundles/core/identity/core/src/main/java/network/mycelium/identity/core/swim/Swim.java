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

    /// How often it is looked who is silent, while somebody is.
    private static final long LOOK = 400;

    /// The longest time between two ticks.
    private static final long REST = 15_000;

    private final long self;
    private Timing timing;
    private final Output output;
    private final Members members = new Members();
    private final Suspicions suspicions;
    private final Neighbours neighbours;
    private final News news;
    private final LocalMemberState own;
    private final UpdateFilter intake;
    private final Inbox inbox;
    private long lastTick;
    private long due;
    private boolean alone = true;
    private boolean late;

    /// @param run higher than that of each start of this node before
    /// @param report what this node tells of itself at first
    public Swim(long self, long run, byte[] report, Timing timing, Signatures signatures, Output output, long now) {
        this.self = self;
        this.timing = timing;
        this.output = output;
        this.lastTick = now;
        this.due = now;
        this.suspicions = new Suspicions(self, timing, members, signatures);
        this.neighbours = new Neighbours(self, timing, members, suspicions, output);
        this.news = new News(self, members, suspicions, neighbours, output);
        this.own = new LocalMemberState(self, report, signatures, members, news);
        this.intake = new UpdateFilter(members, news, signatures);
        this.inbox = new Inbox(self, members, suspicions, neighbours, news, intake, own, output);
        own.say(new Version(run, 1), now);
    }

    /// What this node tells of itself from now on.
    ///
    /// @throws IllegalArgumentException if it is longer than [#MAX_REPORT]
    public void report(byte[] changed, long now) {
        own.change(changed, now);
        hurry(now);
    }

    /// Uses other timeouts from now on, also for members that are already suspected.
    public void retime(Timing changed, long now) {
        if (!changed.equals(timing)) {
            hurry(now);
        }
        timing = changed;
        suspicions.retime(changed);
        neighbours.retime(changed);
    }

    /// Requests heartbeats at a longer interval from all neighbours, or returns to the normal one.
    public void savePower(boolean eco, long now) {
        if (neighbours.savePower(eco, now)) {
            hurry(now);
        }
    }

    /// Sends heartbeats when another clock is at a multiple of their interval.
    ///
    /// @param ahead by how much that clock is ahead of the one that this class is given
    public void align(long ahead) {
        neighbours.align(ahead);
    }

    /// Words of a member up to this one are no news: it said them before this node started.
    public void remember(long place, Version version) {
        intake.remember(place, version);
    }

    /// Restores a member's last word, which was verified before this node started, so that it is passed on again.
    public void restore(Alive word, long now) {
        if (members.get(word.place()).isEmpty()) {
            members.put(word);
            neighbours.chooseAgain();
            hurry(now);
        }
    }

    /// A link to a member was opened or reopened.
    public void linked(long place, long now) {
        awake(now);
        Neighbour one = neighbours.link(place, now);
        hurry(now);
        one.words.add(self);
        if (suspicions.get(place).isPresent()) {
            one.doubts.add(place);
        }
        if (Long.compareUnsigned(self, place) < 0) {
            output.send(place, new Message.Sums(members.sums()));
        }
    }

    /// The link broke.
    public void unlinked(long place, long now) {
        Neighbour one = neighbours.get(place);
        if (one != null) {
            one.linked = false;
            neighbours.chooseAgain();
            hurry(now);
        }
    }

    /// The link broke, and where the member was nobody takes connections any more.
    public void refused(long place, long now) {
        Neighbour one = neighbours.get(place);
        if (one != null && !one.linked) {
            one.refused = true;
            hurry(now);
        }
    }

    /// It belongs to the network now.
    public void admitted(long place, long now) {
        inbox.admitted(place, now);
        hurry(now);
    }

    /// It belongs to the network no more. This node keeps its own word, which counts again after a renewal.
    public void forget(long place, long now) {
        if (place != self && members.get(place).isPresent()) {
            suspicions.end(place);
            members.remove(place);
            neighbours.chooseAgain();
            output.changed(place);
            hurry(now);
        }
    }

    /// Words that are known to be genuine, from before.
    void know(List<Alive> words, long now) {
        members.putAll(words);
        neighbours.chooseAgain();
        hurry(now);
    }

    /// What a member says with whom there is a link.
    public void receive(long from, Message message, long now) {
        awake(now);
        Neighbour sender = neighbours.get(from);
        if (sender == null || !sender.linked || sender.forged >= UpdateFilter.MAX_FORGED) {
            return;
        }
        sender.hear(timing, now);
        Optional<Case> missed = suspicions.get(from);
        if (missed.isPresent() && missed.get().own) {
            missed.get().own = false;
            sender.doubts.add(from);
        }
        boolean routine = message instanceof Message.Beat beat && !neighbours.paced(sender, beat.pace(), now);
        inbox.receive(sender, message, now);
        if (!routine || alone || missed.isPresent()) {
            hurry(now);
        }
    }

    /// When [#tick] has to be called next. Every other call that changes anything may make it sooner.
    public long due() {
        return due;
    }

    /// Waits half a tick, so that what happens together is told together.
    private void hurry(long now) {
        due = Math.min(due, Math.max(now + timing.tick() / 2, lastTick + timing.tick()));
    }

    /// Lets time pass: to be called at [#due()]. An earlier call does nothing.
    public void tick(long now) {
        if (now < due) {
            return;
        }
        awake(now);
        neighbours.woke(now - due, now);
        lastTick = now;
        if (neighbours.choose(now)) {
            output.changed(self);
        }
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
        news.flush(now);
        tellChanges(now);
        due = Math.max(now + 1, next(now));
    }

    private long next(long now) {
        if (news.isWaiting() || own.isWaiting()) {
            return now + timing.tick();
        }
        long again = now + LOOK;
        return Math.min(
                news.lacksReports() ? again : now + REST, Math.min(suspicions.due(again), neighbours.due(now, again)));
    }

    private void tellChanges(long now) {
        boolean hears = neighbours.hearsAnybody(now);
        if (hears == alone) {
            alone = !hears;
            output.changed(self);
        }
        if (late != neighbours.isAnyLate(now)) {
            // So that those who count the silence of a member can see when it began.
            late = !late;
            output.changed(self);
        }
        for (Case one : suspicions.all()) {
            Liveness state = state(one.place, now);
            if (state != one.believed) {
                one.believed = state;
                output.changed(one.place);
            }
        }
    }

    /// After a pause, this node does not count the silence against other members.
    private void awake(long now) {
        long overdue = now - due;
        if (overdue >= Math.min(LATE, timing.silence() / 3)) {
            due = now;
            // One long pause, such as a suspended laptop, says little about the next.
            neighbours.woke(Math.min(overdue, timing.silence()), now);
            neighbours.distrust(now);
            neighbours.excuse(overdue);
            suspicions.excuse(overdue);
        }
    }

    /// With whom this node should have a link now: to be kept, and dialled where there is none.
    public Set<Long> wanted() {
        return neighbours.wanted();
    }

    /// The number of open links on which eco is in effect, or on which it is not.
    public long links(boolean eco) {
        return neighbours.all().stream()
                .filter(one -> one.linked && one.isEco() == eco)
                .count();
    }

    /// How long ago a member was heard, if this node watches it; 0 else.
    public long silence(long place, long now) {
        Neighbour one = neighbours.get(place);
        return one == null || !one.linked ? 0 : Math.max(0, now - one.heard);
    }

    /// By how much a member's heartbeats or this node's timers were late at worst in the last minutes. It is 0 for a
    /// member whose host refuses connections, because that member is not slow.
    public long delay(long place) {
        return neighbours.delay(place);
    }

    /// A member that this node receives messages from is alive. If it receives none at all, it can judge no member.
    public Liveness state(long place, long now) {
        if (members.get(place).isEmpty()) {
            return Liveness.DEAD;
        }
        if (place == self || neighbours.hears(place, now)) {
            return Liveness.ALIVE;
        }
        Liveness state = suspicions.state(place);
        return alone && state == Liveness.ALIVE ? Liveness.SUSPECTED : state;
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
