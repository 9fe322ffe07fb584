package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.job.Jobs;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.ContentTrees;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Turns a job into its tasks, and the tasks' outcomes into the job's end. Thread-safe.
final class JobPlanner {
    static final int MAX_TASK_NAME = 1024;

    private static final long MAX_DATA_BYTES = 1L << 40;
    private static final int MAX_HOLDERS = 100;

    private final JobMembers members;
    private final ContentStore content;
    private final InstantSource clock;
    private final Supplier<Optional<ContentCopies>> copies;

    /// @param parents the results whose outputs the tasks read
    record Plan(List<TaskSpec> tasks, List<Cid> parents, SlotBroker.Data data) {}

    JobPlanner(
            JobMembers members, ContentStore content, InstantSource clock, Supplier<Optional<ContentCopies>> copies) {
        this.members = members;
        this.content = content;
        this.clock = clock;
        this.copies = copies;
    }

    /// Pins a job's program and inputs. Content that other members replicate stays there.
    void hold(JobBody job, ContentPins.Holding holding) throws JobException, InterruptedException {
        for (Cid cid : CapsuleLinks.content(job)) {
            try {
                if (content.has(cid) || holders(cid).isEmpty()) {
                    holding.pin(cid);
                }
            } catch (IOException e) {
                throw new JobException("The content %s is unavailable. %s".formatted(cid, Texts.sentence(e)), e);
            }
        }
    }

    private List<PeerId> holders(Cid cid) {
        return copies.get().map(current -> current.find(cid).holders()).orElse(List.of());
    }

    /// The entries of a job's directory of items, in the order of their names.
    List<ContentStore.Entry> items(Cid directory) throws JobException {
        try {
            if (content.stat(ContentTrees.path(directory)).type() != ContentStore.Entry.Type.DIRECTORY) {
                throw new JobException("The items of --each are not a directory.");
            }
            List<ContentStore.Entry> items = content.list(ContentTrees.path(directory));
            if (items.isEmpty() || items.size() > Jobs.MAX_TASKS) {
                throw new JobException("The directory of --each has %d entries: expected 1 to %d."
                        .formatted(items.size(), Jobs.MAX_TASKS));
            }
            Set<String> names = new HashSet<>();
            for (ContentStore.Entry item : items) {
                if (item.name().isEmpty() || item.name().length() > MAX_TASK_NAME || !names.add(item.name())) {
                    throw new JobException("The directory of --each has an invalid or repeated name.");
                }
                if (item.type() == ContentStore.Entry.Type.SYMLINK) {
                    throw new JobException(
                            "The item %s is a symbolic link: expected a file or a directory.".formatted(item.name()));
                }
            }
            return items;
        } catch (IOException e) {
            throw new JobException("The items of --each cannot be read. " + Texts.sentence(e), e);
        }
    }

    /// @param dependencies jobs that have succeeded, by input name
    Plan plan(QueuedJob job, Map<String, QueuedJob> dependencies)
            throws JobException, IOException, InterruptedException {
        hold(job.body, job.holding);
        Action common = job.body.action();
        Set<Cid> parents = new LinkedHashSet<>();
        for (var dependency : dependencies.entrySet()) {
            Optional<Cid> output = dependency.getValue().ending().flatMap(JobEnd::output);
            Cid directory = output.isPresent() ? output.get() : job.holding.addDirectory(Map.of());
            job.holding.pin(directory);
            common = common.withInput(dependency.getKey(), directory);
            dependency
                    .getValue()
                    .endedTasks()
                    .forEach(task -> parents.add(task.status().results().getFirst()));
        }
        List<TaskSpec> tasks = new ArrayList<>();
        List<Cid> inputs = new ArrayList<>(common.inputs().values());
        if (job.body.each().isPresent()) {
            inputs.add(job.body.each().get());
            for (ContentStore.Entry item : items(job.body.each().get())) {
                tasks.add(TaskSpec.of(item.name(), common.withInput(JobBody.ITEM, item.cid())));
            }
        } else {
            tasks.add(TaskSpec.of("", common));
        }
        return new Plan(tasks, parents.stream().limit(JobWire.MAX_LIST).toList(), locate(inputs));
    }

    /// How much of the inputs each member stores.
    private SlotBroker.Data locate(List<Cid> inputs) throws IOException {
        long total = 0;
        Map<PeerId, Long> held = new HashMap<>();
        for (Cid input : inputs) {
            long bytes = Math.clamp(content.stat(ContentTrees.path(input)).bytes(), 0, MAX_DATA_BYTES - total);
            total += bytes;
            List<PeerId> holders = holders(input);
            for (PeerId holder : holders.isEmpty() ? List.of(members.self()) : holders) {
                if (held.size() < MAX_HOLDERS || held.containsKey(holder)) {
                    held.merge(holder, bytes, Long::sum);
                }
            }
        }
        return new SlotBroker.Data(total, held);
    }

    /// The end of a job whose tasks have all ended.
    JobEnd conclude(QueuedJob job) throws IOException, InterruptedException {
        List<TaskStatus> tasks = job.tasks();
        Map<String, Cid> outputs = new TreeMap<>();
        tasks.forEach(task -> task.outcome().flatMap(Outcome::output).ifPresent(cid -> outputs.put(task.name(), cid)));
        boolean many = job.body.each().isPresent();
        Optional<Cid> output = many && !outputs.isEmpty()
                ? Optional.of(job.holding.addDirectory(outputs))
                : outputs.values().stream().findFirst();
        List<TaskStatus> failed =
                tasks.stream().filter(task -> task.state() == JobState.FAILED).toList();
        Instant now = clock.instant();
        if (failed.isEmpty()) {
            return new JobEnd(false, now, tasks.size(), 0, output, "");
        }
        TaskStatus first = failed.getFirst();
        int code = first.outcome()
                .map(Outcome::exitCode)
                .filter(exit -> exit > 0 && exit <= 255)
                .orElse(JobStatus.NOT_RUN);
        String reason = first.reason().isEmpty() ? "The program exited with code %d.".formatted(code) : first.reason();
        String which = many
                ? "%d of %s failed. Task %s: ".formatted(failed.size(), Texts.count(tasks.size(), "task"), first.name())
                : "";
        return new JobEnd(false, now, tasks.size(), code, output, which + reason);
    }
}
