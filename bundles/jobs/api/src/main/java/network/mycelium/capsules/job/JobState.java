package network.mycelium.capsules.job;

import java.util.Locale;

/// The state of a job or a task.
public enum JobState {
    /// It waits for another job, for members or for capacity.
    WAITING,
    /// A runner works on it.
    RUNNING,
    /// Each program exited with code 0.
    SUCCEEDED,
    /// A program failed, or could not run.
    FAILED,
    /// Its submitter cancelled it.
    CANCELLED;

    /// Whether it is waiting or running. All other states are final.
    public boolean isOpen() {
        return this == WAITING || this == RUNNING;
    }

    /// The name in commands and metrics.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
