package network.mycelium.containers.provider.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Random;
import network.mycelium.containers.core.Job;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JobPlannerTest {
    private static final String START = "2026-05-05T10:00:10Z";

    private static JobCluster once(int completions, int parallelism, int retries, int deadline) {
        return new JobCluster(1, 3, new Job(completions, parallelism, retries, deadline, "", ZoneOffset.UTC), START);
    }

    private static JobCluster scheduled(String cron) {
        var cluster = new JobCluster(1, 2, new Job(1, 1, 0, 0, cron, ZoneOffset.UTC), START);
        cluster.pass(1);
        return cluster;
    }

    @Test
    void each_completion_runs_once_and_never_again_after_reboots() {
        JobCluster cluster = once(5, 2, 0, 0);
        cluster.pass(30);
        cluster.nodes.forEach(JobCluster.Node::reboot);
        cluster.pass(60);
        assertThat(cluster.started).containsExactlyInAnyOrder("1/0", "1/1", "1/2", "1/3", "1/4");
        assertThat(cluster.stored().succeeded()).isEqualTo(1);
    }

    @Test
    void a_run_fails_with_the_exit_code_after_its_retries() {
        JobCluster cluster = once(1, 1, 2, 0);
        cluster.exitCode = _ -> 7;
        cluster.pass(60);
        assertThat(cluster.started).hasSize(3);
        assertThat(cluster.runs.get(1L))
                .returns(JobRun.Status.FAILED, JobRun::status)
                .returns(7, JobRun::exit);

        cluster.exitCode = _ -> 0;
        cluster.write(cluster.stored().request());
        cluster.pass(60);
        assertThat(cluster.triggers()).containsExactly("deploy", "manual");
        assertThat(cluster.stored().succeeded()).isEqualTo(1);
    }

    @Test
    void the_deadline_ends_a_run_and_ignores_a_change_of_the_clock() {
        JobCluster cluster = once(1, 1, 5, 20);
        cluster.containerSeconds = 1000;
        cluster.pass(5);
        cluster.time = cluster.time.plus(Duration.ofHours(1));
        cluster.pass(10);
        assertThat(cluster.stored().active()).isPresent();
        cluster.pass(10);
        assertThat(cluster.runs.get(1L).reason()).isEqualTo("it exceeded its deadline of 20 s");
        assertThat(cluster.nodes).allMatch(node -> node.programs.isEmpty());
    }

    @Test
    void another_node_repeats_the_attempt_of_a_dead_node_without_using_a_retry() {
        JobCluster cluster = once(1, 1, 0, 0);
        cluster.containerSeconds = 100;
        cluster.pass(60);
        assertThat(cluster.started).hasSize(1);
        cluster.busy().connected = false;
        cluster.pass(170);
        assertThat(cluster.runs.get(1L).attempts())
                .extracting(Attempt::status)
                .containsExactly(Attempt.Status.LOST, Attempt.Status.SUCCEEDED);
    }

    @Test
    void an_attempt_outlasts_a_partition_that_is_shorter_than_its_work() {
        JobCluster cluster = once(1, 1, 0, 0);
        cluster.containerSeconds = 700;
        cluster.pass(600);
        JobCluster.Node busy = cluster.busy();
        busy.connected = false;
        cluster.pass(300);
        busy.connected = true;
        cluster.pass(20);
        assertThat(cluster.started).hasSize(1);
        assertThat(cluster.stored().succeeded()).isEqualTo(1);
    }

    @Test
    void an_outage_of_the_store_loses_no_attempt() {
        JobCluster cluster = once(1, 1, 0, 0);
        cluster.containerSeconds = 700;
        cluster.pass(5);
        JobCluster.Node busy = cluster.busy();
        cluster.skip(Duration.ofMinutes(10));
        busy.connected = false;
        cluster.pass(5);
        busy.connected = true;
        cluster.pass(100);
        assertThat(cluster.started).hasSize(1);
        assertThat(cluster.stored().succeeded()).isEqualTo(1);
    }

    @Test
    void a_new_revision_replaces_the_run_and_a_stale_node_does_not_undo_that() {
        JobCluster cluster = once(1, 1, 0, 0);
        cluster.containerSeconds = 20;
        cluster.pass(2);
        cluster.revise(new Job(1, 1, 1, 0, "", ZoneOffset.UTC));
        cluster.nodes.getLast().reboot();
        cluster.pass(60);
        assertThat(cluster.runs.values())
                .extracting(JobRun::status)
                .containsExactly(JobRun.Status.REPLACED, JobRun.Status.SUCCEEDED);
        assertThat(cluster.stored().succeeded()).isEqualTo(2);
    }

    @Test
    void missed_instants_are_served_by_one_run() {
        JobCluster cluster = scheduled("0 * * * *");
        cluster.skip(Duration.ofDays(3).plusMinutes(20));
        cluster.pass(30);
        assertThat(cluster.triggers()).containsExactly("2026-05-08T10:00:00Z");
    }

    @Test
    void a_run_that_is_due_waits_for_the_previous_one() {
        JobCluster cluster = scheduled("* * * * *");
        cluster.containerSeconds = 150;
        cluster.pass(210);
        assertThat(cluster.triggers()).containsExactly("2026-05-05T10:01:00Z", "2026-05-05T10:03:00Z");
    }

    @Test
    void a_clock_that_is_set_back_repeats_no_run() {
        JobCluster cluster = scheduled("* * * * *");
        cluster.pass(120);
        cluster.time = cluster.time.minusSeconds(120);
        cluster.pass(180);
        assertThat(cluster.triggers())
                .containsExactly("2026-05-05T10:01:00Z", "2026-05-05T10:02:00Z", "2026-05-05T10:03:00Z");
    }

    @Test
    void a_clock_that_was_years_ahead_does_not_stop_the_schedule() {
        JobCluster cluster = scheduled("0 * * * *");
        cluster.nodes.getFirst().skew = Duration.ofDays(3650);
        cluster.pass(60);
        cluster.nodes.getFirst().skew = Duration.ZERO;
        cluster.skip(Duration.ofHours(1));
        cluster.pass(60);
        assertThat(cluster.triggers()).containsExactly("2036-05-02T10:00:00Z", "2026-05-05T11:00:00Z");
    }

    @Test
    @Tag("slow")
    void with_faults_and_skewed_clocks_each_instant_runs_once_across_daylight_saving() {
        var job = new Job(3, 2, 100, 0, "*/10 * * * *", ZoneId.of("Europe/Berlin"));
        Seeds.each(20, seed -> {
            var random = new Random(seed);
            // Daylight saving time ends at 01:00 UTC.
            var cluster = new JobCluster(seed, 3, job, "2026-10-25T00:42:00Z");
            cluster.lostReplies = 0.1;
            cluster.containerSeconds = 1 + random.nextInt(20);
            cluster.exitCode = _ -> random.nextInt(12) == 0 ? 1 : 0;
            cluster.pass(5);
            for (int step = 0; step < 100; step++) {
                JobCluster.Node node = cluster.nodes.get(random.nextInt(3));
                switch (random.nextInt(4)) {
                    case 0 -> node.reboot();
                    case 1 -> node.skew = Duration.ofSeconds(random.nextInt(-60, 60));
                    default -> cluster.nodes.forEach(each -> each.connected = !each.equals(node));
                }
                cluster.pass(20);
            }
            assertThat(cluster.triggers())
                    .containsExactly("2026-10-25T00:50:00Z", "2026-10-25T01:00:00Z", "2026-10-25T01:10:00Z");
            assertThat(cluster.runs.values())
                    .allMatch(run -> run.done().size() == 3 && run.exit() == 0 && !run.isRunning());
        });
    }
}
