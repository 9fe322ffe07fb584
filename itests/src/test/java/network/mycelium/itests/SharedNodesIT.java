package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The smoke scenarios that require no privilege, on one network that grows from two nodes to three. Each is written
/// beside the other tests of its capability. The one that kills a node comes last.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("smoke")
class SharedNodesIT {
    private static final List<NodeProcess> NODES = new ArrayList<>();

    @TempDir
    static Path temp;

    private static TestNetwork network;

    @BeforeAll
    static void boot() throws Exception {
        network = new TestNetwork(temp);
        NODES.addAll(network.network(2));
    }

    @AfterAll
    static void close() throws Exception {
        network.close();
    }

    @BeforeEach
    void removeEarlierDirectives() throws Exception {
        NodeProcess founder = NODES.getFirst();
        for (JSONObject directive : rows(founder, "network", "directives")) {
            founder.send("network", "undirect", directive.getString("component"))
                    .ok();
        }
    }

    private static List<NodeProcess> nodes(int count) throws Exception {
        while (NODES.size() < count) {
            NODES.add(network.member(NODES.getFirst(), "node" + NODES.size()));
        }
        assertThat(NODES)
                .as("the scenarios are ordered by their number of nodes")
                .hasSize(count);
        return List.copyOf(NODES);
    }

    @Test
    @Order(1)
    @Tag("telemetry")
    void telemetry_is_directed_answers_for_all_members_is_updated_and_leaves_nothing() throws Exception {
        TelemetryComponentIT.directUpdateAndRemove(network, nodes(2), temp);
    }

    @Test
    @Order(2)
    @Tag("bundles")
    void an_operator_imports_an_application_with_its_libraries_and_the_component_leaves_nothing() throws Exception {
        SourcesIT.importAnApplication(nodes(2), temp);
    }

    @Test
    @Order(3)
    @Tag("ipfs")
    void a_directory_that_one_node_added_is_read_on_another() throws Exception {
        List<NodeProcess> both = nodes(2);
        IpfsIT.load(both);
        IpfsIT.addAndReadElsewhere(both.getFirst(), both.getLast(), temp);
    }

    @Test
    @Order(4)
    @Tag("market")
    void directed_nodes_link_and_show_their_map() throws Exception {
        TopologyIT.linkAndShowTheirMap(nodes(2));
    }

    @Test
    @Order(5)
    @Tag("market")
    void a_member_gets_shared_capacity_and_the_owner_takes_it_back() throws Exception {
        MarketIT.shareCapacityAndTakeItBack(nodes(2));
    }

    @Test
    @Order(6)
    @Tag("market")
    void a_discovery_reaches_the_interested_node_and_no_other() throws Exception {
        InformationIT.sendToTheInterestedNode(nodes(3), temp);
    }

    @Test
    @Order(7)
    @Tag("directives")
    void a_directive_given_on_one_node_is_done_by_all_with_bundles_from_each_other() throws Exception {
        DirectedNetworkIT.directUpdateAndWithdraw(network, nodes(3));
    }

    /// Publishes later versions of `weather` than the previous scenario, which directs the latest one.
    @Test
    @Order(8)
    @Tag("bundles")
    void a_version_that_throws_in_activate_stops_at_the_canary() throws Exception {
        ReadinessIT.stopABrokenVersionAtTheCanary(network, nodes(3));
    }

    @Test
    @Order(9)
    @Tag("consensus")
    void a_value_that_was_written_outlives_the_leader() throws Exception {
        SporeGroupIT.writeAndKillTheLeader(nodes(3));
    }
}
