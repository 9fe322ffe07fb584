package network.mycelium.spores.provider.raft;

import network.mycelium.spores.core.raft.Raft;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.StoreCodec;

/// Advances the time by which sessions end. Only a leader does, and a pause of it counts for at most two steps. For the
/// group's thread.
final class SessionClock {
    private static final long STEP_MILLIS = 1_000;

    private final Raft raft;
    private final StateMachine machine;
    private long counted;

    SessionClock(Raft raft, StateMachine machine, long now) {
        this.raft = raft;
        this.machine = machine;
        this.counted = now;
    }

    void advance(long now) {
        long passed = now - counted;
        if (passed >= STEP_MILLIS) {
            counted = now;
            if (raft.status().leads() && machine.store().hasSessions()) {
                raft.propose(StoreCodec.encode(new Command.Elapsed(Math.min(passed, 2 * STEP_MILLIS))));
            }
        }
    }
}
