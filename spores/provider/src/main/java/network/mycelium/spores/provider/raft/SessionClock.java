package network.mycelium.spores.provider.raft;

import network.mycelium.spores.core.raft.ProposalResponse.Accepted;
import network.mycelium.spores.core.raft.Raft;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.StoreCodec;

/// Advances the time by which sessions end. Only a leader does, and a pause of it counts for at most two steps. For the
/// group's thread.
///
/// The next step waits until the last one is committed. So the time pauses while renewals wait behind large
/// entries in the log.
final class SessionClock {
    private static final long STEP_MILLIS = 1_000;

    private final Raft raft;
    private final StateMachine machine;
    private long counted;
    /// The last step that this node proposed.
    private Accepted step = new Accepted(0, 0);

    private long stepMillis;

    SessionClock(Raft raft, StateMachine machine, long now) {
        this.raft = raft;
        this.machine = machine;
        this.counted = now;
    }

    void advance(long now) {
        long passed = now - counted;
        if (passed < STEP_MILLIS || uncommittedMillis() > 0) {
            return;
        }
        counted = now;
        long millis = Math.min(passed, 2 * STEP_MILLIS);
        if (raft.status().leads()
                && machine.store().hasSessions()
                && raft.propose(StoreCodec.encode(new Command.Elapsed(millis))) instanceof Accepted accepted) {
            step = accepted;
            stepMillis = millis;
        }
    }

    /// Milliseconds of the group's time for which a session lives at least, even if no uncommitted renewal survives.
    /// Valid during a linearizable read, when the steps of earlier terms are applied.
    long left(long session) {
        return Math.max(0, machine.store().sessionMillis(session) - uncommittedMillis());
    }

    private long uncommittedMillis() {
        Raft.Status status = raft.status();
        return status.leads() && status.term() == step.term() && machine.applied() < step.index() ? stepMillis : 0;
    }
}
