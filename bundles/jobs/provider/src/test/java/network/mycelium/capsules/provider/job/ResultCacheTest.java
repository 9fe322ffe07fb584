package network.mycelium.capsules.provider.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.job.TaskEnds;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.Workers;
import network.mycelium.identity.Member;
import network.mycelium.libp2p.Host;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.node.metrics.Metrics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The rules of the cache on one node. [NetworkJobTest] has the lookups on other members.
class ResultCacheTest {
    private final TestJobs jobs = new TestJobs();
    private final Workers workers = new Workers();
    private final TaskSpec task = TaskSpec.of("wanted", jobs.action);
    private final Outcome outcome = jobs.printed("answer");

    /// The results of other members' jobs.
    private final List<Capsule> shared = new ArrayList<>();

    private final ResultCache cache = new ResultCache(
            Fakes.of(Host.class, Map.of()),
            jobs.members,
            jobs.capsules,
            Fakes.of(Lineage.class, Map.of("results", _ -> shared)),
            jobs.content.store,
            jobs.directory(),
            workers,
            new Metrics());

    @AfterEach
    void close() {
        workers.close();
    }

    private QueuedJob remember(int verify, TaskStatus status) {
        QueuedJob job = jobs.ended(jobs.queue(jobs.body().verify(verify)), status);
        cache.remember(job, job.endedTasks().getFirst());
        return job;
    }

    private QueuedJob accept(int verify, String signers) {
        return remember(verify, jobs.accepted("earlier", signers, outcome));
    }

    private void share(String signers, Outcome signed) {
        jobs.results(signers, signed)
                .forEach(vote -> shared.add(jobs.capsules.find(vote.result()).orElseThrow()));
    }

    private Optional<TaskStatus> lookUp(int verify) throws InterruptedException {
        List<TaskStatus> hits = new ArrayList<>();
        List<TaskSpec> missed =
                cache.resolve(jobs.queue(jobs.body().verify(verify)), List.of(task), (_, hit) -> hits.add(hit));
        assertThat(missed).isEqualTo(hits.isEmpty() ? List.of(task) : List.of());
        return hits.stream().findFirst();
    }

    private void disqualify(String member, String how) {
        switch (how) {
            case "revoked" -> jobs.certify(member, Access.STANDARD, List.of(), true);
            case "guest" -> jobs.certify(member, Access.RESTRICTED, List.of(Member.GUEST_ROLE), false);
            case "read-only" -> jobs.certify(member, Access.READ_ONLY, List.of(), false);
            default -> jobs.distrusted.add(TestJobs.peer(member));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, elm, 1, true",
        "1, elm, 2, false",
        "3, elm ash, 3, true",
        "3, elm ash, 1, true",
        "3, elm ash yew, 4, false"
    })
    void an_accepted_result_serves_jobs_with_at_most_the_same_verification(
            int earlier, String signers, int verify, boolean isHit) throws Exception {
        accept(earlier, signers);
        assertThat(lookUp(verify).isPresent()).isEqualTo(isHit);
    }

    @ParameterizedTest
    @CsvSource({
        "elm, 1, false",
        "elm elm, 1, false",
        "elm ash, 1, true",
        "elm ash, 2, true",
        "elm ash, 3, false",
        "elm ash yew, 3, true"
    })
    void other_results_require_two_members_and_as_many_as_the_job_verifies(String signers, int verify, boolean isHit)
            throws Exception {
        share(signers, outcome);
        assertThat(lookUp(verify).isPresent()).isEqualTo(isHit);
    }

    @ParameterizedTest
    @ValueSource(strings = {"revoked", "guest", "read-only", "distrusted"})
    void the_results_of_a_disqualified_member_do_not_count(String how) throws Exception {
        accept(1, "elm");
        share("elm ash", outcome);
        disqualify("elm", how);
        assertThat(lookUp(1)).isEmpty();
    }

    @Test
    void a_distrusted_member_cannot_dispute_a_hit() throws Exception {
        share("elm ash", outcome);
        jobs.certify("fir", Access.STANDARD, List.of(), false);
        share("yew fir", jobs.printed("forged"));
        disqualify("yew", "distrusted");
        assertThat(lookUp(1).flatMap(TaskStatus::outcome)).contains(outcome);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_hit_has_the_name_of_the_new_task_and_pins_its_output(boolean isOwn) throws Exception {
        if (isOwn) {
            accept(2, "elm ash");
        } else {
            share("elm ash", outcome);
        }
        assertThat(lookUp(2).orElseThrow())
                .extracting(TaskStatus::name, TaskStatus::state, TaskStatus::cached)
                .containsExactly("wanted", JobState.SUCCEEDED, true);
        assertThat(jobs.content.pinned).containsExactly(outcome.stdout().orElseThrow());
    }

    @Test
    void a_hit_does_not_repeat_the_evidence_of_the_earlier_job() throws Exception {
        remember(
                3,
                TaskEnds.accepted(
                        "", jobs.results("elm ash", outcome), jobs.results("yew", jobs.printed("forged")), false));
        assertThat(lookUp(3).orElseThrow().dissent()).isEmpty();
    }

    @Test
    void a_result_whose_output_is_gone_is_a_miss() throws Exception {
        accept(2, "elm ash");
        share("elm ash", outcome);
        jobs.content.lost.add(outcome.stdout().orElseThrow());
        assertThat(lookUp(1)).isEmpty();
    }

    @Test
    void a_shared_result_beyond_the_output_limit_is_not_downloaded() throws Exception {
        share("elm ash", TestJobs.wrote(jobs.content.directory(Map.of("large", jobs.content.fileOfSize(2L << 30)))));
        assertThat(lookUp(1)).isEmpty();
        assertThat(jobs.content.pinned).isEmpty();
    }

    @Test
    void a_run_without_verification_does_not_replace_a_verified_result() throws Exception {
        accept(2, "elm ash");
        remember(1, jobs.accepted("", "yew", jobs.printed("forged")));
        assertThat(lookUp(1).flatMap(TaskStatus::outcome)).contains(outcome);
    }

    @Test
    void a_repeated_run_replaces_the_earlier_result() throws Exception {
        accept(1, "elm");
        remember(1, jobs.accepted("", "elm", jobs.printed("newer")));
        assertThat(lookUp(1).flatMap(TaskStatus::outcome)).contains(jobs.printed("newer"));
    }

    @Test
    void a_result_leaves_the_cache_with_its_job() throws Exception {
        cache.forget(accept(1, "elm"));
        assertThat(lookUp(1)).isEmpty();
    }

    @Test
    void a_result_stays_when_a_later_job_that_used_it_is_cancelled_or_removed() throws Exception {
        accept(1, "elm");
        cache.forget(remember(1, lookUp(1).orElseThrow()));
        assertThat(lookUp(1)).isPresent();
    }

    @Test
    void a_verified_result_of_a_revoked_member_does_not_hide_a_later_one() throws Exception {
        accept(2, "elm ash");
        disqualify("elm", "revoked");
        accept(1, "yew");
        assertThat(lookUp(1).orElseThrow().runners()).containsExactly(TestJobs.peer("yew"));
    }

    @ParameterizedTest
    @CsvSource({"oak, 0", "elm ash, 2"})
    void a_keeper_serves_only_results_that_two_members_signed(String signers, int served) {
        share(signers, outcome);
        assertThat(cache.serve(List.of(task.actionId()))).hasSize(served);
    }
}
