package network.mycelium.mycorrhiza.core.card;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.packet.NumberedSigner;
import network.mycelium.mycorrhiza.mesh.ConnectionStrength;
import network.mycelium.mycorrhiza.mesh.NetworkStatus;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CardValuesTest {
    private static final PeerId NODE = NumberedSigner.of(1).self();

    @ParameterizedTest
    @CsvSource({
        "genesis_hive, 4, 64, 8192, compute",
        "resource_broker, 4, 96, 8192, market",
        "information_hub, 4, 128, 16384, knowledge",
        "edge_sensor, 2, 8, 256, sensing",
        "backup_vault, 3, 16, 8192, storage",
        "bridge_node, 4, 64, 16384, routing"
    })
    void each_type_is_a_preset(String type, int links, int maxConnections, long kibPerSecond, String specialization) {
        MeshProfile profile = MeshProfile.of(NodeCard.of(NODE, NodeType.parse(type)));
        assertThat(profile.links()).isEqualTo(links);
        assertThat(profile.bandwidth()).isEqualTo(kibPerSecond << 10);
        assertThat(profile.card().maxConnections()).isEqualTo(maxConnections);
        assertThat(profile.card().specializations()).containsExactly(specialization);
    }

    @Test
    void an_unknown_type_is_refused_with_the_six_known_ones() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NodeType.parse("hive"))
                .withMessageEndingWith(
                        "genesis_hive, resource_broker, information_hub, edge_sensor, backup_vault, bridge_node");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 1, DORMANT", "0.099, 1, DORMANT", "0.1, 0, WEAK", "0.299, 1, WEAK", "0.3, 0, MODERATE",
        "0.599, 1, MODERATE", "0.6, 0, STRONG", "0.849, 1, STRONG", "0.85, 0.8, STRONG", "0.85, 0.801, SYMBIOTIC",
        "1, 0, STRONG", "1, 1, SYMBIOTIC"
    })
    void the_strength_rises_at_each_border(double utilization, double benefit, ConnectionStrength expected) {
        assertThat(ConnectionStrength.of(utilization, benefit)).isEqualTo(expected);
        assertThat(ConnectionStrength.DORMANT.adapt(utilization, benefit)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "WEAK, 0.08, 1, WEAK",
        "WEAK, 0.079, 1, DORMANT",
        "MODERATE, 0.28, 1, MODERATE",
        "MODERATE, 0.279, 1, WEAK",
        "STRONG, 0.58, 1, STRONG",
        "STRONG, 0.579, 1, MODERATE",
        "SYMBIOTIC, 0.83, 0.79, SYMBIOTIC",
        "SYMBIOTIC, 0.829, 1, STRONG",
        "SYMBIOTIC, 1, 0.78, STRONG",
        "SYMBIOTIC, 0, 0, DORMANT",
        "WEAK, 0.29, 1, WEAK"
    })
    void the_strength_falls_two_points_below_a_border(
            ConnectionStrength before, double utilization, double benefit, ConnectionStrength expected) {
        assertThat(before.adapt(utilization, benefit)).isEqualTo(expected);
    }

    @Test
    void a_load_that_wavers_around_a_border_changes_the_strength_once() {
        List<ConnectionStrength> seen = new ArrayList<>(List.of(ConnectionStrength.WEAK));
        Arrays.stream(new double[] {0.29, 0.31, 0.29, 0.30, 0.285})
                .forEach(load -> seen.add(seen.getLast().adapt(load, 1)));
        assertThat(seen)
                .extracting(ConnectionStrength::text)
                .containsExactly("weak", "weak", "moderate", "moderate", "moderate", "moderate");
    }

    @Test
    void a_usage_that_is_not_a_number_is_refused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new NodeCard.Capacities(1, 0, 1, 1, 0, Double.NaN, 0, "ssd", 0))
                .withMessage("Invalid memory usage NaN: expected 0 to 1");
    }

    @Test
    void the_status_has_the_keys_of_the_command() {
        assertThat(new NetworkStatus(NODE, 5, 4, 0.5, 2, 1).toMap())
                .hasToString("{local_node_id=" + NODE + ", network_size=5, active_connections=4,"
                        + " connection_health_avg=0.5, active_requests=2, active_offers=1}");
    }
}
