package network.mycelium.capsules.core.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.format.TestCapsules;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.simulation.Simulation;

/// The members and the market around one [Scheduler], in simulated time. It fails on any misuse of the ports.
final class SimulatedRunners implements SchedulerPorts {
    static final SlotShape SHAPE = new SlotShape(1000, 256 << 20, Duration.ofMinutes(10));
    static final Outcome TRUE = outcome("true");

    enum Behaviour {
        HONEST,
        /// Signs a false outcome of its own.
        FORGES,
        /// Signs the same false outcome as all others that collude.
        COLLUDES,
        /// Sends an honest runner's commitment, and later that runner's outcome and salt.
        COPIES,
        NEVER_REVEALS,
        HANGS,
        /// Reaches the time limit, as on a slow host.
        TIMES_OUT,
        FULL_DISK,
        DECLINES,
        REFUSES,
        /// Signs the true outcome, and does not send its content.
        WITHHOLDS
    }

    static final class Node {
        final String name;
        final PeerId id;
        Behaviour behaviour = Behaviour.HONEST;
        int cpus = 1;
        long runMillis = 100;
        boolean reachable = true;
        boolean guest;
        /// For a reason that the scheduler does not see, such as the hours of its offer.
        boolean neverGrants;
        int runs;

        Node(String name) {
            this.name = name;
            id = PeerId.ofPublicKey(name.getBytes(UTF_8));
        }
    }

    private record Request(JobSpec job, Placement placement) {}

    private record Lease(Node node, long cpus) {}

    final Simulation time;
    final Node self = new Node("self");
    final Scheduler scheduler;
    final Map<Cid, Map<String, TaskStatus>> ended = new LinkedHashMap<>();
    final List<String> reports = new ArrayList<>();
    final List<Cid> startOrder = new ArrayList<>();
    int grants;
    boolean runsLocally = true;

    private final Map<String, Node> members = new LinkedHashMap<>();
    private final Map<Long, Request> requests = new LinkedHashMap<>();
    private final Map<Long, Lease> leases = new LinkedHashMap<>();
    private final Map<Long, Assignment> open = new LinkedHashMap<>();
    private final Set<Long> committed = new HashSet<>();
    private final Map<Cid, Integer> sizes = new HashMap<>();
    private int jobs;

    SimulatedRunners(long seed, String... names) {
        time = new Simulation(seed);
        scheduler = new Scheduler(self.id, () -> Instant.ofEpochMilli(time.nowMillis()), this);
        Stream.of(names).forEach(name -> members.put(name, new Node(name)));
        time.every(Scheduler.TICK, () -> {
            scheduler.runners(runners());
            scheduler.tick();
            match();
        });
    }

    static Outcome outcome(String stdout) {
        return new Outcome(0, "", Optional.empty(), Optional.of(TestCapsules.content(stdout)), Optional.empty(), 1);
    }

    Node member(String name) {
        return members.get(name);
    }

    private Node node(PeerId id) {
        return members.values().stream()
                .filter(node -> node.id.equals(id))
                .findFirst()
                .orElse(self);
    }

    private Runners runners() {
        return new Runners(
                members.values().stream()
                        .filter(node -> node.reachable)
                        .collect(Collectors.toMap(node -> node.id, SimulatedRunners::capacity)),
                runsLocally ? capacity(self) : Capacity.NONE,
                members.values().stream()
                        .filter(node -> node.guest)
                        .map(node -> node.id)
                        .collect(Collectors.toSet()));
    }

    private static Capacity capacity(Node node) {
        return new Capacity(node.cpus * 1000L, 1L << 40);
    }

    Cid submit(int tasks, int verify) {
        return submit(tasks, id -> new JobSpec(id, SHAPE, verify, 0, true));
    }

    Cid submit(int tasks, Function<Cid, JobSpec> spec) {
        Cid id = TestCapsules.content("job " + jobs++);
        ended.put(id, new TreeMap<>());
        sizes.put(id, tasks);
        scheduler.runners(runners());
        scheduler.add(
                spec.apply(id),
                IntStream.range(0, tasks)
                        .mapToObj(i -> new TaskSpec("t" + i, TestCapsules.ACTION, TestCapsules.content("action " + i)))
                        .toList());
        return id;
    }

