package network.mycelium.bft.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.bft.core.message.JournalRecord.Proven;
import network.mycelium.bft.core.message.JournalRecord.Received;
import network.mycelium.bft.core.simplex.SimplexConfig;
import network.mycelium.bft.core.simulation.Numbers.Ordered;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Vote;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.Scenario;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What a group of validators must live through, case by case.
class SurvivalTest {
    private static BftSimulation group(long seed, int size) {
        return new BftSimulation(seed, Conditions.LOCAL, SimplexConfig.DEFAULT, size);
    }

    private static BftSimulation busy(long seed, int size) {
        BftSimulation group = group(seed, size);
        group.client(Duration.ofMillis(10));
        return group;
    }

    @Test
    void more_faulty_ones_than_may_be_halt_the_group_which_goes_on_when_they_are_back() {
        Seeds.each(5, seed -> {
            BftSimulation group = busy(seed, 4);
            group.faults.play(Scenario.parse("1s crash 2,3"));
            group.run(Duration.ofSeconds(2));
            long height = group.invariants.height();
            group.stopClient();
            group.run(Duration.ofHours(1));
            assertThat(group.invariants.height()).isEqualTo(height);
            group.validator(1).machine.start();
            group.ask(group.asked() + 1);
            group.await(
                    Duration.ofSeconds(2),
                    "the number is ordered",
                    () -> group.validator(0).state().last() == group.asked());
            group.faults.healAll();
            group.settles();
        });
    }

    @Test
    void all_stop_uncleanly_just_after_they_gave_a_view_up() {
        Seeds.each(20, seed -> {
            BftSimulation group = busy(seed, 4);
            long after = 200 + seed % 12;
            group.play(Scenario.parse("1s pause leader\n%dms crash 1,2,3,4\n2s start 1,2,3,4\n%dms crash 1,2,3,4"
                    .formatted(1000 + after, 2000 + after)));
        });
    }

    /// Half of the validators hold the block of view 1 as notarised, the others hold the view as nullified.
    @Test
    void halves_with_different_certificates_for_one_view_come_together() {
        Seeds.each(20, seed -> {
            BftSimulation group = group(seed, 4);
            var block = new Block(
                    1,
                    1,
                    0,
                    group.first.hash(),
                    Ordered.NOTHING.apply(Numbers.payload(1)).orElseThrow().root(),
                    Numbers.payload(1));
            for (SimulatedValidator node : group.honest()) {
                List<JournalRecord> journal = node.number % 2 == 0
                        ? List.of(
                                new Received(block),
                                new Proven(certificate(group, new Subject(Kind.NOTARIZE, 1, block.hash()))))
                        : List.of(new Proven(certificate(group, Subject.nullify(1))));
                node.disk.append(journal, () -> {}, why -> {});
            }
            group.run(Duration.ofMillis(10));
            group.honest().forEach(node -> node.machine.crash());
            group.honest().forEach(node -> node.machine.start());
            group.ask(5);
            group.await(
                    Duration.ofSeconds(1),
                    "all have ordered 5",
                    () -> group.honest().stream().allMatch(node -> node.state().last() == 5));
        });
    }

    private static Certificate certificate(BftSimulation group, Subject subject) {
        return new Certificate(
                subject,
                IntStream.range(0, 3)
                        .mapToObj(signer -> new Vote(
                                subject,
                                signer,
                                new FakeSignatures(FakeSignatures.key(signer))
                                        .sign(subject.signingInput(group.validators.epoch()))))
                        .toList());
    }

    @Test
    void a_validator_that_stood_still_for_a_hundred_thousand_numbers_catches_up() {
        Seeds.each(1, seed -> {
            var config = new SimplexConfig(Duration.ofMillis(100), 1 << 20, 200_000, 500_000, 50_000);
            var group = new BftSimulation(seed, Conditions.LOCAL, config, 4);
            group.validator(3).machine.pause();
            while (group.asked() < 100_000) {
                group.ask(group.asked() + 10);
                group.run(Duration.ofMillis(3));
            }
            group.validator(3).machine.resume();
            group.settles();
            assertThat(group.validator(3).height()).isGreaterThan(5_000);
        });
    }

    @Test
    void a_state_larger_than_a_message_arrives_over_slow_links_while_others_go_on() {
        var slow = new Conditions(Duration.ofMillis(60), Duration.ofMillis(80), 0, 0, true, 100_000_000);
        var config = new SimplexConfig(Duration.ofMillis(100), 1 << 20, 1_000, 100_000, 5);
        Seeds.each(3, seed -> {
            var group = new BftSimulation(seed, slow, config, 4);
            group.client(Duration.ofMillis(100));
            group.validator(3).machine.pause();
            group.run(Duration.ofSeconds(30));
            group.validator(3).machine.resume();
            long height = group.invariants.height();
            group.await(
                    Duration.ofSeconds(10),
                    "the late one is beyond " + height,
                    () -> group.validator(3).height() > height);
        });
    }

    @Test
    void who_lost_its_journal_follows_and_never_votes_again() {
        Seeds.each(10, seed -> {
            BftSimulation group = busy(seed, 4);
            String damage = seed % 2 == 0 ? "damaged" : "wiped";
            group.play(Scenario.parse("1s crash 2\n1001ms disk 2 %s\n2s start 2\n4s heal".formatted(damage)));
            assertThat(group.validator(1).votes()).isFalse();
        });
    }

