package network.mycelium.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.simulation.Disk.DamagedRecordException;
import network.mycelium.simulation.Disk.Fault;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MachineTest {
    private final Simulation simulation = new Simulation(7);
    private final List<String> happened = new ArrayList<>();
    private final Machine machine = new Machine(simulation, 1, () -> happened.add("start"));
    private final Disk<Integer> disk = new Disk<>(simulation, machine);

    @BeforeEach
    void start() {
        machine.start();
        happened.clear();
    }

    private void append(Integer... records) {
        disk.append(List.of(records), () -> happened.add("synced " + records[0]), why -> happened.add(why));
    }

    @Test
    void a_crash_forgets_timers_and_messages() {
        machine.after(1_000, () -> happened.add("timer"));
        machine.every(Duration.ofMillis(1), () -> happened.add("tick"));
        machine.crash();
        machine.receive(() -> happened.add("message"));
        simulation.run(Duration.ofSeconds(1));
        machine.start();
        simulation.run(Duration.ofSeconds(1));
        assertThat(happened).containsExactly("start");
    }

    @Test
    void a_pause_holds_back_timers_and_messages_in_their_order() {
        machine.pause();
        machine.after(2_000, () -> happened.add("timer"));
        machine.receive(() -> happened.add("message"));
        simulation.run(Duration.ofSeconds(1));
        assertThat(happened).isEmpty();
        machine.resume();
        assertThat(happened).containsExactly("message", "timer");
    }

    @Test
    void messages_to_a_paused_machine_have_a_bound() {
        machine.pause();
        for (int i = 0; i < Machine.MAX_WAITING + 10; i++) {
            machine.receive(() -> happened.add("message"));
        }
        machine.resume();
        assertThat(happened).hasSize(Machine.MAX_WAITING);
    }

    @Test
    void a_clock_jumps_on_its_own_machine_alone() {
        machine.jump(Duration.ofSeconds(3));
        assertThat(machine.nowMicros()).isEqualTo(3_000_000);
        assertThat(simulation.nowMicros()).isZero();
    }

    @Test
    void a_crash_keeps_what_was_synced_and_a_prefix_of_the_rest() {
        append(1, 2);
        simulation.run(Duration.ofSeconds(1));
        assertThat(happened).containsExactly("synced 1");
        append(3, 4, 5);
        machine.crash();
        assertThat(List.of(1, 2, 3, 4, 5).subList(0, disk.read().size())).isEqualTo(disk.read());
        assertThat(disk.read()).hasSizeGreaterThanOrEqualTo(2);
        assertThat(disk.next()).isEqualTo(disk.read().size() + 1);
        simulation.run(Duration.ofSeconds(1));
        assertThat(happened).containsExactly("synced 1");
    }

    @Test
    void appends_during_a_sync_share_the_next_one() {
        append(1);
        append(2);
        append(3);
        long events = simulation.run(Duration.ofSeconds(1));
        assertThat(happened).containsExactly("synced 1", "synced 2", "synced 3");
        assertThat(events).isEqualTo(2);
    }

    @Test
    void a_full_or_failing_disk_says_so() {
        disk.fault(Fault.FULL);
        append(1);
        simulation.run(Duration.ofSeconds(1));
        disk.fault(Fault.SYNC_FAILS);
        append(2);
        simulation.run(Duration.ofSeconds(1));
        assertThat(happened).containsExactly("the disk is full", "the disk does not sync");
    }

    @Test
    void a_damaged_record_is_told_until_it_is_dropped() {
        append(1);
        simulation.run(Duration.ofSeconds(1));
        disk.damage();
        assertThatThrownBy(disk::read)
                .isInstanceOf(DamagedRecordException.class)
                .hasMessageContaining("1");
        append(2);
        disk.truncateBefore(2);
        assertThat(disk.read()).containsExactly(2);
        disk.truncateBefore(9);
        assertThat(disk.read()).isEmpty();
        assertThat(disk.next()).isEqualTo(3);
    }
}
