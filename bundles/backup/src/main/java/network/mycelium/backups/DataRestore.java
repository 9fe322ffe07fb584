package network.mycelium.backups;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.backups.RestorePlan.Pending;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.Member;
import network.mycelium.node.backup.BackupPart;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.support.deadline.ProgressDeadline;

/// The second step of restoring a network: the first node gives each component its data. It continues after a restart.
/// One thread at a time.
///
/// @param parts gives those that are registered now
record DataRestore(Path home, Nodes nodes, Schedules schedules, Supplier<List<BackupPart>> parts, ItemSources sources) {
    private static final Logger LOG = System.getLogger(DataRestore.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(2);
    /// More reasons than a restore passes through. One with a time in its text is new at each attempt.
    private static final int STAGES = 16;

    DataRestore(Path home, Nodes nodes, Schedules schedules, Supplier<List<BackupPart>> parts) {
        this(
                home,
                nodes,
                schedules,
                parts,
                new ItemSources(earlier -> "backup restore --all --at " + HomeRestore.seconds(earlier.time())));
    }

    boolean isPending() {
        return Files.exists(home.resolve(RestorePlan.FILE));
    }

    /// Takes a lock that backups hold too, but does not wait for the one that follows the restore.
    ///
    /// @return false, without the lock, once nothing is pending
    boolean lockIfPending(Lock lock) throws InterruptedException {
        while (isPending()) {
            if (lock.tryLock(1, TimeUnit.SECONDS)) {
                if (isPending()) {
                    return true;
                }
                lock.unlock();
            }
        }
        return false;
    }

    /// Whether workloads and backups wait.
    boolean isHolding() {
        return Files.exists(home.resolve(BackupPart.RESTORING));
    }

    /// Restores what it can.
    ///
    /// @return why items are still missing, by their names
    /// @throws IOException if workloads still wait
    Map<String, String> proceed() throws IOException, InterruptedException {
        RestorePlan stored = RestorePlan.read(home);
        RestorePlan plan = stored.begun() ? stored : begin(stored);
        plan.write(home);
        Restic restic = Restic.of(plan.target(), home);
        Map<String, List<Pending>> left = plan.items().stream()
                .collect(Collectors.groupingBy(Pending::component, TreeMap::new, Collectors.toList()));
        Map<String, String> failures = new TreeMap<>();
        List<BackupPart> present = parts.get().stream()
                .filter(part -> left.containsKey(part.component()))
                .sorted(Comparator.comparing(part -> !part.restoresFirst()))
                .toList();
        left.keySet().removeIf(component -> dropsAbsent(component, left.get(component), present, failures));
        if (isHolding() && !failures.isEmpty()) {
            throw new IOException(failures.values().iterator().next());
        }
        for (BackupPart part : present) {
            List<Pending> items = left.get(part.component());
            Map<String, String> failed = restore(
                    part,
                    items.stream()
                            .map(one -> sources.stored(one, restic, plan.series()))
                            .toList());
            failed.forEach((name, why) -> failures.put(part.component() + "/" + name, why));
            left.put(
                    part.component(),
                    items.stream()
                            .filter(one -> failures.containsKey(one.item()))
                            .toList());
            plan.begunWith(left.values().stream().flatMap(List::stream).toList())
                    .write(home);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        AtomicFiles.delete(home.resolve(BackupPart.RESTORING));
        if (failures.isEmpty()) {
            AtomicFiles.delete(home.resolve(RestorePlan.FILE));
        }
        return failures;
    }

    /// One call of [#proceed], under the caller's lock.
    interface Attempt {
        /// @return what is still wrong
        List<Problem> run() throws InterruptedException;
    }

    /// Repeats an attempt while workloads wait. One that fetched data, or failed in a new way, renews the deadline.
    ///
    /// @return what is still wrong
    List<Problem> await(Attempt attempt, ProgressDeadline deadline) throws InterruptedException {
        Set<List<Problem>> seen = new HashSet<>();
        long most = 0;
        while (true) {
            long before = sources.bytes();
            List<Problem> problems = attempt.run();
            long fetched = sources.bytes() - before;
            // The same download with the same failure is no progress.
            if ((seen.size() < STAGES && seen.add(problems)) || fetched > most) {
                deadline.progressed();
            }
            most = Math.max(most, fetched);
            if (!isHolding() || isStuck(problems) || !deadline.sleep(PAUSE)) {
                return problems;
            }
        }
    }

    /// Whether only damaged items are left, so that no retry can help.
    boolean isStuck(List<Problem> problems) {
        return !problems.isEmpty() && problems.stream().allMatch(one -> sources.isDamage(one.problem()));
    }

    /// Replaces the damaged items by their last backups that began by then.
    void useEarlier(Instant time) throws IOException {
        RestorePlan plan = RestorePlan.read(home);
        Catalog history = Restic.of(plan.target(), home).catalog().history(plan.series());
        plan.with(history.until(time), sources::isDamaged).write(home);
    }

    /// What workloads wait for, and no backup has.
    List<String> missing() throws IOException {
        Optional<Schedule> schedule = schedules.find();
        if (isHolding() || schedule.isEmpty()) {
            return List.of();
        }
        Catalog history = Restic.of(schedule.get().target(), home)
                .catalog()
                .history(schedule.get().series());
        List<String> missing = new ArrayList<>();
        for (BackupPart part : parts.get()) {
            List<String> stored = history.newest().values().stream()
                    .map(one -> Pending.of(one, true))
                    .filter(one -> one.component().equals(part.component()))
                    .map(Pending::name)
                    .toList();
            missing.addAll(part.missing(stored, nodes.self().name()));
        }
        return missing;
    }

    /// One component's failure does not keep the workloads of the others waiting, unless they depend on it.
    private Map<String, String> restore(BackupPart part, List<BackupPart.Stored> items)
            throws IOException, InterruptedException {
        try {
            return part.restore(items, Nodes.label(nodes.self()));
        } catch (IOException | RuntimeException e) {
            if (part.restoresFirst()) {
                throw e;
            }
            return items.stream().collect(Collectors.toMap(BackupPart.Stored::name, _ -> BackupRun.reason(e)));
        }
    }

    /// A component that is not loaded is awaited, unless no member had its data any more.
    private static boolean dropsAbsent(
            String component, List<Pending> items, List<BackupPart> present, Map<String, String> failures) {
        if (present.stream().anyMatch(part -> part.component().equals(component))) {
            return false;
        }
        items.stream()
                .filter(Pending::current)
                .forEach(one -> failures.put(one.item(), "the component %s is not running".formatted(component)));
        return items.stream().noneMatch(Pending::current);
    }

    /// The components that have data in the backup.
    Set<String> components() throws IOException {
        return RestorePlan.read(home).items().stream()
                .filter(Pending::current)
                .map(Pending::component)
                .collect(Collectors.toSet());
    }

    /// If the network still exists, its data is newer. The node then takes only the items that were its own, such as
    /// its pins, which its next backup would otherwise lack.
    private RestorePlan begin(RestorePlan plan) throws IOException {
        List<Member> others = nodes.others();
        if (others.stream().anyMatch(nodes::isReachable)) {
            LOG.log(Level.WARNING, "Members of the network are reachable, so only this node's own data is restored");
            String own = "/" + Nodes.label(nodes.self());
            return plan.begunWith(plan.items().stream()
                    .filter(one -> one.item().endsWith(own))
                    .toList());
        }
        if (!others.isEmpty()) {
            throw new IOException("the lost nodes are still members; `network rebuild --all` removes them");
        }
        Schedule old = schedules.get();
        if (!old.series().equals(plan.series())) {
            schedules.set(
                    plan.isRehearsal()
                            ? old.off().continued(plan.target(), plan.series(), Instant.now())
                            : old.continued(
                                    Restic.of(plan.target(), home).writableOr(old.target()),
                                    plan.series(),
                                    Instant.now()));
        }
        if (!schedules.get().series().equals(plan.series())) {
            throw new IOException("the new backup series needs more signatures; see `network proposals`");
        }
        return plan.begunWith(plan.items());
    }
}
