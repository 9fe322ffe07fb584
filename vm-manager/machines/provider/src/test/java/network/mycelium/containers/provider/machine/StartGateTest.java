package network.mycelium.containers.provider.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.InstanceHealth.State;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartGateTest {
    private DiskHosts hosts;
    private StartGate gate;
    private boolean isElmAlive;
    private long now;

    @BeforeEach
    void ranOnOak(@TempDir Path temp) throws IOException {
        hosts = new DiskHosts(temp);
        DiskHosts.Host oak = hosts.new Host("oak");
        oak.start();
        oak.stop();
        gate = new StartGate(
                oak.ownership,
                () -> List.of(
                        new NodeReport("elm", "elm", isElmAlive, Optional.empty(), Set.of(), Map.of(), List.of(), 0)),
                () -> now);
    }

    private boolean isOpenAfter(Duration time) throws IOException {
        now += time.toNanos();
        return gate.isOpen(hosts.claim);
    }

    @Test
    void another_node_never_starts_it_and_says_what_it_waits_for() throws IOException {
        hosts.owner = "elm";
        assertThat(isOpenAfter(Duration.ofDays(100))).isFalse();
        assertThat(gate.health(true, "").state()).isEqualTo(State.STARTING);
        assertThat(isOpenAfter(StartGate.GRACE)).isFalse();
        assertThat(gate.health(false, "")).isEqualTo(new Health(State.FAILED, "its disk is on elm", ""));
    }

    @Test
    void the_owner_waits_until_its_standby_has_reported() throws IOException {
        assertThat(isOpenAfter(Duration.ZERO)).isTrue();
        hosts.standbys = List.of("elm");
        assertThat(isOpenAfter(Duration.ofDays(1))).isFalse();
        assertThat(gate.health(false, "").problem()).contains("its standby elm may have a newer disk");
        isElmAlive = true;
        assertThat(isOpenAfter(Duration.ofDays(1))).isFalse();
        assertThat(isOpenAfter(StartGate.SYNC)).isTrue();
    }

    @Test
    void an_operators_order_ends_the_wait_for_a_standby() throws IOException {
        hosts.standbys = List.of("elm");
        hosts.order("new:01");
        assertThat(isOpenAfter(Duration.ZERO)).isTrue();
    }

    @Test
    void nobody_starts_it_while_its_standby_takes_over() throws IOException {
        gate.pause(Duration.ofSeconds(2));
        assertThat(isOpenAfter(Duration.ofSeconds(1))).isFalse();
        assertThat(isOpenAfter(Duration.ofSeconds(1))).isTrue();
    }
}
