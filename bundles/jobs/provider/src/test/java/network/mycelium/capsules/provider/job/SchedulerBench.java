package network.mycelium.capsules.provider.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.job.Capacity;
import network.mycelium.capsules.core.job.Commitment;
import network.mycelium.capsules.core.job.Conduct;
import network.mycelium.capsules.core.job.JobSpec;
import network.mycelium.capsules.core.job.Placement;
import network.mycelium.capsules.core.job.Runners;
import network.mycelium.capsules.core.job.Scheduler;
import network.mycelium.capsules.core.job.SchedulerPorts;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.core.job.Vote;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.runner.Program;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.testkit.Metric;

/// Measures the scheduler's CPU time for one job, from its start to its removal, while 10,000 jobs are queued.
///
/// Argument: optionally `--json`.
public final class SchedulerBench implements SchedulerPorts {
    private static final int JOBS = 10_000;
    private static final int WARM_UP_RUNS = 5;
    private static final int RUNS = 5;
    private static final PeerId SELF = PeerId.ofPublicKey(new byte[1]);
    private static final Outcome OUTCOME = new Outcome(0, "", Optional.empty(), Optional.empty(), Optional.empty(), 0);

    private final Scheduler scheduler = new Scheduler(SELF, InstantSource.system(), this);
    private final Deque<Runnable> events = new ArrayDeque<>();
    private final Map<Long, Cid> attempts = new HashMap<>();
    private final Map<Cid, Commitment> commitments = new HashMap<>();
    private final byte[] salt = new byte[Commitment.SALT_BYTES];
    private int ended;

    private SchedulerBench() {}

    public static void main(String[] arguments) {
        var metric = new Metric("scheduling of one job among 10,000", "µs");
        for (int run = 0; run < WARM_UP_RUNS + RUNS; run++) {
            double micros = new SchedulerBench().microsPerJob();
            if (run >= WARM_UP_RUNS) {
                metric.ours(micros);
            }
        }
        Metric.print(List.of(metric), List.of(arguments).contains("--json"));
    }

    private double microsPerJob() {
        scheduler.runners(new Runners(Map.of(), new Capacity(1000, 1L << 30)));
        for (int i = 0; i < JOBS; i++) {
            Cid id = CapsuleCodec.idOf(Integer.toString(i).getBytes(UTF_8));
            var action = new Action(
                    Program.WASM,
                    JobRequest.WASI,
                    new Action.Executable(id),
                    List.of(),
                    Map.of(),
                    Map.of(),
                    Action.Limits.DEFAULT,
                    "");
            commitments.put(id, Commitment.of(salt, SELF, id, id, OUTCOME));
            scheduler.add(
                    new JobSpec(id, Actions.shape(action), 1, i % 7, true), List.of(new TaskSpec("", action, id)));
        }
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        while (ended < JOBS) {
            events.removeFirst().run();
        }
        return (double) (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e3 / JOBS;
    }

    @Override
    public void request(long slot, JobSpec job, Placement placement) {
        if (slot == 0) {
            events.add(() -> scheduler.granted(slot, SELF, Optional.empty()));
        }
    }

    @Override
    public void release(long slot) {}

    @Override
    public void start(Assignment assignment) {
        attempts.put(assignment.attempt(), assignment.job());
        events.add(() -> scheduler.committed(assignment.attempt(), commitments.get(assignment.job())));
    }

    @Override
    public void reveal(long attempt) {
        events.add(() -> scheduler.revealed(attempt, new Vote(SELF, attempts.get(attempt), OUTCOME, false), salt));
    }

    @Override
    public void collect(long attempt, Outcome outcome) {
        events.add(() -> scheduler.collected(attempt));
    }

    @Override
    public void close(long attempt) {
        attempts.remove(attempt);
    }

    @Override
    public void ended(Cid job, TaskSpec task, TaskStatus status) {
        ended++;
        events.add(() -> scheduler.remove(job));
    }

    @Override
    public void report(PeerId runner, Conduct conduct, String evidence) {}

    @Override
    public void note(Cid job, String text) {}

    @Override
    public String name(PeerId member) {
        return member.brief();
    }
}