    /// Lets time pass until a job has ended, and returns its first task.
    TaskStatus finish(Cid job) {
        for (int i = 0; i < 100_000 && !hasEnded(job); i++) {
            time.run(Duration.ofMillis(100));
        }
        assertThat(ended.get(job)).hasSize(sizes.get(job));
        return ended.get(job).get("t0");
    }

    boolean hasEnded(Cid job) {
        return ended.get(job).size() == sizes.get(job);
    }

    void assertNothingStays() {
        time.run(Duration.ofMillis(2 * SlotPool.LINGER_MILLIS).plus(Scheduler.TICK));
        assertThat(open).isEmpty();
        assertThat(requests).isEmpty();
        assertThat(leases).isEmpty();
        assertThat(scheduler.isIdle()).isTrue();
    }

    List<String> names(List<PeerId> peers) {
        return peers.stream().map(this::name).sorted().toList();
    }

    /// Breaks a member's streams at once, as the end of its process does.
    void kill(String name) {
        Node node = member(name);
        node.reachable = false;
        open.values().stream()
                .filter(one -> one.runner().equals(node.id))
                .forEach(one -> later(() -> scheduler.failed(one.attempt(), FailureKind.TRANSIENT, "Reset.")));
        endGrants(node, 0);
    }

    /// Fails all attempts of a member that stays reachable.
    void failAll(String name, FailureKind kind) {
        open.values().stream()
                .filter(one -> one.runner().equals(member(name).id))
                .forEach(one -> later(() -> scheduler.failed(one.attempt(), kind, "Stopped.")));
    }

    /// Cuts a member off silently. Only the end of its grants shows it.
    void partition(String name) {
        member(name).reachable = false;
        endGrants(member(name), 10_000);
    }

    void endGrants(Node node, long afterMillis) {
        leases.forEach((slot, lease) -> {
            if (lease.node().equals(node)) {
                time.after(afterMillis * 1000 + 3000, () -> scheduler.revoked(slot));
            }
        });
    }

    private void later(Runnable event) {
        time.after(100 + time.random().nextInt(2000), event);
    }

    private void match() {
        for (var request : List.copyOf(requests.entrySet())) {
            long cpus = request.getValue().job().shape().amounts().milliCpus() / 1000;
            List<Node> able = request.getValue().placement() instanceof Placement.Shared(Set<PeerId> peers)
                    ? peers.stream().map(this::node).toList()
                    : List.of(self);
            long slot = request.getKey();
            if (able.stream().allMatch(node -> node.cpus < cpus || node.neverGrants)) {
                scheduler.runners(runners());
                scheduler.denied(slot, "No member could ever serve it.");
                return;
            }
            Optional<Node> provider = able.stream()
                    .filter(node -> node.reachable && used(node) + cpus <= node.cpus)
                    .findFirst();
            if (provider.isEmpty() && cpus > 1) {
                // As the market does, it lets no later request overtake a large one.
                return;
            }
            provider.ifPresent(node -> {
                requests.remove(slot);
                leases.put(slot, new Lease(node, cpus));
                grants++;
                later(() -> scheduler.granted(
                        slot, node.id, node.equals(self) ? Optional.empty() : Optional.of("r-" + slot)));
            });
        }
    }

    private long used(Node node) {
        return leases.values().stream()
                .filter(lease -> lease.node().equals(node))
                .mapToLong(Lease::cpus)
                .sum();
    }

    @Override
    public void request(long slot, JobSpec job, Placement placement) {
        assertThat(requests.put(slot, new Request(job, placement))).isNull();
        later(this::match);
    }

    @Override
    public void release(long slot) {
        assertThat(requests.remove(slot) != null || leases.remove(slot) != null).isTrue();
        later(this::match);
    }

