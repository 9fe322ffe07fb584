package network.mycelium.backups;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.Director;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SealedStatements;
import network.mycelium.libp2p.Host;
import network.mycelium.node.backup.BackupPart;
import network.mycelium.node.backup.BackupPart.Item;
import network.mycelium.node.backup.HomeBackup;
import network.mycelium.node.command.Access;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.rate.Backoff;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Runs this node's backups when they are due, applies the retention, and continues a restore. Thread-safe.
@Component(
        service = {NodeBackups.class, HealthCheck.class, MetricSource.class},
        immediate = true,
        property = "mycelium.network=optional")
public final class NodeBackups implements HealthCheck, MetricSource {
    private static final Logger LOG = System.getLogger(NodeBackups.class.getName());
    private static final Backoff RETRY = new Backoff(Duration.ofSeconds(10), Duration.ofHours(1));
    private static final Duration SOON = Duration.ofSeconds(2);

    /// The wall clock may be set meanwhile.
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

    /// For the other components after a boot. A backup names those that are still missing then.
    private static final Duration BOOT = Duration.ofMinutes(2);

    private final Path home;
    private final Path statusFile;
    private final Nodes nodes;
    private final Schedules schedules;
    private final NodeItems items;
    private final DataRestore restore;
    private final ComponentManager manager;
    private final List<BackupPart> parts = new CopyOnWriteArrayList<>();
    private final Metrics metrics = new Metrics();
    private final ControlLoop loop = ControlLoop.adaptive("backups", ControlLoop.RESTING, this::pass)
            .on(Thread.ofPlatform().daemon());
    private final long startedNanos = System.nanoTime();
    private final AutoCloseable listening;

    /// Held for a backup, a restore or the retention.
    private final ReentrantLock working = new ReentrantLock();

    private volatile LastRun last;
    private volatile List<Problem> restoreProblems = List.of();
    private volatile List<Problem> networkProblems = List.of();
    private volatile Instant retryAt = Instant.EPOCH;
    private Instant restoreAt = Instant.EPOCH;
    private Instant superviseAt = Instant.MAX;
    private int failures;
    private int restoreFailures;

    @Activate
    public NodeBackups(
            BundleContext context,
            @Reference Host host,
            @Reference NetworkIdentity identity,
            @Reference Director director,
            @Reference SealedStatements sealed,
            @Reference InstanceStates states,
            @Reference ComponentManager manager,
            @Reference HomeBackup homeBackup)
            throws IOException {
        this.home = Path.of(context.getProperty("mycelium.home"));
        this.statusFile = home.resolve("state/backup/last");
        this.nodes = new Nodes(identity, director, host.id());
        this.schedules = new Schedules(sealed);
        this.items = new NodeItems(homeBackup, schedules, states);
        this.restore = new DataRestore(home, nodes, schedules, () -> List.copyOf(parts));
        this.manager = manager;
        this.last = LastRun.read(statusFile);
        metrics.gauge(
                "mycelium_backup_last_success_timestamp_seconds",
                "When this node's last complete backup began.",
                () -> last.complete().getEpochSecond());
        this.listening = sealed.listen((_, key) -> {
            if (key.equals(Schedules.KEY) || key.equals(Schedules.PASSPHRASE)) {
                retryAt = Instant.EPOCH;
                loop.wake();
            }
        });
    }

