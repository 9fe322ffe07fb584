package network.mycelium.containers.core;

import java.time.ZoneId;

/// What makes a deployment run to completion, once or on a schedule.
///
/// @param completions how many containers must exit with 0 for a run to succeed
/// @param parallelism the most containers that run at once
/// @param retries how many containers of a run may fail before the run fails
/// @param deadlineSeconds the longest duration of a run; 0 for no limit
/// @param schedule a cron expression; empty if the job runs once for each revision
public record Job(
        int completions, int parallelism, int retries, long deadlineSeconds, String schedule, ZoneId timeZone) {
    public boolean isScheduled() {
        return !schedule.isEmpty();
    }

    /// The most containers that a run uses at once.
    public int width() {
        return Math.min(completions, parallelism);
    }
}
