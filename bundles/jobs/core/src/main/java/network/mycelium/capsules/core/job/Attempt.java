package network.mycelium.capsules.core.job;

import network.mycelium.libp2p.PeerId;

/// One run of a task on one member. It occupies its slot until it has committed.
final class Attempt {
    final long id;
    final TaskRun task;
    final PeerId runner;
    final long startedAt;
    long dueAt;

    /// Null after the commitment.
    Slot slot;

    /// Null until the runner has committed.
    Commitment commitment;

    boolean asked;

    /// Null until the runner has revealed.
    Vote vote;

    Attempt(long id, TaskRun task, Slot slot, long now) {
        this.id = id;
        this.task = task;
        this.slot = slot;
        runner = slot.provider;
        startedAt = now;
    }
}
