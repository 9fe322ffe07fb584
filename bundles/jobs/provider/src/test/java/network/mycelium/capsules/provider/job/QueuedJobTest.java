package network.mycelium.capsules.provider.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.job.TaskEnds;
import network.mycelium.capsules.core.job.wire.QueueRecord;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.provider.task.OutputSink;
import network.mycelium.capsules.provider.task.TestContent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueuedJobTest {
    private final TestJobs jobs = new TestJobs();
    private final QueuedJob job = jobs.queue(jobs.body().verify(2));

    private static JobEnd end(boolean cancelled, int exitCode) {
        return new JobEnd(cancelled, TestJobs.NOW, 1, exitCode, Optional.empty(), "");
    }

    @ParameterizedTest
    @CsvSource({", WAITING, All are busy.", "elm, RUNNING, All are busy.", "elm ash, RUNNING, ''"})
    void a_shortage_is_shown_until_a_task_has_all_its_runners(String runners, JobState state, String reason) {
        job.planned(List.of(""));
        TestJobs.words(runners).forEach(runner -> job.started("", TestJobs.peer(runner)));
        assertThat(job.status("All are busy."))
                .extracting(JobStatus::state, JobStatus::reason)
                .containsExactly(state, reason);
    }

    @Test
    void a_task_waits_again_when_its_last_runner_stops() {
        job.started("", TestJobs.peer("elm"));
        job.stopped("", TestJobs.peer("ash"));
        assertThat(job.task("").state()).isEqualTo(JobState.RUNNING);
        job.stopped("", TestJobs.peer("elm"));
        assertThat(job.task("").state()).isEqualTo(JobState.WAITING);
    }

    /// A crash during a compaction leaves each record twice.
    @Test
    void a_task_that_ends_twice_counts_once() {
        job.planned(List.of("a", "b"));
        jobs.ended(job, TestJobs.notRun("a", ""), TestJobs.notRun("a", ""));
        assertThat(job.status(""))
                .extracting(JobStatus::tasks, JobStatus::done, JobStatus::failed)
                .containsExactly(2, 1, 1);
        assertThat(job.isComplete()).isFalse();
    }

    @Test
    void a_late_success_does_not_undo_a_cancellation() {
        job.end(end(true, 125));
        assertThat(job.end(end(false, 0))).isFalse();
        assertThat(job.status("").state()).isEqualTo(JobState.CANCELLED);
    }

    @Test
    void the_records_restore_each_kind_of_task_and_the_end() {
        Outcome outcome = jobs.printed("true");
        jobs.ended(
                job,
                TaskEnds.accepted(
                        "a", jobs.results("elm ash", outcome), jobs.results("yew", jobs.printed("false")), false),
                TaskEnds.accepted("b", jobs.results("oak", outcome), List.of(), true),
                jobs.accepted("c", "elm", TestJobs.exited(137, "It ran out of fuel.")),
                TestJobs.notRun("d", "No agreement."));
        var end = new JobEnd(false, TestJobs.NOW, 4, 137, Optional.of(TestContent.cid("out")), "Task c failed.");
        job.end(end);

        List<QueueRecord> records = job.records().toList();

        assertThat(records.subList(1, 5)).map(EndedTask::of).isEqualTo(job.endedTasks());
        assertThat(JobEnd.of(records.getLast())).isEqualTo(end);
    }

    @Test
    void live_output_that_was_dropped_leaves_a_gap_in_the_offsets() throws Exception {
        OutputSink sink = job.sink(1);
        for (int i = 0; i < 64; i++) {
            sink.write(OutputSink.Channel.STDOUT, new byte[32 << 10]);
        }
        sink.write(OutputSink.Channel.STDERR, new byte[1]);

        List<QueuedJob.Chunk> chunks = job.chunksAfter(0);
        assertThat(chunks.getFirst().offset()).isPositive();
        assertThat(chunks.subList(chunks.size() - 2, chunks.size()))
                .extracting(QueuedJob.Chunk::offset)
                .containsExactly(63L * (32 << 10), 0L);
    }

    @Test
    void a_wait_ends_with_advice_when_the_component_stops() {
        job.stop();
        assertThatThrownBy(() -> job.await(() -> false, Duration.ofDays(1)))
                .hasMessageContaining("resumes when it starts again");
    }
}
