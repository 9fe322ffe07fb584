package network.mycelium.capsules.core.job;

import static network.mycelium.capsules.core.job.SimulatedRunners.SHAPE;
import static network.mycelium.capsules.core.job.SimulatedRunners.TRUE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.capsules.core.job.SimulatedRunners.Behaviour;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The order of jobs, and their use of capacity.
class SchedulerTest {
    private final SimulatedRunners lone = new SimulatedRunners(Seeds.first());
    private final SimulatedRunners network = new SimulatedRunners(Seeds.first(), "oak", "elm");

    private Cid withPriority(int tasks, int priority) {
        return lone.submit(tasks, id -> new JobSpec(id, SHAPE, 1, priority, true));
    }

    @Test
    void a_lone_node_runs_a_job_itself() {
        assertThat(lone.finish(lone.submit(3, 1)).runners()).containsExactly(lone.self.id);
        lone.assertNothingStays();
    }

    @Test
    void one_grant_of_each_member_serves_all_tasks_and_the_next_job() {
        network.finish(network.submit(500, 1));
        network.finish(network.submit(1, 1));
        assertThat(network.grants).isEqualTo(2);
        assertThat(network.member("oak").runs).isBetween(200, 300);
        assertThat(network.self.runs).isZero();
        network.assertNothingStays();
    }

    @ParameterizedTest
    @CsvSource({"TRANSIENT, 2", "PREEMPTED, 5"})
    void a_job_outlasts_events_that_stop_all_tasks_of_a_member_that_it_needs(FailureKind kind, int events) {
        for (String name : List.of("oak", "elm")) {
            network.member(name).cpus = 4;
            network.member(name).runMillis = 600_000;
        }
        // Too small to take a task, so that the job needs both members.
        network.self.cpus = 0;
        Cid job = network.submit(4, 2);

        for (int i = 0; i < events; i++) {
            network.time.run(Duration.ofSeconds(30));
            network.failAll("oak", kind);
        }

        assertThat(network.finish(job).runners()).contains(network.member("oak").id);
        assertThat(network.member("oak").runs).isEqualTo(4 * (events + 1));
    }

    @Test
    void a_member_that_only_ever_reports_preemption_gets_no_further_task() {
        network.member("oak").cpus = 4;
        network.member("elm").cpus = 0;
        network.member("oak").runMillis = 3_600_000;
        network.self.cpus = 0;
        network.submit(1, 1);

        for (int i = 0; i < 15; i++) {
            network.time.run(Duration.ofSeconds(30));
            network.failAll("oak", FailureKind.PREEMPTED);
        }

        assertThat(network.member("oak").runs).isEqualTo(10);
    }

    @Test
    void a_long_job_returns_its_grants_now_and_then() {
        lone.self.runMillis = 60_000;
        lone.finish(lone.submit(20, 1));
        assertThat(lone.grants).isBetween(4, 5);
    }

    @Test
    void the_higher_priority_runs_first() {
        List<Cid> jobs = List.of(withPriority(1, -1), withPriority(1, 0), withPriority(1, 5));
        lone.finish(jobs.getFirst());
        assertThat(lone.startOrder).isEqualTo(jobs.reversed());
    }

    @Test
    void jobs_of_equal_priority_take_turns() {
        Cid large = withPriority(1000, 0);
        lone.time.run(Duration.ofSeconds(1));
        lone.finish(withPriority(1, 0));
        assertThat(lone.ended.get(large).size()).isLessThan(15);
    }

    @Test
    void waiting_outweighs_a_higher_priority() {
        lone.self.runMillis = 1000;
        Cid urgent = withPriority(1000, 3);
        lone.finish(withPriority(1, 0));
        assertThat(lone.time.nowMillis()).isBetween(180_000L, 185_000L);
        assertThat(lone.hasEnded(urgent)).isFalse();
    }

    @Test
    void small_tasks_do_not_starve_a_large_one() {
        lone.self.cpus = 2;
        Cid small = withPriority(1000, 0);
        lone.time.run(Duration.ofSeconds(1));
        lone.finish(lone.submit(1, id -> new JobSpec(id, new SlotShape(2000, 1, SHAPE.timeout()), 1, 0, true)));
        assertThat(lone.ended.get(small).size()).isLessThan(40);
    }

    @Test
    void a_small_job_uses_the_capacity_that_is_too_little_for_the_first_in_line() {
        lone.self.cpus = 2;
        lone.self.runMillis = 3_600_000;
        lone.submit(1, id -> new JobSpec(id, new SlotShape(1000, 1, Duration.ofHours(2)), 1, 0, true));
        lone.time.run(Duration.ofSeconds(1));
        lone.self.runMillis = 100;
        Cid small = lone.submit(1, 1);
        Cid large = lone.submit(1, id -> new JobSpec(id, new SlotShape(2000, 1, SHAPE.timeout()), 1, 5, true));

        lone.time.run(Duration.ofSeconds(30));

        assertThat(lone.hasEnded(small)).isTrue();
        assertThat(lone.hasEnded(large)).isFalse();
        assertThat(lone.grants).isEqualTo(2);
    }

    @Test
    @Tag("slow")
    void ten_thousand_queued_jobs_share_a_few_requests() {
        lone.self.runMillis = 1;
        List<Cid> jobs =
                IntStream.range(0, 10_000).mapToObj(_ -> withPriority(1, 0)).toList();
        lone.finish(jobs.getLast());
        assertThat(lone.startOrder).isEqualTo(jobs);
        assertThat(lone.grants).isEqualTo(1);
    }

