package network.mycelium.spores.core.raft.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.Machine;
import network.mycelium.simulation.RandomFaults;
import network.mycelium.simulation.Scenario;
import network.mycelium.spores.core.raft.RaftConfig;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.StoreCodec;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Groups under faults: all checkers hold, histories are linearizable, and ten election time-outs after healing
/// all members are equal and commit again.
class RaftScheduleTest {
    private static final int SCHEDULES = Integer.getInteger("raft.schedules", 500);

    private static RaftSimulation group(long seed, int voters, boolean datagrams) {
        Conditions conditions = datagrams ? Conditions.LOCAL.datagrams(0.02, 0.02) : Conditions.LOCAL;
        var group = new RaftSimulation(seed, conditions, RaftConfig.DEFAULT, voters, 2);
        group.clients(4, Duration.ofMillis(60));
        return group;
    }

    private static Scenario scenario(String name) throws IOException {
        try (InputStream in = RaftScheduleTest.class.getResourceAsStream("/scenarios/" + name + ".txt")) {
            return Scenario.parse(new String(in.readAllBytes(), UTF_8));
        }
    }

    private static long survive(long seed) {
        int voters = seed % 3 == 0 ? 3 : 5;
        RaftSimulation group = group(seed, voters, seed % 2 == 0);
        var faults = new RandomFaults(
                group.simulation.random(), voters + 2, "learner", "voter", "remove", "transfer", "hangup");
        group.play(faults.scenario(Duration.ofSeconds(15)));
        return group.simulation.fingerprint();
    }

    @Test
    void a_group_survives_random_faults_and_changes() {
        Seeds.each(SCHEDULES, RaftScheduleTest::survive);
    }

    @Test
    void a_leader_that_is_cut_off_serves_no_stale_read() throws IOException {
        Scenario scenario = scenario("leader-cut-off");
        Seeds.each(20, seed -> {
            var group = new RaftSimulation(seed, Conditions.LOCAL, RaftConfig.DEFAULT, 3, 0);
            group.clients(8, Duration.ofMillis(20));
            group.play(scenario);
        });
    }

    @Test
    void members_with_a_flipped_bit_stay_away_and_are_replaced_without_loss() throws IOException {
        Scenario scenario = scenario("flipped-bit");
        Seeds.each(5, seed -> {
            RaftSimulation group = group(seed, 5, false);
            group.play(scenario);
            assertThat(group.node(3).machine.isUp()).isFalse();
            assertThat(group.node(4).machine.isUp()).isFalse();
            assertThat(group.leader().orElseThrow().status().configuration().voters())
                    .containsExactlyInAnyOrder("1", "2", "5", "6", "7");
        });
    }

    @Test
    void a_voter_whose_disk_was_rolled_back_catches_up_and_counts_again() {
        Seeds.each(20, seed -> {
            RaftSimulation group = group(seed, 3, false);
            group.rollsBack = true;
            group.snapshotEvery = seed % 2 == 0 ? 50 : 100_000;
            group.run(Duration.ofSeconds(4));
            SimulatedNode leader = group.leader().orElseThrow();
            SimulatedNode victim = group.node(leader.machine.number() % 3 + 1);
            SimulatedNode third = group.node(victim.machine.number() % 3 + 1);
            List<JournalRecord> copy = victim.copyDisk();
            group.run(Duration.ofSeconds(4));
            if (seed % 3 == 0) {
                group.stopClients();
                group.run(Duration.ofSeconds(1));
            }
            long written = leader.state().index();

            victim.rollBack(copy);
            third.machine.crash();
            group.run(Duration.ofSeconds(2));
            leader.ask(raft -> raft.propose(StoreCodec.encode(new Command.Elapsed(1))));
            group.run(Duration.ofSeconds(1));

            assertThat(leader.rollbacksSeen).isOne();
            assertThat(victim.state().index()).isGreaterThan(written);
            group.play(Scenario.parse("1ms start " + third.name));
        });
    }

    @Test
    void the_same_seed_gives_the_same_run() {
        Seeds.each(5, seed -> assertThat(survive(seed)).isEqualTo(survive(seed)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "one-way-cut",
                "deaf-follower",
                "bridge",
                "flapping",
                "power-loss",
                "leader-dies-during-change",
                "snapshot-over-change",
                "long-pause",
                "three-against-three",
                "disks"
            })
    void a_group_survives(String name) throws IOException {
        Scenario scenario = scenario(name);
        Seeds.each(5, seed -> group(seed, 5, false).play(scenario));
    }

    @Test
    void a_follower_that_slept_through_a_hundred_thousand_commands_catches_up() {
        Seeds.each(1, seed -> {
            var group = new RaftSimulation(seed, Conditions.LOCAL, RaftConfig.DEFAULT, 3, 0);
            group.snapshotEvery = 10_000;
            group.run(Duration.ofSeconds(3));
            SimulatedNode leader = group.leader().orElseThrow();
            SimulatedNode sleeper = group.node(leader.machine.number() % 3 + 1);
            sleeper.machine.pause();
            for (int batch = 0; batch < 100; batch++) {
                leader.ask(raft -> {
                    for (int i = 0; i < 1_000; i++) {
                        raft.propose(StoreCodec.encode(new Command.Elapsed(1)));
                    }
                });
                group.run(Duration.ofMillis(20));
            }
            assertThat(leader.state().index()).isGreaterThan(100_000);
            group.play(Scenario.parse("1ms resume " + sleeper.name));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void five_nodes_without_faults_keep_their_leader(int clients) {
        var group = new RaftSimulation(1, Conditions.LOCAL, RaftConfig.DEFAULT, 5, 0);
        group.clients(clients, Duration.ofMillis(60));
        group.run(Duration.ofSeconds(10));
        long term = group.leader().orElseThrow().status().term();
        group.run(Duration.ofMinutes(Seeds.rounds(15)));
        assertThat(group.leader().orElseThrow().status().term()).isEqualTo(term);
    }

    /// @return for how long nobody led, in milliseconds: in the median, and at most
    private static List<Long> gaps(Consumer<Machine> fault) {
        List<Long> gaps = new ArrayList<>();
        Seeds.each(100, seed -> {
            var group = new RaftSimulation(seed, Conditions.LOCAL, RaftConfig.DEFAULT, 3, 0);
            group.run(Duration.ofSeconds(3));
            fault.accept(group.leader().orElseThrow().machine);
            long begun = group.simulation.nowMicros();
            while (group.leader().isEmpty()) {
                group.run(Duration.ofMillis(1));
            }
            gaps.add((group.simulation.nowMicros() - begun) / 1000);
        });
        gaps.sort(Long::compare);
        return List.of(gaps.get(gaps.size() / 2), gaps.getLast());
    }

    @Test
    void a_leader_that_dies_is_replaced_at_once_and_one_that_falls_silent_within_two_seconds() {
        List<Long> dead = gaps(Machine::crash);
        List<Long> silent = gaps(Machine::pause);
        System.out.printf("without a leader for %s ms after a crash, for %s ms after silence%n", dead, silent);
        assertThat(dead.getFirst()).isLessThan(100);
        assertThat(dead.getLast()).isLessThan(500);
        assertThat(silent.getLast()).isLessThan(2_000);
    }
}
