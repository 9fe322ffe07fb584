package network.mycelium.itests;

import static network.mycelium.itests.HomeNetwork.soon;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.Router;
import network.mycelium.testkit.hosts.RouterLab;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One public node and two homes of each NAT kind. Nobody loads or configures the component `nat`.
///
/// All homes have the same private range. All routers block UDP, have no hairpinning, and drop the packets of a mapping
/// that was idle for 30 seconds. `restricted2` is behind two routers. The tests share the nodes, and the destructive
/// ones come last.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("reach")
class NatTraversalIT {
    private static final Map<String, Nat> KINDS =
            new TreeMap<>(Map.of("cone", Nat.FULL_CONE, "restricted", Nat.PORT_RESTRICTED, "symmetric", Nat.SYMMETRIC));
    private static final List<String> HOMES =
            List.of("cone1", "cone2", "restricted1", "restricted2", "symmetric1", "symmetric2");
    private static final Duration MAPPING = Duration.ofSeconds(30);

    @TempDir
    static Path temp;

    private static HomeNetwork homes;
    private static final Map<String, Router> ROUTERS = new HashMap<>();

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(RouterLab.missing().isEmpty(), () -> RouterLab.missing().orElse(""));
        homes = new HomeNetwork(temp);
        Map<String, Host> hosts = new HashMap<>(Map.of("oak", homes.lab.publicHost()));
        for (String home : HOMES) {
            Router router = harsh(homes.lab.router(KINDS.get(kind(home)), "192.168.1"));
            ROUTERS.put(home, router);
            hosts.put(home, (home.equals("restricted2") ? harsh(router.router(Nat.PORT_RESTRICTED)) : router).host());
        }
        hosts.put("guest", ROUTERS.get("restricted1").host());
        homes.boot(hosts);
        homes.init("oak");
        for (String home : HOMES) {
            // The Raft group is spread over the sites, so each kind gets a voter.
            homes.join("oak", home, "--labels", "site=" + kind(home));
        }
        HOMES.forEach(home -> homes.awaitRelays(home, 2));
        // Now, because a later test adds an operator, whose signature these would require.
        homes.network.publish(oak(), "1.0.0");
        TestNetwork.direct(oak(), "weather", "--on", "1", "--labels", "site=symmetric");
    }

    private static Router harsh(Router router) throws IOException {
        return router.blockUdp(true).mappingTimeout(MAPPING).strict();
    }

    private static String kind(String home) {
        return home.replaceAll("\\d", "");
    }

    @AfterAll
    static void stop() throws Exception {
        if (homes != null) {
            homes.close();
        }
    }

    private static NodeProcess oak() {
        return homes.node("oak");
    }

    private static String[] expectedReach(String one, String other) {
        List<String> kinds = List.of(kind(one), kind(other));
        // Two ordinary dials that cross open a hole too, and then count as direct.
        return kinds.contains("symmetric") && !kinds.contains("cone")
                ? new String[] {"relayed"}
                : new String[] {"direct", "punched"};
    }

    @Test
    @Order(1)
    void each_pair_is_direct_unless_a_symmetric_router_faces_one_that_filters() throws Exception {
        for (String one : HOMES) {
            homes.awaitReach(one, "oak", "direct");
            for (String other : HOMES.subList(HOMES.indexOf(one) + 1, HOMES.size())) {
                homes.awaitReach(one, other, expectedReach(one, other));
            }
            soon("the dial-back to " + one)
                    .untilAsserted(() -> assertThat(homes.status(one).toMap())
                            .containsEntry("behind nat", true)
                            .containsEntry("reachability", kind(one).equals("cone") ? "reachable" : "unreachable"));
        }
        soon("the reason")
                .untilAsserted(
                        () -> assertThat(homes.reach("symmetric1", "symmetric2").getString("reason"))
                                .contains("through ", "symmetric NAT"));
        assertThat(homes.status("oak").toMap())
                .containsEntry("behind nat", false)
                .containsEntry("is relay", true)
                .containsEntry("reservations", HOMES.size());
    }

    /// Registers a service that echoes its node's id, and the command `almanac ask` that calls every instance.
    private static TestBundle almanac() {
        Path checkout = ForeignPeers.checkout();
        return TestBundle.named("test.almanac", "1.0.0")
                .component("almanac")
                .compiledWith(checkout.resolve("spores/api/target/spores.api-0.1.0.jar"))
                .compiledWith(checkout.resolve("bundles/core/libp2p/api/target/libp2p.api-0.1.0.jar"))
                .compiledWith(checkout.resolve("bundles/core/node/api/target/node.api-0.1.0.jar"))
                .add("Import-Package", "network.mycelium.spores.service")
                .add("Import-Package", "network.mycelium.libp2p")
                .add("Import-Package", "network.mycelium.node.command")
                .source("test.almanac.Almanac", """
                        package test.almanac;
                        import java.util.*;
                        import network.mycelium.libp2p.*;
                        import network.mycelium.node.command.*;
                        import network.mycelium.spores.service.*;
                        import org.osgi.framework.*;
                        class Almanac {
                            static void start(BundleContext context) {
                                Host host = context.getService(context.getServiceReference(Host.class));
                                Directory directory = context.getService(context.getServiceReference(Directory.class));
                                context.registerService(ProtocolHandler.class, s -> s.output().write(host.id().bytes()),
                                        FrameworkUtil.asDictionary(Map.of(ProtocolHandler.PROTOCOL, "/almanac/1")));
                                directory.register(new Service("almanac", "/almanac/1", Map.of()));
                                Command ask = Command.named("ask", "Call every instance").runs(a -> {
                                    Table table = Table.of("peer");
                                    for (Instance one : directory.find("almanac")) {
                                        if (!one.node().equals(host.id())) {
                                            try (Stream stream = host.open(one.node(), one.service().endpoint())) {
                                                table.row(PeerId.parse(stream.input().readAllBytes()).toString());
                                            }
                                        }
                                    }
                                    return table;
                                });
                                context.registerService(CommandGroup.class, () -> CommandList.of("almanac", ask), null);
                            }
                        }
                        """)
                .activator("Almanac.start(context);", "");
    }

    @Test
    @Order(2)
    void all_nine_pairs_carry_raft_and_services() throws Exception {
        TestNetwork.direct(oak(), "spores");
        homes.network.publish(oak(), almanac());
        TestNetwork.awaitVoters(oak(), 5);
        for (String home : HOMES) {
            TestNetwork.awaitOffered(homes.node(home), "almanac");
            soon("the directory")
                    .untilAsserted(
                            () -> homes.node(home).send("spore", "services").ok());
            homes.node(home).send("component", "load", "almanac").ok();
        }
        for (String home : HOMES) {
            soon("the instances at " + home)
                    .untilAsserted(() -> assertThat(rows(homes.node(home), "almanac", "ask"))
                            .extracting(row -> row.getString("peer"))
                            .containsExactlyInAnyOrderElementsOf(HOMES.stream()
                                    .filter(other -> !other.equals(home))
                                    .map(homes::peer)
                                    .toList()));
        }

        for (String kind : KINDS.keySet()) {
            String leader = lead(kind);
            for (String home : HOMES) {
                homes.node(home).send("spore", "put", "from/" + home, leader).ok();
                assertThat(oak().send("spore", "get", "from/" + home).ok().out())
                        .contains(leader);
            }
            soon("all voters in sync with " + leader)
                    .untilAsserted(() -> assertThat(rows(homes.node(leader), "spore", "members"))
                            .allMatch(row -> row.getString("state").equals("ok")));
        }
    }

    /// Makes a voter of that kind the leader. The group may still be moving its voters.
    private static String lead(String kind) {
        return soon("a leader of the kind " + kind)
                .until(
                        () -> {
                            for (JSONObject row : rows(oak(), "spore", "members")) {
                                String node = row.getString("node");
                                if (kind(node).equals(kind)
                                        && row.getString("role").equals("leads")) {
                                    return node;
                                }
                                if (kind(node).equals(kind)
                                        && row.getString("role").equals("votes")) {
                                    oak().send("spore", "transfer", node);
                                }
                            }
                            return "";
                        },
                        leader -> !leader.isEmpty());
    }

    /// When each of a node's connections to a peer was opened.
    private static List<String> connections(String from, String to) throws IOException {
        return rows(homes.node(from), "p2p", "peers").stream()
                .filter(row -> row.getString("peer").equals(homes.peer(to)))
                .map(row -> row.getString("since"))
                .toList();
    }

    @Test
    @Order(3)
    void connections_outlast_mappings_that_expire_after_30_seconds() throws Exception {
        String direct = soon("one connection")
                .until(() -> connections("restricted1", "restricted2"), all -> all.size() == 1)
                .getFirst();

        await().during(MAPPING.plusSeconds(5))
                .atMost(TestNetwork.SOON)
                .pollInterval(Duration.ofSeconds(5))
                .until(() -> connections("restricted1", "restricted2").contains(direct));

        homes.node("restricted1").send("p2p", "ping", homes.peer("restricted2")).ok();
    }

    @Test
    @Order(4)
    void a_node_joins_an_issuer_behind_nat_and_loses_its_circuits_when_it_is_revoked() throws Exception {
        List<NodeProcess> operators = List.of(oak(), homes.node("symmetric1"));
        homes.network.operators(operators, "symmetric1");

        homes.join("symmetric1", "guest", "--access", "limited");

        homes.awaitReach("guest", "symmetric1", "relayed");
        homes.awaitReach("guest", "restricted1", "direct");
        assertThat(homes.reach("guest", "restricted1").getString("address")).startsWith("/ip4/192.168.1.");

        oak().send("network", "revoke", "guest").ok();

        soon("no connection of the revoked node")
                .untilAsserted(() ->
                        assertThat(rows(homes.node("guest"), "p2p", "peers")).isEmpty());
        assertThat(connections("symmetric1", "guest")).isEmpty();
        String circuit = "/ip4/%s/tcp/%s/p2p/%s/p2p-circuit/p2p/%s"
                .formatted(
                        homes.host("oak").address(),
                        TestNetwork.address(oak()).split("/", -1)[4],
                        homes.peer("oak"),
                        homes.peer("symmetric1"));
        assertThat(homes.node("guest").send("p2p", "connect", circuit).err()).contains("revoked");
        homes.node("guest").kill();
    }

    @Test
    @Order(5)
    void a_node_is_reached_again_after_a_new_public_address_and_after_a_reboot_of_its_router() throws Exception {
        String address = ROUTERS.get("restricted1").changeAddress();

        homes.awaitTraffic("symmetric1", "restricted1");
        soon("a direct connection to the new address")
                .untilAsserted(() -> assertThat(
                                homes.reach("restricted2", "restricted1").optString("address"))
                        .startsWith("/ip4/" + address + "/"));

        ROUTERS.get("symmetric2").reboot();

        homes.awaitTraffic("symmetric1", "symmetric2");
        homes.awaitTraffic("oak", "symmetric2");
        homes.awaitRelays("symmetric2", 2);
    }

    /// What each node has done with `weather`.
    private static List<String> weatherEvents(List<String> names) throws IOException {
        List<String> events = new ArrayList<>();
        for (String name : names) {
            rows(homes.node(name), "component", "history", "weather")
                    .forEach(row -> events.add(name + new TreeMap<>(row.toMap())));
        }
        return events;
    }

    @Test
    @Order(6)
    void traffic_resumes_and_no_replica_moves_when_a_relay_loses_its_power() throws Exception {
        List<String> pair = List.of("symmetric1", "symmetric2");
        List<NodeProcess> nodes = pair.stream().map(homes::node).toList();
        soon("one replica").until(() -> TestNetwork.running(nodes) == 1);
        homes.awaitReach("symmetric1", "symmetric2", "relayed");
        String relay = homes.relayBetween("symmetric1", "symmetric2");
        List<String> before = weatherEvents(pair);

        homes.host(relay).connect(false);
        homes.node(relay).kill();

        homes.awaitTraffic("symmetric1", "symmetric2");
        assertThat(homes.relayBetween("symmetric1", "symmetric2")).isNotEqualTo(relay);
        for (String name : pair) {
            soon("the dead relay")
                    .untilAsserted(() -> assertThat(homes.reach(name, relay).toMap())
                            .containsEntry("reach", "unreachable")
                            .containsEntry("reason", "no member receives its heartbeats"));
            homes.awaitRelays(name, 2);
        }
        // A replica would move 3 seconds after its node was suspected.
        await().during(Duration.ofSeconds(10))
                .atMost(Duration.ofSeconds(40))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(weatherEvents(pair)).isEqualTo(before));
    }
}
