package network.mycelium.containers.provider.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.containers.JobRunStatus;
import network.mycelium.containers.JobRunStatus.State;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.node.TestCommands;
import network.mycelium.node.TestCommands.Answer;
import network.mycelium.spores.CoordinationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What an operator sees of jobs, for given records of their runs.
class JobCommandsTest {
    private final StoredJobs jobs = new StoredJobs();
    private final JobRuns runs = new JobRuns(jobs.director, jobs.store);
    private final TestCommands commands = new TestCommands(new JobCommands(jobs.director, jobs.store, runs, null));

    private Answer run(String line) {
        return commands.run(("container " + line).split(" ", -1));
    }

    private List<Map<?, ?>> rows(String line) {
        Answer answer = run(line + " --json");
        assertThat(answer.err()).isEmpty();
        return ((List<?>) Document.fieldsOf("{\"rows\": " + answer.out() + "}").get("rows"))
                .stream().<Map<?, ?>>map(row -> (Map<?, ?>) row).toList();
    }

    private List<Object> column(String line, String name) {
        return rows(line).stream().<Object>map(row -> row.get(name)).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'job': {'completions': 3}                    |                      | waiting   | 0/3
            'job': {'schedule': '@daily'}                |                      | scheduled | 0/1
            'job': {}                                    | 1:failed 1:running   | running   | 0/1
            'job': {}                                    | 1:failed 1:succeeded | succeeded | 1/1
            'job': {'schedule': '@daily'}                | 1:succeeded 1:failed | failed    | 0/1
            'job': {'schedule': '@daily'}, 'replicas': 0 | 1:succeeded          | suspended | 1/1
            """)
    void the_list_shows_the_last_run(String fields, String history, String status, String completions) {
        jobs.put(jobs.deploy(fields), history);

        assertThat(column("jobs", "status")).containsExactly(status);
        assertThat(column("jobs", "completions")).containsExactly(completions);
    }

    @Test
    void a_changed_job_is_not_listed_with_its_former_success() {
        jobs.put(jobs.deploy("'job': {}"), "1:succeeded");
        jobs.deploy("'job': {}, 'image': 'b'");

        assertThat(column("jobs", "status")).containsExactly("waiting");
    }

    @Test
    void without_a_majority_jobs_are_listed_as_unknown_with_the_cause() {
        jobs.put(jobs.deploy("'job': {}"), "1:succeeded");
        jobs.hasMajority = false;

        assertThat(column("jobs", "status")).containsExactly("unknown");
        assertThat(run("jobs").out()).contains("no majority");
    }

    @Test
    void the_list_has_only_jobs_and_only_those_of_the_permitted_namespaces() {
        jobs.deploy("'name': 'web', 'namespace': 'shop'");
        jobs.deploy("'namespace': 'shop', 'job': {}");
        jobs.deploy("'job': {}");

        assertThat(column("jobs", "job")).containsExactly("sum", "sum.shop");
        assertThat(column("jobs --within shop", "job")).containsExactly("sum.shop");
    }

    @Test
    void the_history_has_a_duration_only_for_runs_that_ended() {
        jobs.put(jobs.deploy("'job': {}"), "1:failed 1:running");

        assertThat(column("jobs sum", "status")).containsExactly("failed", "running");
        assertThat(column("jobs sum", "seconds")).containsExactly(90L, null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'job': {}                |           | jobs other                | There is no job other
            'replicas': 1            |           | job run sum               | There is no job sum
            'job': {}                | 1:running | job run sum               | already running
            'job': {}, 'replicas': 0 |           | job run sum               | container scale sum 1
            'job': {}                |           | job logs sum              | no such run
            'job': {}                | 1:failed  | job logs sum 2            | no such run
            'job': {}                | 1:failed  | jobs sum --within shop    | outside of the permitted namespaces
            'job': {}                | 1:failed  | job run sum --within shop | outside of the permitted namespaces
            'job': {}                | 1:failed  | job logs sum --within shop | outside of the permitted namespaces
            """)
    void a_refused_command_says_why_and_requests_no_run(String fields, String history, String line, String reason)
            throws CoordinationException {
        Deployment job = jobs.deploy(fields);
        jobs.put(job, history);

        assertThat(run(line).err()).contains(reason);
        assertThat(jobs.store.read(job).job().requested()).isFalse();
    }

    @Test
    void two_requests_before_the_start_are_one_run() {
        jobs.put(jobs.deploy("'job': {}"), "1:succeeded");

        assertThat(run("job run sum --wait 0").out()).contains("Run 2 of sum is requested.");
        assertThat(run("job run sum --wait 0").out()).contains("Run 2 of sum is requested.");
        assertThat(column("jobs", "status")).containsExactly("waiting");
    }

    @Test
    void a_request_does_not_overwrite_a_run_that_started_meanwhile() {
        Deployment job = jobs.deploy("'job': {}");
        jobs.meanwhile = () -> jobs.put(job, "1:running");

        assertThat(run("job run sum --wait 0").err()).contains("already running");
        assertThat(column("jobs", "status")).containsExactly("running");
    }

    @Test
    void deploy_returns_the_exit_code_of_a_failed_run() {
        Deployment job = jobs.deploy("'job': {}");
        jobs.put(job, "1:failed");

        assertThatThrownBy(() -> runs.awaitDeployed(job, Duration.ZERO, _ -> {}))
                .hasMessageContainingAll("Run 1 of sum failed: no disk", "`container job logs sum`")
                .isInstanceOfSatisfying(
                        JobFailedException.class,
                        e -> assertThat(e.asCommandFailure().exit()).isEqualTo(3));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1:succeeded           | true  | The run has not started.
            1:succeeded 2:running | true  | 0 of 1 completed, 1 running, 0 failed.
            2:succeeded           | false | no majority
            """)
    void deploy_waits_for_a_run_of_the_new_revision_and_says_how_far_it_is(
            String history, boolean hasMajority, String state) {
        jobs.deploy("'job': {}");
        Deployment second = jobs.deploy("'job': {}, 'image': 'b'");
        jobs.put(second, history);
        jobs.hasMajority = hasMajority;

        assertThatThrownBy(() -> runs.awaitDeployed(second, Duration.ofSeconds(-1), _ -> {}))
                .hasMessageContainingAll(state, "The job continues.");
    }

    @Test
    void the_java_api_calls_a_replaced_run_and_its_container_aborted() throws IOException {
        Deployment job = jobs.deploy("'job': {}");
        jobs.put(job, "1:replaced 2:failed 2:succeeded 2:running");

        List<JobRunStatus> all = runs.runs(job);

        State[] expected = {State.ABORTED, State.FAILED, State.SUCCEEDED, State.RUNNING};
        assertThat(all).map(JobRunStatus::state).containsExactly(expected);
        assertThat(all).map(run -> run.attempts().getFirst().state()).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'job': {}                                                          | 1
            'volumes': [{'kind': 'replicated', 'source': 'd', 'target': '/d'}] | 1
            'volumes': [{'source': 'd', 'target': '/d'}]                       | 0
            """)
    void the_raft_store_is_directed_once_and_only_if_necessary(String fields, int times) throws RefusedException {
        Deployment deployment = jobs.deploy(fields);

        assertThat(runs.provideStore(deployment).stream()).hasSize(times);
        assertThat(runs.provideStore(deployment)).isEmpty();
        assertThat(jobs.directives.stream().map(Directive::key).filter("spores"::equals))
                .hasSize(times);
    }
}