    @Test
    void a_task_moves_within_a_second_when_its_runner_is_killed() {
        network.member("oak").runMillis = 60_000;
        network.member("elm").runMillis = 60_000;
        network.submit(1, 1);
        network.time.run(Duration.ofSeconds(10));
        network.kill(network.member("oak").runs == 1 ? "oak" : "elm");
        network.time.run(Duration.ofSeconds(1));
        assertThat(List.of(network.member("oak").runs, network.member("elm").runs))
                .containsExactly(1, 1);
    }

    @Test
    void a_job_waits_while_too_few_members_are_reachable() {
        network.partition("oak");
        network.partition("elm");
        Cid job = network.submit(1, 3);
        network.time.run(Duration.ofHours(1));
        assertThat(network.hasEnded(job)).isFalse();
        assertThat(network.scheduler.lacksMembers(job)).isTrue();
        network.member("oak").reachable = true;
        network.member("elm").reachable = true;
        assertThat(network.finish(job).runners()).hasSize(3);
    }

    @Test
    void a_job_that_one_member_declines_waits_for_an_unreachable_one() {
        network.member("oak").behaviour = Behaviour.DECLINES;
        Cid job = network.submit(1, 2);
        network.partition("elm");
        network.time.run(Duration.ofMinutes(1));
        network.member("elm").reachable = true;
        assertThat(network.finish(job).outcome()).contains(TRUE);
    }

    @Test
    void one_faulty_member_cannot_fail_a_job() {
        for (Behaviour fault : List.of(
                Behaviour.REFUSES,
                Behaviour.DECLINES,
                Behaviour.FULL_DISK,
                Behaviour.WITHHOLDS,
                Behaviour.HANGS,
                Behaviour.NEVER_REVEALS)) {
            var pair = new SimulatedRunners(Seeds.first(), "oak");
            pair.member("oak").behaviour = fault;
            Cid job = pair.submit(5, 1);
            pair.finish(job);
            assertThat(pair.ended.get(job).values())
                    .as(fault.name())
                    .allMatch(task -> task.outcome().equals(Optional.of(TRUE)));
            pair.assertNothingStays();
        }
    }

    @Test
    void a_task_that_all_refuse_fails_with_the_reason() {
        Stream.of(network.self, network.member("oak"), network.member("elm"))
                .forEach(node -> node.behaviour = Behaviour.REFUSES);
        assertThat(network.finish(network.submit(1, 1)).reason()).isEqualTo("Not a module.");
        network.assertNothingStays();
    }

    @Test
    void a_job_fails_after_three_attempts_on_each_member() {
        lone.self.behaviour = Behaviour.FULL_DISK;
        assertThat(lone.finish(lone.submit(10_000, 1)).reason()).isEqualTo("The run on self failed. No space left.");
        assertThat(lone.self.runs).isEqualTo(3);
        lone.assertNothingStays();
    }

    @Test
    void removing_a_job_at_any_moment_leaves_nothing() {
        Seeds.each(50, seed -> {
            var members = new SimulatedRunners(seed, "oak", "elm", "ash");
            Cid job = members.submit(5, 3);
            members.time.run(Duration.ofMillis(members.time.random().nextInt(400)));
            members.scheduler.remove(job);
            members.assertNothingStays();
        });
    }

    @Test
    void the_same_seed_gives_the_same_run() {
        var twin = new SimulatedRunners(Seeds.first(), "oak", "elm");
        for (SimulatedRunners one : List.of(network, twin)) {
            one.member("oak").behaviour = Behaviour.FORGES;
            one.finish(one.submit(20, 2));
        }
        assertThat(twin.time.fingerprint()).isEqualTo(network.time.fingerprint());
    }

    @Test
    void a_job_waits_for_a_member_that_lowers_its_terms_as_for_one_that_pauses() {
        var pair = new SimulatedRunners(Seeds.first(), "oak");
        Cid job = pair.submit(1, 2);
        pair.member("oak").cpus = 0;
        pair.time.run(Duration.ofMinutes(1));
        assertThat(pair.hasEnded(job)).isFalse();
        assertThat(pair.scheduler.lacksMembers(job)).isTrue();

        pair.member("oak").cpus = 1;
        assertThat(pair.finish(job).outcome()).contains(TRUE);
        pair.assertNothingStays();
    }

    @Test
    void a_job_fails_if_the_market_refuses_a_member_that_shares_enough() {
        var pair = new SimulatedRunners(Seeds.first(), "oak");
        pair.member("oak").neverGrants = true;
        assertThat(pair.finish(pair.submit(1, 2)).reason()).isEqualTo("No member could ever serve it.");
    }

    @Test
    void no_result_of_a_dismissed_member_is_accepted_afterwards() {
        Seeds.each(50, seed -> {
            var members = new SimulatedRunners(seed, "oak", "elm");
            Cid job = members.submit(5, 2);
            members.time.run(Duration.ofMillis(members.time.random().nextInt(400)));
            Set<String> before = Set.copyOf(members.ended.get(job).keySet());
            members.scheduler.dismiss(members.member("oak").id, "It is revoked.");
            members.finish(job);
            assertThat(members.ended.get(job).values())
                    .filteredOn(task -> !before.contains(task.name()))
                    .allSatisfy(
                            task -> assertThat(members.names(task.runners())).containsExactly("elm", "self"));
            members.assertNothingStays();
        });
    }
}
