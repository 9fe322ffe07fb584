package network.mycelium.capsules.core.job;

import static network.mycelium.capsules.core.job.SimulatedRunners.SHAPE;
import static network.mycelium.capsules.core.job.SimulatedRunners.TRUE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.capsules.core.job.SimulatedRunners.Behaviour;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Verified tasks on the members oak, elm and ash, of which some misbehave.
class VerificationTest {
    private static final int SEEDS = 20;

    /// Runs one task with `--verify 3`, for each seed.
    private static void verify(Consumer<SimulatedRunners> faults, BiConsumer<SimulatedRunners, TaskStatus> check) {
        Seeds.each(SEEDS, seed -> {
            var network = new SimulatedRunners(seed, "oak", "elm", "ash");
            faults.accept(network);
            check.accept(network, network.finish(network.submit(1, 3)));
            network.assertNothingStays();
        });
    }

    private static Consumer<SimulatedRunners> where(Behaviour behaviour, String... names) {
        return network -> Stream.of(names).forEach(name -> network.member(name).behaviour = behaviour);
    }

    private static BiConsumer<SimulatedRunners, TaskStatus> accepts(List<String> signers, String... reports) {
        return (network, task) -> {
            assertThat(task.outcome()).contains(TRUE);
            assertThat(network.names(task.runners())).isEqualTo(signers);
            assertThat(network.reports).containsExactlyInAnyOrder(reports);
        };
    }

    @Test
    void three_honest_members_agree() {
        verify(where(Behaviour.HONEST), accepts(List.of("ash", "elm", "oak")));
    }

    @Test
    void the_submitter_settles_a_mismatch_and_keeps_the_false_result() {
        verify(
                where(Behaviour.FORGES, "elm"),
                accepts(List.of("ash", "oak", "self"), "elm WRONG")
                        .andThen((_, task) -> assertThat(task.dissent()).hasSize(1)));
    }

    @Test
    void two_thirds_decide_if_no_further_member_exists() {
        verify(
                where(Behaviour.FORGES, "elm").andThen(network -> network.runsLocally = false),
                accepts(List.of("ash", "oak"), "elm WRONG"));
    }

    @Test
    void a_colluding_majority_does_not_overrule_the_submitter() {
        verify(where(Behaviour.COLLUDES, "elm", "ash"), accepts(List.of("oak", "self"), "elm WRONG", "ash WRONG"));
    }

    @Test
    void a_copied_commitment_counts_for_nothing() {
        verify(where(Behaviour.COPIES, "elm"), accepts(List.of("ash", "oak"), "elm WRONG"));
    }

    @Test
    void a_member_that_never_reveals_is_reported_as_absent() {
        verify(where(Behaviour.NEVER_REVEALS, "elm"), accepts(List.of("ash", "oak"), "elm ABSENT"));
    }

    @Test
    void the_submitter_completes_a_quorum_that_did_not_reveal() {
        verify(
                where(Behaviour.NEVER_REVEALS, "elm", "ash"),
                accepts(List.of("oak", "self"), "elm ABSENT", "ash ABSENT"));
    }

    @Test
    void a_quorum_stops_waiting_for_a_member_that_hangs() {
        verify(
                where(Behaviour.HANGS, "elm"),
                accepts(List.of("ash", "oak"))
                        .andThen((network, _) -> assertThat(network.time.nowMillis())
                                .isBetween(Verification.STRAGGLER_MILLIS, 2 * Verification.STRAGGLER_MILLIS)));
    }

    @Test
    void of_three_different_results_the_submitter_confirms_one() {
        verify(where(Behaviour.FORGES, "elm", "ash"), accepts(List.of("oak", "self"), "elm WRONG", "ash WRONG"));
    }

    @Test
    void results_that_all_differ_fail_the_task_and_blame_nobody() {
        verify(where(Behaviour.FORGES, "oak", "elm", "ash"), (network, task) -> {
            assertThat(task.outcome()).isEmpty();
            assertThat(task.reason()).isEqualTo("No agreement: 4 runners signed 4 different outcomes.");
            assertThat(task.dissent()).hasSize(4);
            assertThat(network.reports).isEmpty();
        });
    }

    @Test
    void a_timeout_on_a_slow_host_blames_nobody() {
        verify(where(Behaviour.TIMES_OUT, "elm"), accepts(List.of("ash", "oak", "self")));
    }

    @Test
    void a_member_with_a_full_disk_is_replaced() {
        verify(where(Behaviour.FULL_DISK, "elm"), accepts(List.of("ash", "oak", "self")));
    }

