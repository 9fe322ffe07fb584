package network.mycelium.containers.provider.job;

/// One container of a run.
///
/// @param id unique in the job
/// @param index which of the run's completions it works on, from 0
/// @param slot its replica number, from 1; unique among the running attempts
/// @param node a peer ID
/// @param beat its node raises this while the container runs
/// @param exit the exit code; -1 if there is none
/// @param reason why it did not succeed
record Attempt(long id, int index, int slot, String node, long beat, Status status, int exit, String reason) {
    private static final int LONGEST_REASON = 1000;

    enum Status {
        RUNNING,
        SUCCEEDED,
        FAILED,
        /// Its node failed or stopped it. This does not count as a failure.
        LOST
    }

    boolean isRunning() {
        return status == Status.RUNNING;
    }

    Attempt beaten() {
        return new Attempt(id, index, slot, node, beat + 1, status, exit, reason);
    }

    Attempt ended(Status outcome, int code, String why) {
        // A reason ends with its cause.
        String kept = why.length() > LONGEST_REASON ? "…" + why.substring(why.length() - LONGEST_REASON) : why;
        return new Attempt(id, index, slot, node, beat, outcome, code, kept);
    }

    Attempt lost(String why) {
        return ended(Status.LOST, -1, why);
    }
}
