package network.mycelium.component.director.report;

import java.time.Duration;

/// The progress of the director's reconcile loop. Thread-safe.
public interface ReconcileProgress {
    /// The time since the loop last completed a pass, or since it started.
    Duration sinceLastPass();
}
