package network.mycelium.federation.provider.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.federation.ServiceConnection;
import network.mycelium.federation.provider.agreement.OwnAgreement;
import network.mycelium.federation.provider.lab.EchoGateway;
import network.mycelium.federation.provider.lab.FederationLab;
import network.mycelium.federation.provider.lab.LabNetwork;
import network.mycelium.federation.provider.lab.LabNode;
import network.mycelium.federation.provider.lab.TwoNetworks;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class FailoverTest extends TwoNetworks {
    private static int streams(LabNode bridge) {
        return bridge.federation.local.get().orElseThrow().openStreams();
    }

    private static void awaitAllBridges(LabNode node, String partner) {
        await().untilAsserted(() -> {
            OwnAgreement own = node.partner(partner).own();
            assertThat(node.federation.router.reports(own))
                    .hasSize(2)
                    .allMatch(report -> report.isConnected(own.partner()));
        });
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void one_reachable_side_suffices(boolean exporter, boolean importer) throws Exception {
        acme.founder.bridge(false).reachable = exporter;
        bob.founder.bridge(false).reachable = importer;
        acme.founder.bridge(true);
        bob.founder.bridge(true);
        exportShop();

        shop(bob.founder).close();
        assertThat(bob.founder.bridgeHost.connections())
                .singleElement()
                .matches(connection -> connection.outbound() == exporter);
    }

    @Test
    void the_first_connection_after_a_partners_bridge_falls_silent_uses_its_other_bridge() throws Exception {
        LabNode second = acme.member("second").bridge(true);
        exportShop();
        awaitAllBridges(acme.founder, "bob");
        shop(bob.founder);
        LabNode used = streams(second) == 1 ? second : acme.founder;

        lab.internet.side(used.key, 1);

        shop(bob.founder);
        assertThat(streams(used == second ? acme.founder : second)).isOne();
    }

    @Test
    void a_bridge_without_the_service_proxy_neither_hides_nor_blocks_the_services() throws Exception {
        LabNode second = acme.member("second").bridge(true);
        exportShop();
        awaitAllBridges(acme.founder, "bob");

        for (LabNode without : List.of(second, acme.founder)) {
            without.federation.services.use(Optional.empty());
            await().untilAsserted(() ->
                    assertThat(without.problems()).singleElement().asString().contains("containers"));
            shop(bob.founder).close();
            without.federation.services.use(Optional.of(without.gateway));
        }

        assertThat(List.of(second, acme.founder)).allMatch(node -> node.gateway.served.get() == 1);
    }

    @Test
    void a_member_fails_over_when_its_bridge_stops() throws Exception {
        LabNode second = bob.member("second").bridge(true);
        LabNode desk = bob.member("desk");
        exportShop();
        awaitAllBridges(desk, "acme");
        ServiceConnection open = shop(desk);

        (streams(second) == 1 ? second : bob.founder).federation.close();

        EchoGateway.assertReset(open);
        shop(desk).close();
    }

    @Test
    void the_nearest_of_the_partners_bridges_gets_the_streams() throws Exception {
        try (var wide = new FederationLab(Files.createDirectory(temp.resolve("wide")), Duration.ofMillis(150))) {
            LabNetwork exporter = wide.network("acme");
            LabNetwork importer = wide.network("bob");
            List<LabNode> bridges = List.of(
                    exporter.founder,
                    exporter.member("east").bridge(true),
                    exporter.member("west").bridge(true));
            FederationLab.federate(exporter, importer, "--export", "service/shop");
            Map<LabNode, Duration> distances = new HashMap<>();
            for (LabNode bridge : bridges) {
                distances.put(bridge, importer.founder.bridgeHost.ping(bridge.key, Duration.ofSeconds(10)));
            }
            LabNode nearest =
                    bridges.stream().min(Comparator.comparing(distances::get)).orElseThrow();

            await().until(() -> {
                int before = nearest.gateway.served.get();
                for (int i = 0; i < 4; i++) {
                    shop(importer.founder).close();
                }
                return nearest.gateway.served.get() == before + 4;
            });
        }
    }

    @Test
    void a_new_bridge_serves_once_the_agreement_lists_it_and_a_demoted_one_stops() throws Exception {
        exportShop();
        LabNode second = acme.member("second").bridge(true);
        await().until(() -> second.problems().equals(List.of("The agreement with bob does not list this bridge.")));

        acme.founder.ok("update", "bob");
        awaitAllBridges(acme.founder, "bob");
        acme.founder.bridge(false);

        await().ignoreExceptions().untilAsserted(() -> shop(bob.founder).close());
        assertThat(second.gateway.served).hasPositiveValue();
    }

    @Test
    void a_bridge_that_is_cut_off_from_its_network_stops() throws Exception {
        LabNode edge = acme.member("edge").bridge(true);
        acme.founder.bridge(false);
        exportShop();
        ServiceConnection open = shop(bob.founder);

        acme.founder.close();

        EchoGateway.assertReset(open);
        await().until(() -> bob.founder.partner("acme").problem().equals("the bridge is cut off from its network"));
        assertThat(edge.problems()).singleElement().asString().endsWith("cut off from its network");
        assertThat(bob.founder.partner("acme").services()).singleElement().matches(listing -> !listing.ready());
    }

    @Test
    void a_read_only_member_cannot_use_a_bridge() throws Exception {
        LabNode guest = bob.member("guest", Access.READ_ONLY);
        exportShop();
        assertThatIOException().isThrownBy(() -> MemberProtocol.status(guest.services.host(), bob.founder.id(), true));
        assertThat(guest.gateway.imported("acme")).isEmpty();
    }
}
