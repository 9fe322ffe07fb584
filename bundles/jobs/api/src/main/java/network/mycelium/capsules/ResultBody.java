package network.mycelium.capsules;

import network.mycelium.libp2p.multiformats.Cid;

/// What came out of one task, signed by its runner. The parents of its capsule are the job, and the results whose
/// outputs the task read.
///
/// @param task the name of the task's entry in [JobBody#each]; empty in a job with one task
/// @param action what ran, with all inputs. The job [permits][JobBody#permits] it
public record ResultBody(Cid job, String task, Action action, Outcome outcome, Usage usage) implements CapsuleBody {
    public ResultBody {
        Checks.length("task name", task, 0, 1024);
    }

    /// What the run used, as the runner measured it. Zero means not measured.
    ///
    /// @param memoryBytes the peak
    public record Usage(long cpuMillis, long memoryBytes, long millijoules) {
        public static final Usage NONE = new Usage(0, 0, 0);

        public Usage {
            Checks.range("CPU time", cpuMillis, 0, Long.MAX_VALUE);
            Checks.range("memory", memoryBytes, 0, Long.MAX_VALUE);
            Checks.range("energy", millijoules, 0, Long.MAX_VALUE);
        }
    }

    @Override
    public String kind() {
        return "result";
    }
}
