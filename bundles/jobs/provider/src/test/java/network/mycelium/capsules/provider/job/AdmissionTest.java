package network.mycelium.capsules.provider.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.provider.task.RunnerLoader;
import network.mycelium.capsules.provider.task.TestContent;
import network.mycelium.capsules.provider.task.WorkDirectory;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.capsules.runner.Program;
import network.mycelium.component.ComponentManager;
import network.mycelium.identity.Member;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The submitter oak has two CPUs and 4 GiB.
class AdmissionTest {
    private static final String PINNED = "alpine@sha256:00";

    private final TestJobs jobs = new TestJobs();
    private final List<Program> checked = new ArrayList<>();
    private Set<String> imageArchitectures = Set.of();
    private Admission admission;

    @BeforeEach
    void create(@TempDir Path temp) throws IOException {
        ContentStore store = jobs.content.store;
        List<JobRunner> runners = List.of(runner(Program.WASM), runner(Program.IMAGE));
        ComponentManager components = Fakes.of(ComponentManager.class, Map.of("acquireLater", new FakeLeases()::grant));
        admission = new Admission(
                jobs.members,
                store,
                () -> Optional.of(jobs.market.market(jobs.members.self())),
                jobs.directory(),
                new RunnerLoader(components, TestJobs.CLOCK, () -> runners, () -> {}),
                new WorkDirectory(temp.resolve("work"), store, TestJobs.CLOCK),
                new JobPlanner(jobs.members, store, TestJobs.CLOCK, Optional::empty));
    }

    private JobRunner runner(String kind) {
        return Fakes.of(
                JobRunner.class, Map.of("kind", _ -> kind, "architectures", _ -> imageArchitectures, "check", a -> {
                    checked.add((Program) a.getFirst());
                    return new ScriptedRunner(kind).check((Program) a.getFirst());
                }));
    }

    private void share(String member, String architecture) {
        jobs.announced.put(TestJobs.peer(member), architecture);
        jobs.market.share(TestJobs.peer(member), 4);
    }

    private String grantOn(String member) {
        var request = ResourceRequest.of(Amounts.of(1, 512), Duration.ofHours(1));
        return jobs.market
                .request(jobs.members.self(), request.withAccepted(Set.of(TestJobs.peer(member))))
                .id();
    }

    private JobBody.Builder limited(long mib, long milliCpus, long millis) {
        return JobBody.builder(TestContent.wasm(
                jobs.content.file("module"), Map.of(), new Action.Limits(mib << 20, 0, 0, millis, milliCpus)));
    }

    private JobBody.Builder running(Cid module) {
        return JobBody.builder(TestContent.wasm(module, Map.of(), Action.Limits.DEFAULT))
                .name("count.wasm");
    }

    private Admission.Admitted admit(JobBody.Builder job, String grant) throws JobException, InterruptedException {
        return admission.admit(new JobRequest(job.build(), true, Optional.of(grant)), jobs.pins.holding());
    }

    /// @param refusal a part of the message; null if the job is admitted
    private void assertVerdict(JobBody.Builder job, String grant, String refusal) throws Exception {
        if (refusal == null) {
            assertThat(admit(job, grant).body()).isEqualTo(job.build());
        } else {
            assertThatThrownBy(() -> admit(job, grant))
                    .isInstanceOf(JobException.class)
                    .hasMessageContaining(refusal);
        }
    }

    @ParameterizedTest
    @CsvSource({"4096, 2000,", "4097, 2000, No member can give a task", "4096, 2001, No member can give a task"})
    void a_lone_node_admits_a_task_up_to_its_whole_capacity(long mib, long milliCpus, String refusal) throws Exception {
        assertVerdict(limited(mib, milliCpus, 0), "", refusal);
    }

    @Test
    void the_largest_limits_of_the_api_are_refused_with_a_message() {
        var limits = new Action.Limits(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, 0, Long.MAX_VALUE);
        var job = JobBody.builder(TestContent.wasm(jobs.content.file("module"), Map.of(), limits));
        assertThatThrownBy(() -> admit(job, "")).isInstanceOf(JobException.class);
    }

