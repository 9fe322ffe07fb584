package network.mycelium.containers.provider.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.mycelium.containers.core.Job;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Single decisions of the node oak, by `docs/jobs.md`.
class JobStepTest {
    private static final Instant START = Instant.parse("2026-05-05T10:00:10Z");

    private final Map<Long, Outcome> local = new HashMap<>();
    private JobRecord stored = JobRecord.EMPTY;
    private JobPlanner planner;
    private long seconds;
    private int slots = 100;
    private int share = 100;

    private void deploy(long revision, int completions, int parallelism, int retries, String schedule) {
        planner = new JobPlanner(
                "oak", revision, new Job(completions, parallelism, retries, 0, schedule, ZoneOffset.UTC));
    }

    /// One step each second. Its containers run until a test ends them.
    private void pass(int count) {
        for (int i = 0; i < count; i++, seconds++) {
            stored = planner.step(
                    stored,
                    new JobPlanner.Situation(
                            START.plusSeconds(seconds),
                            Duration.ofSeconds(seconds).toNanos(),
                            local,
                            slots,
                            share));
            running().stream()
                    .filter(one -> one.node().equals("oak"))
                    .forEach(one -> local.putIfAbsent(one.id(), new Outcome.Pending()));
        }
    }

    private List<Attempt> running() {
        return stored.active().map(JobRun::running).orElse(List.of());
    }

    private JobRun run() {
        return stored.last().orElseThrow();
    }

    private void end(Outcome outcome) {
        local.put(running().getFirst().id(), outcome);
        pass(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            5 | 3 | 100 | 100 | 3
            2 | 3 | 100 | 100 | 2
            5 | 3 | 2   | 100 | 2
            5 | 3 | 100 | 1   | 1
            """)
    void parallelism_completions_quota_and_share_each_limit_the_containers(
            int completions, int parallelism, int quota, int ofNode, int containers) {
        deploy(1, completions, parallelism, 0, "");
        slots = quota;
        share = ofNode;

        pass(10);

        assertThat(running()).hasSize(containers);
    }

    @ParameterizedTest
    @CsvSource({"0, 30", "100, 100", "1800, 1800", "86400, 1800"})
    void an_unreachable_node_gets_as_long_as_its_container_ran_from_30_seconds_to_30_minutes(int ran, int timeout) {
        deploy(1, 1, 1, 0, "");
        var attempt =
                new Attempt(1, 0, 1, "elm", ran / JobPlanner.HEARTBEAT.toSeconds(), Attempt.Status.RUNNING, -1, "");
        stored = stored.with(JobRun.begin(1, 1, "deploy", START).with(attempt));

        pass(timeout);
        assertThat(running()).map(Attempt::node).containsExactly("elm");

        pass(1);
        assertThat(running()).map(Attempt::node).containsExactly("oak");
    }

    static Stream<Outcome> faultsOfTheNode() {
        return Stream.of(new Outcome.Lost("drained"), new Outcome.NotStarted("no image", true));
    }

    @ParameterizedTest
    @MethodSource("faultsOfTheNode")
    void a_fault_of_the_node_uses_no_retry(Outcome fault) {
        deploy(1, 1, 1, 0, "");
        pass(1);

        end(fault);

        assertThat(running()).map(Attempt::id).containsExactly(2L);
    }

    @Test
    void each_failure_doubles_the_wait_for_the_next_container() {
        deploy(1, 1, 1, 9, "");
        pass(1);

        for (int wait : List.of(1, 2, 4, 8)) {
            end(new Outcome.Exited(1, ""));
            pass(wait - 1);
            assertThat(running()).isEmpty();
            pass(1);
            assertThat(running()).hasSize(1);
        }
    }

    @Test
    void a_retry_works_on_the_index_that_failed() {
        deploy(1, 3, 1, 1, "");
        pass(1);
        end(new Outcome.Exited(0, ""));

        end(new Outcome.Exited(1, ""));
        pass(5);

        assertThat(running()).map(Attempt::index).containsExactly(1);
    }

    @ParameterizedTest
    @CsvSource({"137, 137", "-1, 1"})
    void a_failed_run_stops_its_other_containers_and_never_has_the_exit_code_0(int exit, int ofRun) {
        deploy(1, 2, 2, 0, "");
        pass(2);

        end(new Outcome.Exited(exit, "killed"));

        assertThat(run()).returns(JobRun.Status.FAILED, JobRun::status).returns(ofRun, JobRun::exit);
        assertThat(run().running()).isEmpty();
    }

    @Test
    void a_failed_run_has_the_exit_code_of_its_failure_however_many_containers_succeed_with_it() {
        deploy(1, 20, 12, 0, "");
        pass(12);
        running().forEach(one -> local.put(one.id(), new Outcome.Exited(0, "")));

        end(new Outcome.Exited(7, "exit code 7"));

        assertThat(run()).returns(7, JobRun::exit).returns("exit code 7", JobRun::reason);
    }

    @Test
    void a_suspended_job_makes_up_for_its_missed_runs_once_when_it_is_resumed() {
        deploy(1, 1, 1, 0, "* * * * *");
        slots = 0;
        pass(200);
        assertThat(stored.runs()).isEmpty();

        slots = 1;
        pass(1);

        assertThat(stored.runs()).map(JobRun::trigger).containsExactly("2026-05-05T10:03:00Z");
    }

    @Test
    void a_new_schedule_makes_up_for_no_time_before_it() {
        deploy(1, 1, 1, 0, "@yearly");
        pass(200);

        deploy(2, 1, 1, 0, "* * * * *");
        pass(10);

        assertThat(stored.runs()).isEmpty();
    }

    @Test
    void a_manual_run_does_not_replace_the_scheduled_one_that_is_due() {
        deploy(1, 1, 1, 0, "* * * * *");
        pass(50);
        stored = stored.request();
        pass(1);

        end(new Outcome.Exited(0, ""));

        assertThat(stored.runs()).map(JobRun::trigger).containsExactly("manual", "2026-05-05T10:01:00Z");
    }

    @Test
    void the_last_ten_runs_stay_and_their_numbers_continue() {
        deploy(1, 1, 1, 0, "");
        pass(1);

        for (int i = 0; i < 11; i++) {
            stored = stored.request();
            end(new Outcome.Exited(0, ""));
        }

        assertThat(stored.runs())
                .map(JobRun::number)
                .isEqualTo(LongStream.rangeClosed(3, 12).boxed().toList());
    }
}