    @Activate
    void activate() {
        loop.start();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addPart(BackupPart part) {
        parts.add(part);
    }

    void removePart(BackupPart part) {
        parts.remove(part);
    }

    Nodes nodes() {
        return nodes;
    }

    Schedules schedules() {
        return schedules;
    }

    DataRestore restore() {
        return restore;
    }

    Optional<BackupPart> part(String component) {
        return parts.stream().filter(part -> part.component().equals(component)).findFirst();
    }

    private boolean isBooting() {
        return nodes.director().stage() != Director.Stage.SETTLED
                || (System.nanoTime() - startedNanos < BOOT.toNanos()
                        && manager.components().stream().anyMatch(one -> one.state() != ComponentStatus.State.ACTIVE));
    }

    private Duration pass() throws IOException, InterruptedException {
        if (isBooting()) {
            return SOON;
        }
        working.lockInterruptibly();
        try {
            if (restore.isPending() && !Instant.now().isBefore(restoreAt)) {
                continueRestore();
            }
            Instant next = restore.isPending() ? restoreAt : Instant.MAX;
            Optional<Schedule> schedule = schedules.find().filter(Schedule::isOn);
            if (schedule.isPresent() && !restore.isHolding()) {
                next = Collections.min(List.of(next, follow(schedule.get())));
            }
            Instant now = Instant.now();
            return next.isAfter(now.plus(LONGEST_WAIT)) ? LONGEST_WAIT : Duration.between(now, next);
        } finally {
            working.unlock();
        }
    }

    /// @return when there is more to do
    private Instant follow(Schedule schedule) throws IOException, InterruptedException {
        if (!Instant.now().isBefore(superviseAt)) {
            supervise(schedule);
        }
        if (!Instant.now().isBefore(due(schedule))) {
            try {
                backUp();
            } catch (IOException e) {
                LOG.log(Level.WARNING, "The backup failed, and is retried: {0}", e.getMessage());
            }
        }
        return Collections.min(List.of(superviseAt, due(schedule)));
    }

    private Instant due(Schedule schedule) {
        return last.problem().isEmpty() ? schedule.due(completeBy(Instant.now())) : retryAt;
    }

    /// A backup that a wrong clock dated in the future must not suspend the schedule.
    private Instant completeBy(Instant now) {
        return last.complete().isAfter(now) ? Instant.EPOCH : last.complete();
    }

    /// Backs up this node now.
    ///
    /// @return the bytes of each item
    /// @throws IOException unless all are stored
    Map<String, Long> backUp() throws IOException, InterruptedException {
        working.lockInterruptibly();
        try {
            if (restore.isHolding()) {
                throw new IOException("The network is being restored. See `node health`.");
            }
            Schedule schedule = schedules.get();
            Instant time = Instant.now().truncatedTo(ChronoUnit.MILLIS);
            String problem;
            BackupRun.Outcome outcome = new BackupRun.Outcome(Map.of(), Map.of());
            try {
                outcome = store(schedule, time);
                problem = outcome.failures().entrySet().stream()
                        .map(one -> "%s: %s".formatted(one.getKey(), one.getValue()))
                        .collect(Collectors.joining("; "));
            } catch (IOException | RuntimeException e) {
                problem = BackupRun.reason(e);
            }
            boolean written = last.written() || !outcome.bytes().isEmpty();
            last = new LastRun(problem.isEmpty() ? time : last.complete(), time, problem, written);
            failures = problem.isEmpty() ? 0 : failures + 1;
            retryAt = Instant.now().plus(Collections.min(List.of(RETRY.delay(failures), schedule.every())));
            superviseAt = Collections.min(List.of(superviseAt, afterTheOthers(schedule)));
            last.write(statusFile);
            if (!problem.isEmpty()) {
                throw new IOException(problem);
            }
            return outcome.bytes();
        } finally {
            working.unlock();
            loop.wake();
        }
    }

    private BackupRun.Outcome store(Schedule schedule, Instant time) throws IOException, InterruptedException {
        Member self = nodes.author();
        List<Item> all = items.of(self, List.copyOf(parts));
        if (all.isEmpty() && !last.written()) {
            // A node without data needs no restic.
            return new BackupRun.Outcome(Map.of(), Map.of());
        }
        Restic restic = Restic.of(schedule.target(), home);
        // Before any volume is copied for it.
        restic.checkWritable();
        List<String> members = self.access() == Access.FULL
                ? nodes.members().stream().map(Nodes::id).toList()
                : List.of();
        return new BackupRun(restic, schedule.series(), Nodes.id(self), self.name(), time).store(all, members);
    }

    /// All nodes begin at the same time, and pruning needs the repository for itself.
    private static Instant afterTheOthers(Schedule schedule) {
        return Instant.now().plus(Collections.min(List.of(schedule.every().dividedBy(4), Duration.ofHours(1))));
    }

    /// Applies the retention, and finds the members that cannot report their own failure.
    private void supervise(Schedule schedule) {
        List<Problem> found = new ArrayList<>();
        superviseAt = Instant.MAX;
        try {
            if (nodes.isSupervisor()) {
                Restic restic = Restic.of(schedule.target(), home);
                Catalog catalog = restic.catalog();
                Set<String> holders =
                        items.stored().map(InstanceStates.Located::peer).collect(Collectors.toSet());
                found.addAll(nodes.overdue(schedule, catalog.history(schedule.series()), holders));
                List<Snapshot> expired = catalog.expired(schedule.series(), schedule.retention());
                if ((!expired.isEmpty() && !restic.remove(expired)) || !found.isEmpty()) {
                    superviseAt = afterTheOthers(schedule);
                }
            }
        } catch (IOException e) {
            found.add(new Problem("old backups cannot be removed: " + e.getMessage(), "check the target"));
            superviseAt = afterTheOthers(schedule);
        }
        networkProblems = found;
    }

    /// One attempt to restore the missing data.
    ///
    /// @return what is still wrong
    List<Problem> continueRestore() throws InterruptedException {
        if (!restore.lockIfPending(working)) {
            return List.of();
        }
        try {
            Map<String, String> reasons = new TreeMap<>();
            try {
                loadComponents();
                restore.proceed().forEach((item, why) -> reasons.put(item + " is not restored", why));
            } catch (IOException | ComponentException | RuntimeException e) {
                reasons.put("the network is not restored yet", BackupRun.reason(e));
            }
            restoreProblems = reasons.entrySet().stream()
                    .map(one -> new Problem(
                            one.getKey() + ": " + one.getValue(),
                            restore.sources().isDamage(one.getValue())
                                    ? "take an earlier backup, or repair the repository and run `backup restore --all`"
                                    : "fix the cause; the node retries"))
                    .toList();
            restoreAt = restore.isStuck(restoreProblems)
                    ? Instant.MAX
                    : Instant.now().plus(RETRY.delay(restoreFailures++ / 4));
            return restoreProblems;
        } finally {
            working.unlock();
            loop.wake();
        }
    }

    /// Lets the next attempt read damaged items again, from their last backups that began by then.
    void retryRestore(Instant until) throws IOException, InterruptedException {
        if (!restore.lockIfPending(working)) {
            return;
        }
        try {
            if (until.isBefore(Instant.MAX)) {
                restore.useEarlier(until);
            }
            restore.sources().forgetDamage();
        } finally {
            working.unlock();
        }
    }

    /// The lost nodes may have run components that this one did not. They stay loaded, because they have the data.
    private void loadComponents() throws IOException, ComponentException {
        for (String component : restore.components()) {
            if (part(component).isEmpty()) {
                var load = new Change(Change.Kind.LOAD, component, "operator", false);
                manager.run(manager.plan(load), ComponentManager.Progress.NONE);
            }
        }
    }

    @Override
    public String name() {
        return "backup";
    }

    @Override
    public Finding look() throws IOException {
        List<Problem> problems = new ArrayList<>(restoreProblems);
        if (restore.isHolding()) {
            return new Finding(
                    "restoring the network",
                    problems.isEmpty()
                            ? List.of(new Problem("workloads wait for their data", "wait for `backup restore --all`"))
                            : problems);
        }
        Optional<Schedule> schedule = schedules.find().filter(Schedule::isOn);
        if (schedule.isEmpty()) {
            return new Finding("not scheduled", problems);
        }
        LastRun run = last;
        if (!run.problem().isEmpty()) {
            problems.add(new Problem(
                    "the backup of %s failed: %s".formatted(HomeRestore.seconds(run.attempt()), run.problem()),
                    "fix the cause; the node retries, and `backup run` does so at once"));
        } else if (schedule.get().isOverdue(completeBy(Instant.now()), Instant.now())) {
            problems.add(new Problem(
                    "the backup is overdue", "wait for the one in progress, or schedule backups less often"));
        }
        problems.addAll(networkProblems);
        String state = run.complete().equals(Instant.EPOCH)
                ? "none is complete yet"
                : "complete as of " + HomeRestore.seconds(run.complete());
        return new Finding(state + "; " + schedule.get().options(), problems);
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }

    @Deactivate
    void deactivate() throws Exception {
        listening.close();
        loop.cancel();
        loop.join();
    }
}