    private Stream<Assignment> siblings(Assignment assignment) {
        return open.values().stream()
                .filter(other ->
                        other.job().equals(assignment.job()) && other.task().equals(assignment.task()));
    }

    @Override
    public void start(Assignment assignment) {
        Node node = node(assignment.runner());
        assertThat(siblings(assignment).map(Assignment::runner)).doesNotContain(node.id);
        open.put(assignment.attempt(), assignment);
        assertThat(open.values().stream()
                        .filter(one -> one.runner().equals(node.id) && !committed.contains(one.attempt()))
                        .count())
                .isLessThanOrEqualTo(used(node));
        startOrder.add(assignment.job());
        time.record(assignment.attempt() * 31 + node.name.hashCode());
        node.runs++;
        long id = assignment.attempt();
        time.after(node.runMillis * 1000 + time.random().nextInt(1000), () -> {
            switch (node.reachable ? node.behaviour : Behaviour.HANGS) {
                case HANGS -> {}
                case FULL_DISK -> scheduler.failed(id, FailureKind.TRANSIENT, "No space left.");
                case DECLINES -> scheduler.failed(id, FailureKind.DECLINED, "Not allowed.");
                case REFUSES -> scheduler.failed(id, FailureKind.REFUSED, "Not a module.");
                default -> {
                    committed.add(id);
                    PeerId author = node.behaviour == Behaviour.COPIES ? member("oak").id : node.id;
                    scheduler.committed(
                            id,
                            Commitment.of(
                                    salt(),
                                    author,
                                    assignment.job(),
                                    assignment.task().actionId(),
                                    outcomeOf(node)));
                }
            }
        });
    }

    private static byte[] salt() {
        return new byte[Commitment.SALT_BYTES];
    }

    private static Outcome outcomeOf(Node node) {
        return switch (node.behaviour) {
            case FORGES -> outcome(node.name);
            case COLLUDES -> outcome("false");
            case TIMES_OUT -> new Outcome(137, "Too slow.", Optional.empty(), Optional.empty(), Optional.empty(), 0);
            default -> TRUE;
        };
    }

    @Override
    public void reveal(long attempt) {
        Assignment assignment = open.get(attempt);
        assertThat(committed).contains(attempt);
        Node node = node(assignment.runner());
        later(() -> {
            if (assignment.sealed() && open.containsKey(attempt)) {
                assertThat(siblings(assignment).filter(Assignment::sealed))
                        .as("all have committed before one publishes")
                        .allMatch(one -> committed.contains(one.attempt()));
            }
            if (node.reachable && node.behaviour != Behaviour.NEVER_REVEALS) {
                var vote = new Vote(
                        node.id,
                        TestCapsules.content("result " + attempt),
                        outcomeOf(node),
                        node.behaviour == Behaviour.TIMES_OUT);
                scheduler.revealed(attempt, vote, salt());
            }
        });
    }

    @Override
    public void collect(long attempt, Outcome outcome) {
        boolean available = siblings(open.get(attempt))
                .map(one -> node(one.runner()))
                .anyMatch(node -> node.reachable
                        && node.behaviour != Behaviour.WITHHOLDS
                        && outcomeOf(node).equals(outcome));
        later(() -> {
            if (available) {
                scheduler.collected(attempt);
            } else {
                scheduler.failed(attempt, FailureKind.TRANSIENT, "Nobody has the output.");
            }
        });
    }

    @Override
    public void close(long attempt) {
        assertThat(open.remove(attempt)).isNotNull();
    }

    @Override
    public void ended(Cid job, TaskSpec task, TaskStatus status) {
        assertThat(ended.get(job).put(task.name(), status)).isNull();
        if (hasEnded(job)) {
            later(() -> scheduler.remove(job));
        }
    }

    @Override
    public void report(PeerId runner, Conduct conduct, String evidence) {
        if (conduct != Conduct.AGREED) {
            reports.add(name(runner) + " " + conduct);
        }
    }

    @Override
    public void note(Cid job, String text) {
        assertThat(text).endsWith(".");
    }

    @Override
    public String name(PeerId member) {
        return node(member).name;
    }
}
