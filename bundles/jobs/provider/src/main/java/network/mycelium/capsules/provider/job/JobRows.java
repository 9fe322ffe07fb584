package network.mycelium.capsules.provider.job;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Table;

/// Presents jobs to people and programs.
final class JobRows {
    static final String JOB_FIELDS = "id, name, state, tasks:integer, done:integer, failed:integer, exitCode:integer?,"
            + " output?, submitted:time, ended:time?, reason";
    static final String RESULT = "{" + JOB_FIELDS + ", cached:integer, results:texts, runners:texts, dissent:texts}";
    static final String TASK_FIELDS =
            "task, state, runners:texts, exitCode:integer?, result?, output?, cached:flag, dissent:texts, reason";
    static final String ID_HELP = "The id of a job, or its short form";
    static final String SOME_ID = "bafyr..x4m2k2qa";
    static final String TOPIC = "Jobs";

    private static final int MAX_EVIDENCE = 20;

    private final JobMembers members;
    private final Capsules capsules;

    JobRows(JobMembers members, Capsules capsules) {
        this.members = members;
        this.capsules = capsules;
    }

    static List<PeerId> signers(Capsules capsules, List<Cid> results) {
        return results.stream()
                .flatMap(id -> capsules.find(id).stream())
                .map(Capsule::signer)
                .toList();
    }

    static Map<String, Object> row(JobStatus job) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("id", job.id().toString());
        row.put("name", job.name());
        row.put("state", job.state().text());
        row.put("tasks", job.tasks());
        row.put("done", job.done());
        row.put("failed", job.failed());
        row.put("exitCode", job.exitCode().stream().boxed().findFirst());
        row.put("output", job.output().map(Cid::toString));
        row.put("submitted", job.submitted());
        row.put("ended", job.ended());
        row.put("reason", job.reason());
        return row;
    }

    /// The job with one result of each task.
    Map<String, Object> result(JobStatus job, List<TaskStatus> tasks) {
        Map<String, Object> row = row(job);
        row.put("cached", tasks.stream().filter(TaskStatus::cached).count());
        row.put(
                "results",
                tasks.stream()
                        .flatMap(task -> task.results().stream().limit(1))
                        .map(Cid::toString)
                        .toList());
        row.put("runners", names(tasks.stream().flatMap(task -> task.runners().stream())));
        row.put(
                "dissent",
                tasks.stream()
                        .flatMap(task -> task.dissent().stream())
                        .map(Cid::toString)
                        .toList());
        return row;
    }

    private List<String> names(Stream<PeerId> peers) {
        return peers.distinct().map(members::name).sorted().toList();
    }

    Map<String, Object> row(TaskStatus task) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("task", task.name());
        row.put("state", task.state().text());
        row.put("runners", names(task.runners().stream()));
        row.put("exitCode", task.outcome().map(Outcome::exitCode));
        row.put("result", task.results().stream().findFirst().map(Cid::toString));
        row.put("output", task.outcome().flatMap(Outcome::output).map(Cid::toString));
        row.put("cached", task.cached());
        row.put("dissent", task.dissent().stream().map(Cid::toString).toList());
        row.put("reason", task.reason());
        return row;
    }

    static String cut(Table table, int found, int limit) {
        return table.text()
                + (found > limit ? "\nOnly %d of %d are shown. Raise --limit.".formatted(limit, found) : "");
    }

    /// One sentence for each signed result that was not accepted.
    List<String> evidence(List<TaskStatus> tasks) {
        List<String> lines = new ArrayList<>();
        for (TaskStatus task : tasks) {
            task.dissent().stream()
                    .flatMap(id -> capsules.find(id).stream())
                    .forEach(result -> lines.add("%s%s signed %s: %s."
                            .formatted(
                                    task.name().isEmpty() ? "" : "Task " + task.name() + ": ",
                                    members.name(result.signer()),
                                    difference(task, result),
                                    Capsules.brief(result.id()))));
        }
        if (lines.size() <= MAX_EVIDENCE) {
            return lines;
        }
        String more = "%d more results differ. See `job tasks`.".formatted(lines.size() - MAX_EVIDENCE);
        return Stream.concat(lines.stream().limit(MAX_EVIDENCE), Stream.of(more))
                .toList();
    }

    private static String difference(TaskStatus task, Capsule result) {
        Outcome other = result.body(ResultBody.class).orElseThrow().outcome();
        return task.outcome()
                .map(accepted -> "a result with different " + differences(accepted, other))
                .orElse("the result");
    }

    /// Names the parts in which two outcomes differ.
    static String differences(Outcome one, Outcome other) {
        Map<String, Function<Outcome, ?>> parts = new LinkedHashMap<>();
        parts.put("exit status", outcome -> List.of(outcome.exitCode(), outcome.failure()));
        parts.put("files", Outcome::output);
        parts.put("output", outcome -> List.of(outcome.stdout(), outcome.stderr()));
        parts.put("fuel", Outcome::fuel);
        return parts.entrySet().stream()
                .filter(part ->
                        !part.getValue().apply(one).equals(part.getValue().apply(other)))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
    }

    /// What a job that has ended has produced; empty if it has no result.
    ///
    /// @param files such as `1 file in result/`; empty to say nothing of them
    Optional<String> summary(QueuedJob job, List<TaskStatus> tasks, String files) {
        if (tasks.stream().allMatch(task -> task.outcome().isEmpty()) || !job.keepsContent()) {
            return Optional.empty();
        }
        String ending = files.isEmpty() ? "." : ": " + files + ".";
        if (job.body.each().isPresent()) {
            long succeeded = tasks.stream()
                    .filter(task -> task.state() == JobState.SUCCEEDED)
                    .count();
            long cached = tasks.stream().filter(TaskStatus::cached).count();
            return Optional.of("%d of %s succeeded%s%s"
                    .formatted(
                            succeeded,
                            Texts.count(job.status("").tasks(), "task"),
                            cached > 0 ? ", " + cached + " from the cache" : "",
                            ending));
        }
        TaskStatus task = tasks.getFirst();
        String result = "Result " + Capsules.brief(task.results().getFirst()) + ending;
        if (task.cached()) {
            return Optional.of("From the cache, signed by %s. --no-cache runs it again.%s"
                    .formatted(members.names(task.runners()), files.isEmpty() ? "" : " " + result));
        }
        int asked = Math.max(
                job.body.verify(), task.results().size() + task.dissent().size());
        return Optional.of(
                asked > 1 ? "%d of %d agree. %s".formatted(task.results().size(), asked, result) : result);
    }
}
