package network.mycelium.spores.core.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.Machine;
import network.mycelium.spores.core.raft.RaftConfig;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.StoreCodec;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Three voters with the default timeouts, on throttled CPUs, SD cards and home uplinks.
class SlowHostsTest {
    private static final Conditions HOME =
            new Conditions(Duration.ofMillis(50), Duration.ofMillis(50), 0.005, 0, true, 625_000);

    /// A tenth of a CPU: a busy process runs for 10 ms of each 100. About once a minute it stalls for up to 3 s.
    private static void throttle(RaftSimulation group, Machine machine) {
        Random random = group.simulation.random();
        long stall = random.nextInt(200) == 0 ? random.nextLong(500, 3_000) : 90;
        machine.pause();
        group.simulation.after(stall * 1000, () -> {
            machine.resume();
            group.simulation.after(random.nextBoolean() ? 10_000 : 400_000, () -> throttle(group, machine));
        });
    }

    /// A sync takes 50 ms, and one in 200 takes 2 s.
    private static void slowDisk(RaftSimulation group, Machine machine) {
        long millis = group.simulation.random().nextInt(200) == 0 ? 2_000 : 50;
        machine.disks().getFirst().slow(Duration.ofMillis(millis));
        group.simulation.after(100_000, () -> slowDisk(group, machine));
    }

    /// A stall that is longer than all before it can cost a leader its place; the timeout then covers such stalls.
    @Test
    void slow_hosts_elect_at_most_one_new_leader_in_twenty_minutes() {
        Seeds.each(20, seed -> {
            var group = new RaftSimulation(seed, HOME, RaftConfig.DEFAULT, 3, 0);
            for (int node = 1; node <= 3; node++) {
                throttle(group, group.node(node).machine);
                slowDisk(group, group.node(node).machine);
            }
            group.clients(2, Duration.ofSeconds(1));
            Set<Long> termsWithLeader = new HashSet<>();
            for (int step = 0; step < 12_000; step++) {
                group.run(Duration.ofMillis(100));
                group.leader().map(node -> node.status().term()).ifPresent(termsWithLeader::add);
            }
            assertThat(termsWithLeader).hasSizeBetween(1, 2);
        });
    }

    @Test
    void a_group_whose_every_sync_outlasts_the_configured_timeout_elects_a_leader_and_commits() {
        Seeds.each(20, seed -> {
            var group = new RaftSimulation(seed, HOME, RaftConfig.DEFAULT, 3, 0);
            for (int node = 1; node <= 3; node++) {
                group.node(node).machine.disks().getFirst().slow(Duration.ofSeconds(2));
            }
            group.run(Duration.ofMinutes(2));
            SimulatedNode leader = group.leader().orElseThrow();
            long before = leader.state().index();
            leader.ask(raft -> raft.propose(StoreCodec.encode(new Command.Elapsed(1))));
            group.run(Duration.ofSeconds(5));
            assertThat(leader.state().index()).isGreaterThan(before);
        });
    }

    @Test
    void the_short_delays_of_a_start_do_not_slow_a_later_failover() {
        List<Long> timeouts = new ArrayList<>();
        var group = new RaftSimulation(1, Conditions.LOCAL, RaftConfig.DEFAULT, 3, 0);
        group.run(Duration.ofSeconds(3));
        Machine leader = group.leader().orElseThrow().machine;
        leader.pause();
        group.run(Duration.ofMillis(480));
        leader.resume();
        group.run(Duration.ofSeconds(20));
        for (int node = 1; node <= 3; node++) {
            timeouts.add(group.node(node).electionMillis());
        }
        assertThat(timeouts).containsOnly(750L);
    }
}
