package network.mycelium.containers.provider.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import network.mycelium.containers.core.Job;

/// Nodes that run one job against a simulated compare-and-set store, in steps of one second.
final class JobCluster {
    final List<Node> nodes = new ArrayList<>();
    /// Every run that the store ever had, by number.
    final Map<Long, JobRun> runs = new TreeMap<>();
    /// The index of each container that was started, after its run's number.
    final List<String> started = new ArrayList<>();

    Instant time;
    int containerSeconds = 3;
    Function<Attempt, Integer> exitCode = _ -> 0;
    /// The probability that a write succeeds without its node learning so.
    double lostReplies;

    private final Random random;
    private Job job;
    private long revision = 1;
    private long seconds;
    private JobRecord value = JobRecord.EMPTY;

    record Program(long endsAt, int code) {}

    final class Node {
        final String name = "node" + nodes.size();
        final Map<Long, Program> programs = new HashMap<>();
        JobPlanner planner = new JobPlanner(name, revision, job);
        Duration skew = Duration.ZERO;
        boolean connected = true;

        /// Loses its containers and its memory.
        void reboot() {
            programs.clear();
            planner = new JobPlanner(name, revision, job);
        }

        private void step(JobRecord before) {
            Map<Long, Outcome> local = new HashMap<>();
            programs.forEach((id, program) -> local.put(
                    id,
                    seconds < program.endsAt ? new Outcome.Pending() : new Outcome.Exited(program.code, "it exited")));
            JobRecord next = planner.step(
                    before,
                    new JobPlanner.Situation(
                            time.plus(skew), TimeUnit.SECONDS.toNanos(seconds), local, job.width(), job.width()));
            if (!next.equals(before)) {
                if (!before.equals(value)) {
                    return;
                }
                write(next);
                if (random.nextDouble() < lostReplies) {
                    return;
                }
            }
            List<Attempt> running = next.active().map(JobRun::running).orElse(List.of());
            programs.keySet().retainAll(running.stream().map(Attempt::id).toList());
            if (next.attempts() > before.attempts()) {
                Attempt claimed = running.getLast();
                JobRun run = next.active().orElseThrow();
                assertThat(run.done()).doesNotContain(claimed.index());
                started.add(run.number() + "/" + claimed.index());
                programs.put(claimed.id(), new Program(seconds + containerSeconds, exitCode.apply(claimed)));
            }
        }
    }

    JobCluster(long seed, int size, Job job, String start) {
        this.random = new Random(seed);
        this.job = job;
        this.time = Instant.parse(start);
        while (nodes.size() < size) {
            nodes.add(new Node());
        }
    }

    JobRecord stored() {
        return value;
    }

    void write(JobRecord next) {
        value = JobCodec.read(JobCodec.write(next));
        assertThat(value).isEqualTo(next);
        next.runs().forEach(run -> runs.put(run.number(), run));
        List<Attempt> running = next.active().map(JobRun::running).orElse(List.of());
        assertThat(running).hasSizeLessThanOrEqualTo(job.parallelism());
        assertThat(running).extracting(Attempt::index).doesNotHaveDuplicates();
        assertThat(running).extracting(Attempt::slot).doesNotHaveDuplicates();
        assertThat(next.runs().stream().filter(JobRun::isRunning)).hasSizeLessThanOrEqualTo(1);
    }

    /// Only nodes that reboot learn of it.
    void revise(Job changed) {
        job = changed;
        revision++;
    }

    void pass(long count) {
        for (long i = 0; i < count; i++) {
            seconds++;
            time = time.plusSeconds(1);
            JobRecord early = value;
            List<Node> order = new ArrayList<>(nodes);
            Collections.shuffle(order, random);
            // Some have read before another one wrote.
            order.stream()
                    .filter(node -> node.connected)
                    .forEach(node -> node.step(random.nextInt(3) == 0 ? early : value));
        }
    }

    /// Time passes while no node runs.
    void skip(Duration outage) {
        seconds += outage.toSeconds();
        time = time.plus(outage);
    }

    List<String> triggers() {
        return runs.values().stream().map(JobRun::trigger).toList();
    }

    /// The node of the first running attempt.
    Node busy() {
        String name = stored().active().orElseThrow().running().getFirst().node();
        return nodes.stream().filter(node -> node.name.equals(name)).findFirst().orElseThrow();
    }
}
