package network.mycelium.bft.core.simplex;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import network.mycelium.bft.core.message.Message.Cast;
import network.mycelium.bft.core.message.Message.Certified;
import network.mycelium.bft.core.message.Message.Standing;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.support.deadline.DelayTracker;

/// When a validator gives a view up, and when it says again what may have been lost. Its clock runs only while
/// something is to be decided; else it says where it stands now and then.
///
/// | after | what |
/// |---|---|
/// | 1 Δ | it says where it stands; a leader without requests finishes what was begun |
/// | 2 Δ | without a proposal, it nullifies the view |
/// | 3 Δ | it does so in any case |
/// | later | it repeats its votes, more and more seldom, but each second at least |
///
/// Δ doubles when views fail, and is at least as long as this node's own recent pauses.
final class Pacemaker {
    private static final long QUIET_MILLIS = 5_000;
    private static final long SLOWEST_REPEAT = 1_000;
    private static final int MAX_LEVEL = 5;
    private static final long LONG_AGO = -1;

    private final Replica replica;
    private final Voter voter;
    private final Resolver resolver;
    /// The last view in which each validator was heard, and the last one that it led without a proposal.
    private final long[] heard;

    private final long[] missed;
    private final Set<Integer> failed = new HashSet<>();
    private final DelayTracker pauses = new DelayTracker(Duration.ofSeconds(10));
    /// Whether a pause of this node has extended the present wait already.
    private boolean extended;

    private long view;
    private int beats;
    private boolean busy;
    private int level;
    private int successes;
    private long deadline;

    Pacemaker(Replica replica, Voter voter, Resolver resolver) {
        this.replica = replica;
        this.voter = voter;
        this.resolver = resolver;
        this.heard = new long[replica.validators.size()];
        this.missed = new long[heard.length];
        Arrays.fill(missed, LONG_AGO);
        // Who starts says where it stands at once, and may be far behind.
        this.deadline = replica.now;
        this.view = replica.view;
    }

    long deadline() {
        return deadline;
    }

    long heard(int validator) {
        return heard[validator];
    }

    void heard(int from, long inView) {
        if (from >= 0 && from < heard.length) {
            heard[from] = Math.max(heard[from], Math.min(inView, replica.view));
        }
    }

    private long delta() {
        long configured = replica.config.delta().toMillis();
        return Math.clamp(pauses.bound(replica.now), configured << level, configured << MAX_LEVEL);
    }

    /// Looks at what came of a turn: another view, or something to decide.
    ///
    /// @return whether it gave a view up at once, since its leader is not there
    boolean check() {
        if (replica.view != view) {
            judge(view);
            view = replica.view;
            busy = false;
        }
        boolean wasBusy = busy;
        busy = isBusy();
        if (busy && !wasBusy) {
            beats = 0;
            extended = false;
            deadline = replica.now + delta();
            if (isAbsent(replica.view) || replica.isGivenUp(replica.view)) {
                return voter.nullify(replica.view);
            }
        }
        // Together with the vote for this view, so that the next one costs no time.
        return replica.rounds.of(replica.view).own(Kind.NOTARIZE) != null
                && isAbsent(replica.view + 1)
                && voter.nullify(replica.view + 1);
    }

    /// Whether its leader failed the last time, and was not heard since.
    private boolean isAbsent(long view) {
        int leader = replica.schedule.leader(view);
        return missed[leader] >= heard[leader] && leader != replica.self;
    }

    private boolean isBusy() {
        Round round = replica.rounds.of(replica.view);
        return replica.unsettled()
                || round.proposal() != null
                || replica.isGivenUp(replica.view)
                || !replica.chain.state().ended() && replica.application.waits(replica.chain.state());
    }

    /// The time-out grows where more leaders fail in turn than may be faulty: then it is the network that is
    /// slow.
    private void judge(long past) {
        if (replica.rounds.certificate(past, Kind.NULLIFY) == null) {
            failed.clear();
            if (level > 0 && ++successes > 16 * heard.length) {
                level--;
                successes = 0;
            }
        } else if (beats > 1
                && failed.add(replica.schedule.leader(past))
                && failed.size() > replica.validators.faulty()) {
            level = Math.min(level + 1, MAX_LEVEL);
            failed.clear();
            successes = 0;
        }
    }

    void tick() {
        if (replica.now < deadline) {
            return;
        }
        if (!busy) {
            replica.broadcast(standing());
            deadline = replica.now + QUIET_MILLIS;
            return;
        }
        long pause = replica.now - deadline;
        boolean paused = pause > delta();
        pauses.record(Math.min(pause, replica.config.delta().toMillis() << MAX_LEVEL), replica.now);
        if (paused && !extended) {
            // The leader's messages may be waiting to be read.
            extended = true;
            deadline = replica.now + delta();
            return;
        }
        beats++;
        deadline = replica.now + Math.min(delta() << Math.clamp(beats - 3, 0, 10), Math.max(delta(), SLOWEST_REPEAT));
        resolver.ask();
        Round round = replica.rounds.of(replica.view);
        if (beats == 1) {
            voter.hurry();
        } else if (beats > 2 || round.proposal() == null) {
            if (round.proposal() == null) {
                missed[replica.leader()] = replica.view;
            }
            voter.nullify(replica.view);
        }
        if (beats > 3) {
            repeat(round);
        }
        if (beats != 2) {
            replica.broadcast(standing());
        }
    }

    private Standing standing() {
        return new Standing(replica.view, replica.chain.tip().view(), replica.self >= 0 && !replica.votes);
    }

    private void repeat(Round round) {
        for (Kind kind : Kind.values()) {
            if (kind == Kind.NOTARIZE && replica.leader() == replica.self && round.proposal() != null) {
                replica.broadcast(round.proposal());
            } else if (round.own(kind) != null) {
                replica.broadcast(new Cast(round.own(kind)));
            }
        }
    }

    /// Helps a peer that is behind, or learns from the peer that this node is behind.
    void receive(int from, Standing standing) {
        if (standing.decided() < replica.chain.tip().view()) {
            replica.chain
                    .finalization()
                    .ifPresent(certificate -> replica.send(from, new Certified(certificate, Optional.empty())));
        }
        if (standing.view() < replica.view) {
            replica.entry().forEach(certificate -> replica.send(from, new Certified(certificate, Optional.empty())));
        }
        if (standing.view() > replica.view
                || standing.decided() > replica.chain.tip().view()) {
            replica.send(from, standing());
        }
    }
}
