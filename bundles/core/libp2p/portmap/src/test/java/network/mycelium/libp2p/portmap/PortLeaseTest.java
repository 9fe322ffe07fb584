package network.mycelium.libp2p.portmap;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.mycelium.node.metrics.Metrics;
import org.junit.jupiter.api.Test;

class PortLeaseTest {
    private static final long SECOND = 1_000_000_000;

    private final ScriptedProtocol first = new ScriptedProtocol("first");
    private final ScriptedProtocol second = new ScriptedProtocol("second");
    private final PortLease lease = new PortLease(
            List.of(first, second),
            4001,
            Duration.ofMinutes(1),
            new Metrics().counter("requests_total", "Requests.", "protocol", "result"),
            0);

    @Test
    void the_protocol_that_worked_renews_the_granted_port_and_removes_it() {
        second.granting("192.0.2.1", 5000, 600);
        assertThat(lease.maintain(0)).isEqualTo(60 * SECOND);
        lease.maintain(59 * SECOND);
        lease.maintain(60 * SECOND);
        lease.release();
        assertThat(first.calls).containsExactly("map 4001");
        assertThat(second.calls).containsExactly("map 4001", "map 5000", "unmap 5000");
    }

    @Test
    void a_short_lifetime_is_renewed_at_its_half_but_never_in_a_tight_loop() {
        first.granting("192.0.2.1", 5000, 30);
        assertThat(lease.maintain(0)).isEqualTo(15 * SECOND);
        first.granting("192.0.2.1", 5000, 1);
        assertThat(lease.maintain(15 * SECOND)).isEqualTo(17 * SECOND);
    }

    @Test
    void a_mapping_outlasts_failed_renewals_until_it_expires_and_then_all_protocols_are_tried() {
        first.granting("192.0.2.1", 5000, 0xffffffffL);
        long now = lease.maintain(0);
        first.grant = null;
        second.granting("192.0.2.1", 6000, 0);
        while (now < 600 * SECOND) {
            now = lease.maintain(now);
            assertThat(lease.state().grant().orElseThrow().protocol()).isSameAs(first);
            assertThat(lease.state().failure()).isEqualTo("first: no response");
        }
        lease.maintain(now);
        assertThat(lease.state().grant().orElseThrow().external().getPort()).isEqualTo(6000);
    }

    @Test
    void a_router_without_mapping_is_asked_ever_less_often() {
        for (long now = 0; now < 3600 * SECOND; now = lease.maintain(now)) {
            lease.suspect();
        }
        assertThat(first.calls).hasSizeBetween(10, 15);
        assertThat(lease.state().failure()).isEqualTo("first: no response; second: no response");
    }

    @Test
    void a_lost_connection_brings_the_renewal_forward() {
        first.granting("192.0.2.1", 5000, 600);
        lease.maintain(0);
        lease.suspect();
        assertThat(lease.maintain(SECOND)).isEqualTo(10 * SECOND);
    }
}
