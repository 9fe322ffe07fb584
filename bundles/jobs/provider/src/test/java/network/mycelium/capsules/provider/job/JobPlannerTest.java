package network.mycelium.capsules.provider.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.TestContent;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobPlannerTest {
    private final TestJobs jobs = new TestJobs();
    private final TestContent content = jobs.content;
    private final Map<Cid, List<PeerId>> replicas = new HashMap<>();
    private final ContentCopies copies = Fakes.of(
            ContentCopies.class,
            Map.of(
                    "find",
                    a -> new ContentCopies.Whereabouts(0, replicas.getOrDefault((Cid) a.getFirst(), List.of()))));
    private final JobPlanner planner =
            new JobPlanner(jobs.members, content.store, TestJobs.CLOCK, () -> Optional.of(copies));

    private JobBody.Builder reading(Cid input) {
        return JobBody.builder(jobs.action.withInput("data", input));
    }

    private QueuedJob finished(QueuedJob job, TaskStatus... tasks) throws Exception {
        job.end(planner.conclude(jobs.ended(job, tasks)));
        return job;
    }

    private JobPlanner.Plan planAfter(QueuedJob first) throws Exception {
        return planner.plan(jobs.queue(jobs.body().dependencies(Map.of("data", first.id()))), Map.of("data", first));
    }

    @ParameterizedTest
    @CsvSource({"true, false, true", "true, true, true", "false, false, true", "false, true, false"})
    void the_submitter_pins_an_input_unless_only_other_members_replicate_it(
            boolean isHere, boolean isReplicated, boolean isPinned) throws Exception {
        Cid input = content.file("input");
        if (!isHere) {
            content.remote.add(input);
        }
        replicas.put(input, isReplicated ? List.of(TestJobs.peer("elm")) : List.of());

        planner.hold(reading(input).build(), jobs.pins.holding());

        assertThat(content.pinned.contains(input)).isEqualTo(isPinned);
    }

    @Test
    void an_input_that_nobody_sends_is_named() {
        Cid absent = TestContent.cid("absent");
        assertThatThrownBy(() -> planner.hold(reading(absent).build(), jobs.pins.holding()))
                .isInstanceOf(JobException.class)
                .hasMessageContainingAll(absent.toString(), "No member has it");
    }

    @Test
    void a_job_has_at_most_ten_thousand_tasks() throws Exception {
        assertThat(planner.items(content.directoryOf(10_000))).hasSize(10_000);
        assertThatThrownBy(() -> planner.items(content.directoryOf(10_001)))
                .hasMessageContainingAll("10001 entries", "1 to 10000");
    }

    /// No file system has such a directory, but a CID can name one.
    @ParameterizedTest
    @CsvSource({"0, 1", "1025, 1", "3, 3"})
    void an_item_whose_name_is_empty_too_long_or_repeated_is_refused(int length, int otherLength) {
        Cid file = content.file("item");
        Cid items = content.directory(
                List.of(content.named("a".repeat(length), file), content.named("a".repeat(otherLength), file)));
        assertThatThrownBy(() -> planner.items(items))
                .isInstanceOf(JobException.class)
                .hasMessageContaining("invalid or repeated name");
    }

    @Test
    void each_entry_is_a_task_that_its_job_permits() throws Exception {
        Cid file = content.file("one");
        Cid directory = content.directoryOf(2);
        Cid items = content.directory(Map.of("b", directory, "a", file));
        QueuedJob job = jobs.queue(reading(content.file("common")).each(Optional.of(items)));

        assertThat(planner.plan(job, Map.of()).tasks())
                .allMatch(task -> job.body.permits(task.action()))
                .extracting(TaskSpec::name, task -> task.action().inputs().get(JobBody.ITEM))
                .containsExactly(tuple("a", file), tuple("b", directory));
    }

    @Test
    void a_dependency_without_files_provides_an_empty_directory() throws Exception {
        QueuedJob first = finished(jobs.queue(jobs.body()), jobs.accepted("", "elm", jobs.printed("text")));

        Cid input = planAfter(first).tasks().getFirst().action().inputs().get("data");

        assertThat(content.list(input)).isEmpty();
    }

    @Test
    void the_output_of_a_dependency_stays_pinned_when_that_job_is_removed() throws Exception {
        QueuedJob first = finished(jobs.sweep(), jobs.accepted("a", "elm", TestJobs.wrote(content.directoryOf(1))));

        Cid input = planAfter(first).tasks().getFirst().action().inputs().get("data");
        first.holding.close();

        assertThat(first.ending().orElseThrow().output()).contains(input);
        assertThat(content.pinned).contains(input);
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "1025, 1024"})
    void the_parents_are_one_result_of_each_earlier_task_and_fit_into_a_message(int tasks, int parents)
            throws Exception {
        TaskStatus[] ended = IntStream.range(0, tasks)
                .mapToObj(i -> jobs.accepted("t" + i, "elm ash", TestJobs.exited(0, "")))
                .toArray(TaskStatus[]::new);

        assertThat(planAfter(finished(jobs.sweep(), ended)).parents()).hasSize(parents);
    }

    @Test
    void the_market_learns_how_much_of_the_inputs_each_member_stores() throws Exception {
        Cid large = content.fileOfSize(500);
        Cid small = content.fileOfSize(30);
        replicas.put(large, List.of(TestJobs.peer("elm"), TestJobs.peer("ash")));
        replicas.put(small, List.of(TestJobs.peer("elm")));
        Action action = jobs.action.withInput("a", large).withInput("b", small).withInput("c", content.fileOfSize(7));

        assertThat(planner.plan(jobs.queue(JobBody.builder(action)), Map.of()).data())
                .isEqualTo(new SlotBroker.Data(
                        537, Map.of(TestJobs.peer("elm"), 530L, TestJobs.peer("ash"), 500L, TestJobs.peer("oak"), 7L)));
    }

    @ParameterizedTest
    @CsvSource({
        "0, '', 0, ''",
        "1, '', 1, The program exited with code 1.",
        "255, '', 255, The program exited with code 255.",
        "134, It divided by zero., 134, It divided by zero.",
        "137, It ran out of fuel., 137, It ran out of fuel.",
        "0, The runner gave up., 125, The runner gave up."
    })
    void a_job_has_the_exit_code_of_its_program(int exit, String failure, int code, String reason) throws Exception {
        QueuedJob job = jobs.ended(jobs.queue(jobs.body()), jobs.accepted("", "elm", TestJobs.exited(exit, failure)));

        assertThat(planner.conclude(job)).isEqualTo(new JobEnd(false, TestJobs.NOW, 1, code, Optional.empty(), reason));
    }

    /// A shell keeps eight bits, and would read 256 as success.
    @ParameterizedTest
    @ValueSource(ints = {256, -256})
    void an_exit_code_beyond_one_byte_is_a_failure_in_any_shell(int exit) throws Exception {
        QueuedJob job = jobs.ended(jobs.queue(jobs.body()), jobs.accepted("", "elm", TestJobs.exited(exit, "")));

        assertThat(planner.conclude(job).exitCode()).isBetween(1, 255);
    }

    @Test
    void the_first_failed_task_by_name_decides_whichever_ended_first() throws Exception {
        QueuedJob job = jobs.ended(
                jobs.sweep(),
                jobs.accepted("c", "elm", TestJobs.exited(9, "")),
                TestJobs.notRun("b", "No agreement."),
                jobs.accepted("a", "elm", TestJobs.exited(0, "")));

        assertThat(planner.conclude(job))
                .extracting(JobEnd::exitCode, JobEnd::reason)
                .containsExactly(125, "2 of 3 tasks failed. Task b: No agreement.");
    }

    @Test
    void a_sweep_with_one_item_still_has_a_subdirectory_for_its_task() throws Exception {
        Cid files = content.directoryOf(2);
        QueuedJob job = jobs.ended(jobs.sweep(), jobs.accepted("only", "elm", TestJobs.wrote(files)));

        assertThat(content.list(planner.conclude(job).output().orElseThrow()))
                .containsExactly(content.named("only", files));
    }
}