    @Test
    void who_lost_its_journal_does_not_vote_after_another_restart_either() {
        Seeds.each(3, seed -> {
            BftSimulation group = busy(seed, 4);
            group.play(Scenario.parse("1s crash 2\n1001ms disk 2 wiped\n2s start 2\n3s crash 2\n4s start 2\n5s heal"));
            assertThat(group.validator(1).votes()).isFalse();
        });
    }

    @Test
    void who_stopped_before_anything_was_to_be_ordered_votes_afterwards() {
        BftSimulation group = group(1, 4);
        group.faults.play(Scenario.parse("1s crash 2\n2s start 2"));
        group.run(Duration.ofSeconds(3));
        assertThat(group.validator(1).votes()).isTrue();
    }

    @Test
    void a_disk_that_is_full_or_does_not_sync_stops_its_validator_alone() {
        Seeds.each(
                10,
                seed -> busy(seed, 4)
                        .play(
                                Scenario.parse(
                                        "1s disk 2 full\n2s disk 2 good\n2s start 2\n3s disk leader sync-fails\n4s disk 1 slow\n5s heal")));
    }

    @ParameterizedTest
    @EnumSource(names = {"EQUIVOCATE", "NULLIFY_AND_FINALIZE", "CONFLICTING_VOTES"})
    void who_signs_what_contradicts_itself_is_named_with_a_proof(Lie lie) {
        Seeds.each(5, seed -> {
            BftSimulation group = busy(seed, 4);
            group.validator(2).lie = lie;
            group.run(Duration.ofSeconds(3));
            assertThat(group.honest()).anyMatch(node -> node.accused.contains(2));
            assertThat(group.honest()).allMatch(node -> node.accused.isEmpty() || node.accused.equals(Set.of(2)));
        });
    }

    @Test
    void an_epoch_ends_with_the_same_state_for_all_and_nobody_votes_after_it() {
        Seeds.each(20, seed -> {
            BftSimulation group = busy(seed, 4);
            group.run(Duration.ofMillis(500));
            group.stopClient();
            group.run(Duration.ofMillis(20));
            group.ask(Ordered.END);
            group.await(
                    Duration.ofSeconds(1),
                    "the epoch is over for all",
                    () -> group.honest().stream().allMatch(node -> node.status().ended()));
            assertThat(group.honest())
                    .extracting(SimulatedValidator::state)
                    .containsOnly(group.validator(0).state());
            long height = group.invariants.height();
            group.run(Duration.ofSeconds(10));
            assertThat(group.invariants.height()).isEqualTo(height);
        });
    }

    @Test
    void a_quiet_group_stays_quiet() {
        Seeds.each(3, seed -> {
            BftSimulation group = busy(seed, 4);
            group.run(Duration.ofSeconds(1));
            group.settles();
            group.run(Duration.ofSeconds(1));
            long before = group.messages();
            long view = group.validator(0).status().view();
            group.run(Duration.ofMinutes(10));
            assertThat(group.messages() - before).isLessThan(10 * 60 / 5 * 4 * 3 + 50);
            assertThat(group.validator(0).status().view()).isEqualTo(view);
        });
    }

    @Test
    void a_leader_dies_and_clients_wait_once_for_less_than_three_hundred_milliseconds() {
        List<Long> gaps = new ArrayList<>();
        Seeds.each(20, seed -> {
            BftSimulation group = busy(seed, 4);
            group.run(Duration.ofSeconds(1));
            group.faults.play(Scenario.parse("1ms crash leader"));
            long longest = 0;
            long late = 0;
            long last = group.simulation.nowMicros();
            long height = group.invariants.height();
            for (int step = 0; step < 5_000; step++) {
                group.run(Duration.ofMillis(1));
                if (group.invariants.height() > height) {
                    long gap = (group.simulation.nowMicros() - last) / 1000;
                    late += gap > 100 ? 1 : 0;
                    longest = Math.max(longest, gap);
                    height = group.invariants.height();
                    last = group.simulation.nowMicros();
                }
            }
            gaps.add(longest);
            assertThat(late).isLessThanOrEqualTo(1);
        });
        gaps.sort(Long::compare);
        System.out.printf("clients wait %d ms in the median, %d at most%n", gaps.get(gaps.size() / 2), gaps.getLast());
        assertThat(gaps.getLast()).isLessThan(300);
    }

    @Test
    void ten_validators_all_over_the_world_decide_within_three_hundred_milliseconds() {
        var world = new Conditions(Duration.ofMillis(5), Duration.ofMillis(120), 0, 0, true, 100_000_000);
        List<Long> times = new ArrayList<>();
        Seeds.each(5, seed -> {
            var group = new BftSimulation(seed, world, SimplexConfig.DEFAULT, 10);
            for (int number = 1; number <= 60; number++) {
                long before = group.simulation.nowMicros();
                group.ask(number);
                long wanted = number;
                group.await(
                        Duration.ofSeconds(10),
                        "number " + number,
                        () -> group.honest().stream()
                                        .filter(node -> node.state().last() >= wanted)
                                        .count()
                                >= 4);
                times.add((group.simulation.nowMicros() - before) / 1000);
            }
        });
        times.sort(Long::compare);
        System.out.printf(
                "ten validators all over the world: final after %d ms in the median%n", times.get(times.size() / 2));
        assertThat(times.get(times.size() / 2)).isLessThan(300);
    }
}
