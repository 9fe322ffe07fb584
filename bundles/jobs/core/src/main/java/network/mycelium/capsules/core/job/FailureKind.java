package network.mycelium.capsules.core.job;

/// What the failure of an attempt says about further attempts.
public enum FailureKind {
    /// The runner, its worker or the connection failed. The same runner may succeed later.
    TRANSIENT,
    /// The runner's owner took the capacity back. That says nothing about the runner's next attempt.
    PREEMPTED,
    /// The runner does not run this job.
    DECLINED,
    /// The runner states that no member can run this task.
    REFUSED
}
