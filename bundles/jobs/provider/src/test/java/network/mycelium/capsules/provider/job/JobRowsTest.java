package network.mycelium.capsules.provider.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.job.TaskEnds;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.TestContent;
import network.mycelium.libp2p.multiformats.Cid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobRowsTest {
    private final TestJobs jobs = new TestJobs();
    private final JobRows rows = new JobRows(jobs.members, jobs.capsules);
    private final Outcome outcome = jobs.printed("true");

    private TaskStatus task(String name, String agreeing, String differing, boolean cached) {
        return TaskEnds.accepted(
                name, jobs.results(agreeing, outcome), jobs.results(differing, jobs.printed("false")), cached);
    }

    private Optional<String> summary(QueuedJob job, String files, TaskStatus... tasks) {
        return rows.summary(jobs.ended(job, tasks), List.of(tasks), files);
    }

    /// The names in a declaration such as `id, tasks:integer, output?`.
    private static List<String> declared(String fields) {
        return Stream.of(fields.split(",", -1))
                .map(field -> field.replaceAll(":.*|\\W", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | elm         |     | false | ''           | Result ID.
            3 | elm ash oak |     | false | 1 file in r/ | 3 of 3 agree. Result ID: 1 file in r/.
            3 | elm ash     |     | false | ''           | 2 of 3 agree. Result ID.
            3 | elm ash oak | yew | false | ''           | 3 of 4 agree. Result ID.
            3 | oak elm ash |     | true  | ''           | From the cache, signed by ash, elm, oak. --no-cache runs it again.
            1 | elm         |     | true  | 1 file in r/ | From the cache, signed by elm. --no-cache runs it again. Result ID: 1 file in r/.
            """)
    void the_summary_says_how_many_runners_agree(
            int verify, String agreeing, String differing, boolean cached, String files, String expected) {
        TaskStatus task = task("", agreeing, differing, cached);
        assertThat(summary(jobs.queue(jobs.body().verify(verify)), files, task))
                .contains(expected.replace("ID", Capsules.brief(task.results().getFirst())));
    }

    @Test
    void the_summary_of_a_sweep_counts_successes_and_cache_hits() {
        assertThat(summary(
                        jobs.sweep(),
                        "",
                        task("a", "elm", null, true),
                        task("b", "elm", null, false),
                        jobs.accepted("c", "elm", TestJobs.exited(1, "")),
                        TestJobs.notRun("d", "No agreement.")))
                .contains("2 of 4 tasks succeeded, 1 from the cache.");
    }

    @Test
    void a_job_without_a_result_has_no_summary() {
        assertThat(summary(jobs.queue(jobs.body()), "", TestJobs.notRun("", "No agreement.")))
                .isEmpty();
    }

    @Test
    void the_evidence_names_the_task_the_runner_and_its_result() {
        TaskStatus task = task("a.txt", "elm ash", "yew", false);
        assertThat(rows.evidence(List.of(task("clean", "elm", null, false), task)))
                .containsExactly("Task a.txt: yew signed a result with different output: %s."
                        .formatted(Capsules.brief(task.dissent().getFirst())));
    }

    @Test
    void without_agreement_the_evidence_calls_no_result_different() {
        List<Cid> results = task("", "oak", "elm ash", false).dissent();
        var task = new TaskStatus("", JobState.FAILED, List.of(), Optional.empty(), List.of(), results, false, "");
        assertThat(rows.evidence(List.of(task))).hasSize(2).noneMatch(line -> line.contains("different"));
    }

    @Test
    void evidence_that_is_cut_says_how_much_is_missing() {
        List<String> lines = rows.evidence(IntStream.range(0, 50)
                .mapToObj(i -> task("t" + i, "elm ash", "yew", false))
                .toList());
        assertThat(lines.getLast()).startsWith((50 - (lines.size() - 1)) + " more results differ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | ''   |   |   |   | 1 | exit status
            0 | trap |   |   |   | 1 | exit status
            0 | ''   | x |   |   | 1 | files
            0 | ''   |   | x |   | 1 | output
            0 | ''   |   |   | x | 1 | output
            0 | ''   |   |   |   | 2 | fuel
            1 | ''   | x | x | x | 2 | exit status, files, output, fuel
            """)
    void each_part_in_which_outcomes_differ_is_named(
            int exit, String failure, String files, String out, String error, long fuel, String expected) {
        assertThat(JobRows.differences(
                        TestJobs.exited(0, ""), new Outcome(exit, failure, cid(files), cid(out), cid(error), fuel)))
                .isEqualTo(expected);
    }

    private static Optional<Cid> cid(String text) {
        return Optional.ofNullable(text).map(TestContent::cid);
    }

    @Test
    void the_json_has_exactly_the_fields_that_the_commands_declare() {
        TaskStatus task = task("", "elm", null, false);
        JobStatus job = jobs.queue(jobs.body()).status("");
        assertThat(JobRows.row(job)).containsOnlyKeys(declared(JobRows.JOB_FIELDS));
        assertThat(rows.result(job, List.of(task))).containsOnlyKeys(declared(JobRows.RESULT));
        assertThat(rows.row(task)).containsOnlyKeys(declared(JobRows.TASK_FIELDS));
    }

    @Test
    void the_json_of_a_job_has_one_result_for_each_task_and_each_runner_once() {
        TaskStatus first = task("a", "oak elm", "yew", false);
        TaskStatus second = task("b", "elm ash", null, true);
        assertThat(rows.result(jobs.sweep().status(""), List.of(first, second, TestJobs.notRun("c", ""))))
                .containsEntry(
                        "results",
                        List.of(
                                first.results().getFirst().toString(),
                                second.results().getFirst().toString()))
                .containsEntry("runners", List.of("ash", "elm", "oak"))
                .containsEntry("dissent", List.of(first.dissent().getFirst().toString()))
                .containsEntry("cached", 1L);
    }
}
