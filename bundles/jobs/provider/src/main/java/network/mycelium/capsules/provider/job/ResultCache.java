package network.mycelium.capsules.provider.job;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.job.Agreement;
import network.mycelium.capsules.core.job.TaskEnds;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.core.job.Vote;
import network.mycelium.capsules.core.job.wire.JobMessage;
import network.mycelium.capsules.core.job.wire.JobReply;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.ContentTrees;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.capsules.provider.task.RunnerDirectory;
import network.mycelium.capsules.provider.task.Workers;
import network.mycelium.identity.Rendezvous;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;

/// Finds earlier results of an action: those that this node accepted, and those that several members signed.
/// Thread-safe.
final class ResultCache {
    private static final Logger LOG = System.getLogger(ResultCache.class.getName());
    private static final int KEEPERS = 3;
    private static final int RESULTS_PER_ACTION = 256;
    private static final int ACTIONS_PER_LOOKUP = 128;
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(1);

    private final Host host;
    private final JobMembers members;
    private final Capsules capsules;
    private final Lineage lineage;
    private final ContentStore content;
    private final RunnerDirectory directory;
    private final Workers workers;

    /// One entry for each job with a result of the action, the latest first. The lists never change.
    private final Map<Cid, List<Accepted>> own = new ConcurrentHashMap<>();

    private final Labelled<Counter> lookups;

    /// @param assurance the highest `verify` that the result satisfies
    private record Accepted(QueuedJob job, TaskStatus status, int assurance) {}

    private record Offered(Capsule result, PeerId source) {}

    ResultCache(
            Host host,
            JobMembers members,
            Capsules capsules,
            Lineage lineage,
            ContentStore content,
            RunnerDirectory directory,
            Workers workers,
            Metrics metrics) {
        this.host = host;
        this.members = members;
        this.capsules = capsules;
        this.lineage = lineage;
        this.content = content;
        this.directory = directory;
        this.workers = workers;
        lookups =
                metrics.counter("mycelium_jobs_cache_lookups_total", "Tasks that were sought in the cache.", "result");
    }

    void remember(QueuedJob job, EndedTask task) {
        TaskStatus status = task.status();
        if (status.state() == JobState.SUCCEEDED) {
            var entry = new Accepted(
                    job, status, Math.max(job.body.verify(), status.runners().size()));
            own.merge(task.action(), List.of(entry), (old, _) -> {
                List<Accepted> entries = without(job, old);
                entries.addFirst(entry);
                return entries;
            });
        }
    }

    void forget(QueuedJob job) {
        for (EndedTask task : job.endedTasks()) {
            own.computeIfPresent(task.action(), (_, old) -> {
                List<Accepted> entries = without(job, old);
                return entries.isEmpty() ? null : entries;
            });
        }
    }

    private static List<Accepted> without(QueuedJob job, List<Accepted> entries) {
        List<Accepted> others = new ArrayList<>(entries);
        others.removeIf(entry -> entry.job().equals(job));
        return others;
    }

    /// Ends the tasks that have a usable result, and pins its content for the job.
    ///
    /// @return the other tasks
    List<TaskSpec> resolve(QueuedJob job, List<TaskSpec> tasks, BiConsumer<TaskSpec, TaskStatus> hit)
            throws InterruptedException {
        List<TaskSpec> unknown = new ArrayList<>();
        for (TaskSpec task : tasks) {
            ownHit(job, task).ifPresentOrElse(status -> count("own", hit, task, status), () -> unknown.add(task));
        }
        List<TaskSpec> missed = new ArrayList<>();
        List<PeerId> peers = unknown.isEmpty() ? List.of() : new ArrayList<>(directory.peers());
        boolean downloads = true;
        for (int from = 0; from < unknown.size(); from += ACTIONS_PER_LOOKUP) {
            List<TaskSpec> batch = unknown.subList(from, Math.min(unknown.size(), from + ACTIONS_PER_LOOKUP));
            Map<Cid, List<Offered>> offered = ask(batch, peers);
            for (TaskSpec task : batch) {
                List<Offered> results = offered.getOrDefault(task.actionId(), List.of());
                List<Vote> votes = votes(task.actionId(), results, job.body.verify());
                // After one entry without its content, the others are not worth their timeouts.
                if (!votes.isEmpty() && downloads) {
                    downloads = adopt(job, task, votes, results);
                }
                if (!votes.isEmpty() && downloads) {
                    count("shared", hit, task, TaskEnds.accepted(task.name(), votes, List.of(), true));
                } else {
                    lookups.with("miss").add();
                    missed.add(task);
                }
            }
        }
        return missed;
    }

