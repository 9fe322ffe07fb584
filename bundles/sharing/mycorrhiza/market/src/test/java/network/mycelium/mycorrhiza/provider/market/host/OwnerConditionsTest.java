package network.mycelium.mycorrhiza.provider.market.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferTerms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnerConditionsTest {
    private static final OfferTerms ANY = OfferTerms.of(Amounts.of(1, 0));
    private static final OwnerConditions.IdleRule RULE = new OwnerConditions.IdleRule(0.5, Duration.ofSeconds(10));

    @TempDir
    Path root;

    private OwnerConditions conditions;
    private long now;
    private long hostTicks;

    @BeforeEach
    void quietHost() throws IOException {
        conditions = new OwnerConditions(new HostSensors(root, () -> List.of(7L, 8L, 9L)));
        process("self", 0);
        assertThat(busyAfter(0)).as("before the first measurement").isTrue();
        assertThat(busyAfter(10)).isFalse();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    private void process(String pid, long ticks) throws IOException {
        write("proc/" + pid + "/stat", "1 (a (b) c) S 1 1 1 0 -1 0 0 0 0 0 " + ticks + " 0 0 0 20 0 1");
    }

    /// Two seconds pass. One busy CPU uses 200 ticks in them.
    private boolean busyAfter(long ticks) throws IOException {
        hostTicks += ticks;
        now += 2000;
        write("proc/stat", "cpu  " + hostTicks + " 0 0 999 0 0 0\ncpu0 1 1 1 1");
        return conditions.sample(ANY.withWhenIdle(true), RULE, now, false).busy();
    }

    private boolean onBattery() {
        return conditions.sample(ANY.withNotOnBattery(true), RULE, now, false).onBattery();
    }

    @Test
    void a_single_burst_ends_no_grant() throws IOException {
        assertThat(List.of(busyAfter(400), busyAfter(0), busyAfter(400), busyAfter(0)))
                .containsOnly(false);
    }

    @Test
    void lasting_load_stops_sharing_until_the_host_was_quiet_long_enough() throws IOException {
        assertThat(List.of(busyAfter(150), busyAfter(150))).containsExactly(false, true);
        assertThat(List.of(busyAfter(0), busyAfter(0), busyAfter(0), busyAfter(0), busyAfter(0)))
                .containsExactly(true, true, true, true, false);
    }

    @ParameterizedTest
    @CsvSource({
        "sys/fs/cgroup/mycelium-0a1b2c3d/cpu.stat, 'usage_usec %d0000'",
        "sys/fs/cgroup/cpuacct/mycelium-0a1b2c3d/cpuacct.usage, '%d0000000'"
    })
    void the_node_its_children_and_its_containers_are_not_the_owner(String file, String format) throws IOException {
        write("proc/7/cgroup", "0::/user.slice");
        write("proc/8/cgroup", "0::/mycelium-0a1b2c3d/web");
        List<Boolean> busy = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            process("self", 200L * i);
            process("7", 200L * i);
            process("8", 200L * i);
            write(file, format.replace("%d", Integer.toString(200 * i)));
            busy.add(busyAfter(i <= 3 ? 600 : 750));
        }
        assertThat(busy).containsExactly(false, false, false, false, true);
    }

    @Test
    void only_a_discharging_system_battery_without_a_charger_counts() throws IOException {
        assertThat(onBattery()).isFalse();
        write("sys/class/power_supply/mouse/type", "Battery");
        write("sys/class/power_supply/mouse/scope", "Device");
        write("sys/class/power_supply/mouse/status", "Discharging");
        assertThat(onBattery()).isFalse();
        write("sys/class/power_supply/BAT0/type", "Battery");
        write("sys/class/power_supply/BAT0/status", "Discharging");
        write("sys/class/power_supply/AC/type", "Mains");
        write("sys/class/power_supply/AC/online", "0");
        assertThat(onBattery()).isTrue();
        write("sys/class/power_supply/AC/online", "1");
        assertThat(onBattery()).isFalse();
    }

    @Test
    void a_host_that_cannot_be_measured_shares_nothing() throws IOException {
        write("proc/self/stat", "unknown");
        assertThat(busyAfter(0)).isTrue();
        assertThat(conditions.problem()).contains("proc/self/stat has an unknown format");
    }
}