    @ParameterizedTest
    @CsvSource({"2592000000,", "2592000001, longer than 30 days", "9223372036854775807, longer than 30 days"})
    void a_timeout_is_at_most_thirty_days(long millis, String refusal) throws Exception {
        assertVerdict(limited(0, 0, millis), "", refusal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            elm     | true  | 1000 | 2 |
            elm     | true  | 1000 | 3 | only elm, oak can
            elm     | true  | 3000 | 1 |
            elm     | true  | 3000 | 2 | only elm can
            elm ash | false | 1000 | 2 |
            elm ash | false | 1000 | 3 | only ash, elm can
                    | false | 1000 | 1 | No member can
            """)
    void verification_requires_as_many_members_that_fit_the_task(
            String sharing, boolean locally, long milliCpus, int verify, String refusal) throws Exception {
        TestJobs.words(sharing).forEach(member -> share(member, "amd64"));
        jobs.runsLocally = locally;
        assertVerdict(limited(0, milliCpus, 0).verify(verify), "", refusal);
    }

    @Test
    void a_submitter_that_also_shares_capacity_counts_once() throws Exception {
        jobs.market.share(jobs.members.self(), 2);
        assertVerdict(jobs.body().verify(2), "", "only oak can");
    }

    @ParameterizedTest
    @CsvSource({"2,", "3, Too few members other than guests"})
    void guests_count_only_while_they_are_fewer_than_a_quorum(int verify, String refusal) throws Exception {
        for (String guest : List.of("elm", "ash")) {
            jobs.certify(guest, Access.RESTRICTED, List.of(Member.GUEST_ROLE), false);
            share(guest, "amd64");
        }
        assertVerdict(jobs.body().verify(verify), "", refusal);
    }

    @ParameterizedTest
    @CsvSource({
        "512, 1000, 1,",
        "513, 1000, 1, the grant has",
        "512, 1001, 1, the grant has",
        "512, 1000, 2, A grant is on one member"
    })
    void a_task_must_fit_into_the_named_grant(long mib, long milliCpus, int verify, String refusal) throws Exception {
        share("elm", "amd64");
        assertVerdict(limited(mib, milliCpus, 0).verify(verify), grantOn("elm"), refusal);
    }

    @Test
    void a_request_serves_as_a_grant_while_it_waits_but_not_after_its_end() throws Exception {
        String request = grantOn("elm");
        assertVerdict(jobs.body(), request, null);
        jobs.market.end(request, RequestStatus.State.CANCELLED);
        assertVerdict(jobs.body(), request, "no open market request " + request);
    }

    @Test
    void the_tag_of_an_image_is_replaced_by_its_digest_before_the_job_is_signed() throws Exception {
        assertThat(admit(JobBody.builder(TestContent.image("alpine")).priority(5), "")
                        .body())
                .isEqualTo(
                        JobBody.builder(TestContent.image(PINNED)).priority(5).build());
    }

    @Test
    void an_image_with_a_digest_is_not_resolved_again() throws Exception {
        assertVerdict(JobBody.builder(TestContent.image(PINNED)), "", null);
        assertThat(checked).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"s390x, 1,", "s390x, 2, only elm can", "mips, 1, requires the architecture mips"})
    void only_members_with_the_architecture_of_an_image_count(String architecture, int verify, String refusal)
            throws Exception {
        share("elm", "s390x");
        imageArchitectures = Set.of(architecture);
        assertVerdict(JobBody.builder(TestContent.image(PINNED)).verify(verify), "", refusal);
    }

    @Test
    void a_grant_on_another_architecture_than_the_image_is_refused() throws Exception {
        share("elm", "s390x");
        imageArchitectures = Set.of("arm64", "amd64");
        assertVerdict(
                JobBody.builder(TestContent.image(PINNED)),
                grantOn("elm"),
                "amd64 or arm64, and the grant is on a member with s390x");
    }

    @Test
    void a_valid_module_is_checked_once() throws Exception {
        admit(jobs.body(), "");
        admit(jobs.body().nonce(1), "");
        assertThat(checked).hasSize(1);
    }

    @Test
    void an_invalid_module_is_refused_each_time() throws Exception {
        JobBody.Builder job = running(jobs.content.file("text"));
        assertVerdict(job, "", "Cannot run count.wasm. It is not a Wasm module.");
        assertVerdict(job, "", "Cannot run count.wasm. It is not a Wasm module.");
    }

    @Test
    void an_enormous_module_does_not_reach_the_runner() throws Exception {
        assertVerdict(running(jobs.content.fileOfSize(1L << 40)), "", "too large for a module");
        assertThat(checked).isEmpty();
    }
}