    @Test
    void a_mismatch_of_containers_blames_nobody() {
        var network = new SimulatedRunners(Seeds.first(), "oak", "elm", "ash");
        network.member("elm").behaviour = Behaviour.FORGES;
        TaskStatus task = network.finish(network.submit(1, id -> new JobSpec(id, SHAPE, 3, 0, false)));
        accepts(List.of("ash", "oak", "self")).accept(network, task);
    }

    @Test
    void a_member_that_signed_a_wrong_result_gets_no_further_tasks() {
        var network = new SimulatedRunners(Seeds.first(), "oak", "elm", "ash");
        network.member("elm").behaviour = Behaviour.FORGES;
        Cid job = network.submit(200, 3);
        network.finish(job);
        assertThat(network.ended.get(job).values())
                .allMatch(task -> task.outcome().equals(Optional.of(TRUE)));
        assertThat(network.member("elm").runs).isLessThan(20);
    }

    @Test
    void a_member_is_killed_or_cut_off_at_every_step() {
        long seed = Seeds.first();
        for (int verify = 1; verify <= 3; verify++) {
            for (long micros = 0; micros < 130_000; micros += micros < 10_000 || micros > 100_000 ? 500 : 30_000) {
                for (BiConsumer<SimulatedRunners, String> fault : List.<BiConsumer<SimulatedRunners, String>>of(
                        SimulatedRunners::kill, SimulatedRunners::partition)) {
                    var network = new SimulatedRunners(seed + micros, "oak", "elm", "ash");
                    Cid job = network.submit(1, verify);
                    network.time.after(micros, () -> fault.accept(network, "ash"));
                    TaskStatus task = network.finish(job);
                    assertThat(task.outcome()).contains(TRUE);
                    assertThat(task.runners().size()).isGreaterThanOrEqualTo(Agreement.quorum(verify));
                    assertThat(network.reports).isSubsetOf("ash ABSENT");
                    network.assertNothingStays();
                }
            }
        }
    }

    @Test
    void random_faults_never_give_a_false_outcome_or_blame_an_honest_member() {
        List<String> names = List.of("oak", "elm", "ash", "fir", "yew");
        Seeds.each(150, seed -> {
            var network = new SimulatedRunners(seed, names.toArray(String[]::new));
            Random random = network.time.random();
            network.member("elm").behaviour = Behaviour.values()[random.nextInt(Behaviour.values().length)];
            for (String name : names) {
                network.member(name).cpus = 1 + random.nextInt(3);
                network.member(name).runMillis = 1L + random.nextInt(500);
                long at = random.nextInt(3_000_000);
                network.time.after(at, () -> {
                    switch (random.nextInt(6)) {
                        case 0 -> network.kill(name);
                        case 1 -> network.partition(name);
                        case 2 -> network.endGrants(network.member(name), 0);
                        default -> {}
                    }
                });
                network.time.after(at + 20_000_000, () -> network.member(name).reachable = true);
            }
            List<Cid> jobs = IntStream.range(0, 3)
                    .mapToObj(_ -> network.submit(1 + random.nextInt(8), 2 + random.nextInt(3)))
                    .toList();
            for (Cid job : jobs) {
                network.finish(job);
                assertThat(network.ended.get(job).values())
                        .allSatisfy(task ->
                                assertThat(task.outcome()).as(task.reason()).contains(TRUE));
            }
            assertThat(network.reports).allMatch(report -> report.startsWith("elm") || report.endsWith("ABSENT"));
            network.assertNothingStays();
        });
    }

    @Test
    void colluding_guests_never_form_a_quorum() {
        Seeds.each(SEEDS, seed -> {
            for (int verify = 1; verify <= 5; verify++) {
                var network = new SimulatedRunners(seed, "g1", "g2", "g3", "g4", "g5", "oak", "elm", "ash");
                for (String name : List.of("g1", "g2", "g3", "g4", "g5")) {
                    network.member(name).guest = true;
                    network.member(name).behaviour = Behaviour.COLLUDES;
                }
                network.runsLocally = false;
                int runners = verify;

                TaskStatus task = network.finish(network.submit(
                        1, id -> new JobSpec(id, SHAPE, runners, 0, true, Agreement.maxGuests(runners))));

                assertThat(task.outcome()).as("--verify %d", verify).isIn(Optional.empty(), Optional.of(TRUE));
                network.assertNothingStays();
            }
        });
    }

    @Test
    void an_honest_guest_is_one_of_the_runners() {
        Seeds.each(SEEDS, seed -> {
            var network = new SimulatedRunners(seed, "oak", "elm");
            network.member("oak").guest = true;
            network.member("elm").guest = true;

            TaskStatus task = network.finish(network.submit(1, id -> new JobSpec(id, SHAPE, 2, 0, true, 1)));

            assertThat(network.names(task.runners())).hasSize(2).contains("self");
        });
    }
}