    private void count(String source, BiConsumer<TaskSpec, TaskStatus> hit, TaskSpec task, TaskStatus status) {
        lookups.with(source).add();
        hit.accept(task, status);
    }

    private Optional<TaskStatus> ownHit(QueuedJob job, TaskSpec task) throws InterruptedException {
        Optional<Accepted> best = own.getOrDefault(task.actionId(), List.of()).stream()
                .filter(entry -> entry.assurance() >= job.body.verify())
                .sorted(Comparator.comparingInt(Accepted::assurance).reversed())
                .filter(entry -> entry.status().runners().stream().allMatch(this::counts))
                .findFirst();
        if (best.isEmpty()) {
            return Optional.empty();
        }
        TaskStatus old = best.get().status();
        try {
            for (Cid cid : Actions.content(old.outcome().orElseThrow())) {
                job.holding.pin(cid);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the content of a cached result is unavailable", e);
            return Optional.empty();
        }
        return Optional.of(new TaskStatus(
                task.name(), old.state(), old.runners(), old.outcome(), old.results(), List.of(), true, ""));
    }

    private boolean counts(PeerId signer) {
        return signer.equals(members.self())
                || (members.hasAccess(signer, Access.STANDARD) && directory.isTrusted(signer));
    }

    private List<Vote> votes(Cid action, List<Offered> offered, int verify) {
        List<Capsule> results = new ArrayList<>(lineage.results(action, RESULTS_PER_ACTION));
        offered.forEach(one -> results.add(one.result()));
        List<Vote> votes = results.stream()
                .filter(result -> counts(result.signer()))
                .map(result -> Vote.of(result, false))
                .toList();
        return Agreement.cacheHit(votes, members.self(), verify);
    }

    /// Stores the results of a hit, and downloads their content.
    private boolean adopt(QueuedJob job, TaskSpec task, List<Vote> votes, List<Offered> offered)
            throws InterruptedException {
        Outcome outcome = votes.getFirst().outcome();
        Callable<Boolean> probe = () -> {
            for (Cid cid : Actions.content(outcome)) {
                content.stat(ContentTrees.path(cid));
            }
            return true;
        };
        Callable<Boolean> download = () -> {
            for (Offered one : offered) {
                if (votes.stream()
                        .anyMatch(vote -> vote.result().equals(one.result().id()))) {
                    capsules.add(one.result().encoded(), List.of(one.source()));
                }
            }
            Outputs.download(content, job, task.action(), outcome);
            return true;
        };
        return !workers.gather("job-cache", List.of(probe), LOOKUP_TIMEOUT).isEmpty()
                && !workers.gather("job-cache", List.of(download), DOWNLOAD_TIMEOUT)
                        .isEmpty();
    }

    /// The other members among the first three in the action's rendezvous order.
    private List<PeerId> keepers(Cid action, Set<PeerId> all) {
        return Rendezvous.order(action.toString(), all, PeerId::toString).stream()
                .limit(KEEPERS)
                .filter(peer -> !peer.equals(members.self()))
                .toList();
    }

    private <T> Map<PeerId, List<T>> byKeeper(List<T> items, Function<T, Cid> action, List<PeerId> peers) {
        Set<PeerId> all = new HashSet<>(peers);
        all.add(members.self());
        Map<PeerId, List<T>> shares = new HashMap<>();
        for (T item : peers.isEmpty() ? List.<T>of() : items) {
            keepers(action.apply(item), all)
                    .forEach(keeper -> shares.computeIfAbsent(keeper, _ -> new ArrayList<>())
                            .add(item));
        }
        return shares;
    }

    /// @param peers loses those that do not respond
    private Map<Cid, List<Offered>> ask(List<TaskSpec> tasks, List<PeerId> peers) throws InterruptedException {
        Map<PeerId, List<Cid>> shares =
                byKeeper(tasks.stream().map(TaskSpec::actionId).distinct().toList(), action -> action, peers);
        List<Callable<Map.Entry<PeerId, List<Capsule>>>> calls = new ArrayList<>();
        shares.forEach((keeper, actions) -> calls.add(() -> {
            var lookup = JobMessage.newBuilder().setType(JobMessage.Type.LOOKUP).addAllIds(JobWire.bytes(actions));
            return Map.entry(keeper, verified(call(keeper, lookup).getResultsList()));
        }));
        Map<Cid, List<Offered>> offered = new HashMap<>();
        for (var answer : workers.gather("job-cache", calls, LOOKUP_TIMEOUT)) {
            shares.remove(answer.getKey());
            answer.getValue()
                    .forEach(result -> offered.computeIfAbsent(actionOf(result), _ -> new ArrayList<>())
                            .add(new Offered(result, answer.getKey())));
        }
        peers.removeAll(shares.keySet());
        return offered;
    }

    private Cid actionOf(Capsule result) {
        return capsules.idOf(result.body(ResultBody.class).orElseThrow().action());
    }

    private JobReply call(PeerId keeper, JobMessage.Builder message) throws IOException {
        try (Stream stream = host.open(keeper, JobWire.PROTOCOL)) {
            stream.timeout(JobWire.TIMEOUT);
            JobWire.write(stream, message);
            return JobWire.readReply(stream);
        }
    }

    /// The valid results among capsules from another member.
    private List<Capsule> verified(List<ByteString> encoded) {
        List<Capsule> results = new ArrayList<>();
        for (ByteString bytes : encoded) {
            try {
                Optional.of(capsules.verify(bytes.toByteArray()))
                        .filter(capsule -> capsule.body() instanceof ResultBody)
                        .ifPresent(results::add);
            } catch (CapsuleException e) {
                LOG.log(Level.DEBUG, "a cache entry was refused", e);
            }
        }
        return results;
    }

    /// Sends a job's new results that several members signed to their keepers. A failure only costs a later run.
    void publish(QueuedJob job) {
        List<EndedTask> verified = job.endedTasks().stream()
                .filter(task -> task.status().state() == JobState.SUCCEEDED
                        && !task.status().cached()
                        && task.status().results().size() > 1)
                .toList();
        if (verified.isEmpty() || (Actions.isImage(job.body.action()) && !job.cache)) {
            return;
        }
        byKeeper(verified, EndedTask::action, directory.peers())
                .forEach((keeper, tasks) -> workers.start("job-cache", () -> {
                    Iterator<Capsule> results = tasks.stream()
                            .flatMap(task -> task.status().results().stream())
                            .flatMap(id -> capsules.find(id).stream())
                            .iterator();
                    try {
                        while (results.hasNext()) {
                            call(
                                    keeper,
                                    JobMessage.newBuilder()
                                            .setType(JobMessage.Type.STORE)
                                            .addAllResults(JobWire.fitting(results)));
                        }
                    } catch (IOException e) {
                        LOG.log(Level.DEBUG, "results were not sent to the cache on " + members.name(keeper), e);
                    }
                }));
    }

    /// The results that would be hits on this node.
    List<ByteString> serve(List<Cid> actions) {
        return JobWire.fitting(actions.stream()
                .flatMap(action -> votes(action, List.of(), 2).stream())
                .flatMap(vote -> capsules.find(vote.result()).stream())
                .iterator());
    }

    void store(PeerId sender, List<ByteString> encoded) throws IOException {
        try {
            for (Capsule result : verified(encoded)) {
                capsules.add(result.encoded(), List.of(sender));
            }
        } catch (CapsuleException e) {
            throw new IOException("A cache entry of %s was refused: %s".formatted(sender, e.getMessage()), e);
        }
    }
}
