package network.mycelium.containers.network.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.containers.network.pump.FirewallEvents;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Laboratory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A node's host between its owner's LAN and a second private network. Each act is tried by a real connection.
class FirewallTest {
    private static final int PORT = 81;
    private static final String PUBLIC = "11.0.0.2";
    private static final String VPN = "172.20.0.2";
    private static final String OWN_SERVICE = "10.96.1.16";
    private static final String OTHER_SERVICE = "10.96.2.16";

    private final List<ServerSocket> servers = new ArrayList<>();
    private Laboratory laboratory;
    private Host host;
    private Host lan;
    private NodeNetwork network;

    @BeforeEach
    void begin(@TempDir Path temp) throws IOException {
        Laboratory.missing().ifPresent(Assumptions::abort);
        laboratory = new Laboratory(temp, 3);
        host = laboratory.host(0);
        lan = laboratory.host(1);
        Host far = laboratory.host(2);
        shell(host, "echo 0 >/proc/sys/net/ipv4/ip_forward; ip addr add 11.0.0.1/24 dev eth0");
        shell(host, "ip addr add 172.20.0.1/24 dev eth0");
        shell(
                far,
                "ip addr flush dev eth0; ip addr add %s/24 dev eth0; ip route add default via 172.20.0.1"
                        .formatted(VPN));
        shell(lan, "ip addr add %s/24 dev eth0; ip addr add 169.254.0.9/16 dev eth0".formatted(PUBLIC));
        shell(lan, "ip route add 172.20.0.0/24 via " + host.address());
        shell(host, "ip route add 169.254.0.0/16 via " + lan.address());
        // A redirect would lead the two past the host, because all three share a cable.
        shell(host, "for all in /proc/sys/net/ipv4/conf/*; do echo 0 >$all/send_redirects; done");
        for (Host each : laboratory.hosts()) {
            servers.add(each.call(() -> new ServerSocket(PORT)));
        }
        network = new NodeNetwork(NetworkSettings.of("one"), new Tools(host.prefix()));
    }

    @AfterEach
    void end() throws IOException {
        if (laboratory != null) {
            Optional.ofNullable(network).ifPresent(NodeNetwork::close);
            for (ServerSocket server : servers) {
                server.close();
            }
            laboratory.close();
        }
    }

    private static String shell(Host on, String script) throws IOException {
        return on.run("sh", "-ec", script);
    }

    private static String connect(String address, int port, int seconds) {
        return "timeout %d bash -c '</dev/tcp/%s/%d' 2>/dev/null && echo open || echo closed"
                .formatted(seconds, address, port);
    }

    /// The addresses that accept a connection from a container.
    private List<String> reached(Attachment from, List<String> addresses) throws IOException {
        String script = addresses.stream().map(one -> connect(one, PORT, 20)).collect(Collectors.joining("\n"));
        List<String> results = host.run("nsenter", "--net=" + from.namespace(), "sh", "-c", script)
                .lines()
                .toList();
        return addresses.stream()
                .filter(one -> results.get(addresses.indexOf(one)).equals("open"))
                .toList();
    }

    private static List<EgressPolicy> confined(Attachment container, String... allowed) {
        return List.of(new EgressPolicy(
                List.of(container.address()),
                Stream.of(allowed).map(Subnet::parse).toList()));
    }

    @Test
    void a_tenant_reaches_the_internet_and_what_is_allowed() throws Exception {
        List<String> all = List.of(
                PUBLIC,
                OWN_SERVICE,
                OTHER_SERVICE,
                lan.address(),
                VPN,
                "169.254.0.9",
                host.address(),
                "11.0.0.1",
                network.gateway().getHostAddress());
        Attachment ordinary = network.attach("web-1");
        Attachment tenant = network.attach("shop-1", Optional.of(InetAddress.ofLiteral("10.96.1.17")));
        servers.add(host.call(() -> new ServerSocket(53)));

        network.confine(confined(tenant, OWN_SERVICE + "/28"));

        assertThat(reached(ordinary, all)).isEqualTo(all);
        assertThat(reached(tenant, all)).containsExactly(PUBLIC, OWN_SERVICE);
        String dns = connect(network.gateway().getHostAddress(), 53, 20);
        assertThat(host.run("nsenter", "--net=" + tenant.namespace(), "sh", "-c", dns))
                .startsWith("open");

        network.confine(confined(tenant, OWN_SERVICE + "/28", "10.96.0.0/16", lan.address()));
        assertThat(reached(tenant, all)).containsExactly(PUBLIC, OWN_SERVICE, OTHER_SERVICE, lan.address());

        network.confine(List.of());
        assertThat(reached(tenant, all)).isEqualTo(all);
    }

    @Test
    void a_tenant_stays_confined_after_a_reload_of_the_firewall_and_a_restart_of_the_node() throws Exception {
        List<String> both = List.of(PUBLIC, lan.address());
        Attachment tenant = network.attach("shop-1");
        network.confine(confined(tenant));
        var changed = new CountDownLatch(1);

        try (FirewallEvents events = host.call(() -> new FirewallEvents(changed::countDown))) {
            shell(host, "nft flush ruleset");
            assertThat(changed.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(events.isListening()).isTrue();
        }
        assertThat(network.restoreRules()).isTrue();
        assertThat(reached(tenant, both)).containsExactly(PUBLIC);

        network = new NodeNetwork(NetworkSettings.of("one"), new Tools(host.prefix()));
        assertThat(network.restoreRules()).isFalse();
        assertThat(reached(tenant, both)).containsExactly(PUBLIC);
    }

    @Test
    void a_tenant_reaches_nothing_from_a_flush_of_the_rules_until_they_are_back() throws Exception {
        Attachment ordinary = network.attach("web-1");
        Attachment tenant = network.attach("shop-1");
        network.confine(confined(tenant));
        String send = "echo %s >/dev/udp/%s/" + PORT;
        List<String> targets = List.of(host.address(), network.gateway().getHostAddress(), OTHER_SERVICE, "224.0.0.1");

        shell(host, "nft flush ruleset");

        try (DatagramSocket server = host.call(() -> new DatagramSocket(PORT))) {
            server.setSoTimeout(60_000);
            host.call(() -> {
                server.joinGroup(
                        new InetSocketAddress("224.0.0.1", 0), NetworkInterface.getByInetAddress(network.gateway()));
                return null;
            });
            for (String target : targets) {
                host.run("nsenter", "--net=" + tenant.namespace(), "bash", "-c", send.formatted("tenant", target));
                host.run("nsenter", "--net=" + ordinary.namespace(), "bash", "-c", send.formatted("other", target));
                var first = new DatagramPacket(new byte[16], 16);
                server.receive(first);
                assertThat(new String(first.getData(), 0, first.getLength(), UTF_8))
                        .as(target)
                        .isEqualTo("other\n");
            }
        }
        network.restoreRules();
        assertThat(reached(tenant, List.of(PUBLIC, lan.address()))).containsExactly(PUBLIC);
    }

    @Test
    void containers_whose_rules_went_while_the_node_was_down_are_confined_until_their_tenants_are_known()
            throws Exception {
        List<String> both = List.of(PUBLIC, lan.address());
        Attachment ordinary = network.attach("web-1");
        Attachment tenant = network.attach("shop-1");
        network.confine(confined(tenant));
        shell(host, "nft flush ruleset");

        network = new NodeNetwork(NetworkSettings.of("one"), new Tools(host.prefix()));
        assertThat(reached(tenant, both)).containsExactly(PUBLIC);

        network.confine(confined(tenant));
        assertThat(reached(tenant, both)).containsExactly(PUBLIC);
        assertThat(reached(ordinary, both)).isEqualTo(both);
    }

    @Test
    void a_new_tenant_leaves_the_other_tables_alone_and_hides_no_damage_to_them() throws Exception {
        Attachment tenant = network.attach("shop-1");
        String table = "inet " + new Names("one").bridge();
        String before = shell(host, "nft --handle list table " + table);

        network.confine(confined(tenant));
        assertThat(shell(host, "nft --handle list table " + table)).isEqualTo(before);
        assertThat(network.restoreRules()).isFalse();

        shell(host, "nft flush chain %s through".formatted(table));
        network.confine(confined(tenant, lan.address()));
        assertThat(network.restoreRules()).isTrue();

        shell(host, "nft delete table %s-tenants".formatted(table));
        assertThat(network.restoreRules()).isTrue();
        assertThat(reached(tenant, List.of(VPN, lan.address()))).containsExactly(lan.address());
    }

    @Test
    void the_host_routes_for_others_only_while_its_owner_wants_that() throws Exception {
        Attachment container = network.attach("web-1");
        assertThat(shell(lan, connect(VPN, PORT, 1))).startsWith("closed");

        shell(host, "echo 1 >/proc/sys/net/ipv4/ip_forward");
        network.followForwarding();
        assertThat(shell(lan, connect(VPN, PORT, 20))).startsWith("open");

        shell(host, "echo 0 >/proc/sys/net/ipv4/ip_forward");
        network.followForwarding();
        assertThat(shell(lan, connect(VPN, PORT, 1))).startsWith("closed");
        assertThat(reached(container, List.of(PUBLIC))).containsExactly(PUBLIC);

        shell(host, "echo 1 >/proc/sys/net/ipv4/ip_forward");
        network.close();
        assertThat(shell(lan, connect(VPN, PORT, 20))).startsWith("open");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            input   | policy drop;                                | DNS queries, connections to services
            input   | reject;                                     | DNS queries, connections to services
            input   | policy drop; udp dport 53 accept;           | connections to services
            input   | policy drop; iifname "my-*" accept;         |
            input   | policy drop; ip saddr 10.0.0.0/8 accept;    |
            forward | policy drop;                                | outbound connections
            forward | policy drop; iifname "my-*" accept;         | replies from outside
            forward | ip daddr 172.20.0.0/24 reject;              |
            """)
    void what_the_hosts_firewall_drops_entirely_is_reported(String hook, String rules, String expected)
            throws Exception {
        Attachment container = network.attach("web-1");
        shell(host, "nft 'table inet own { chain c { type filter hook %s priority 0; %s }; }'".formatted(hook, rules));
        network.restoreRules();
        assertThat(network.blockage()).isEmpty();

        String acts = Stream.of(VPN, PUBLIC, OWN_SERVICE)
                .map(address -> connect(address, PORT, 2) + " &\n")
                .collect(Collectors.joining("", "echo >/dev/udp/$0/53\n", "wait"));
        String gateway = network.gateway().getHostAddress();
        host.run("nsenter", "--net=" + container.namespace(), "bash", "-c", acts, gateway);

        assertThat(network.restoreRules()).isFalse();
        assertThat(network.blockage().map(Blockage::traffic)).isEqualTo(Optional.ofNullable(expected));

        shell(host, "nft delete table inet own");
        network.restoreRules();
        assertThat(network.blockage()).isEmpty();
        assertThat(shell(host, "nft list tables")).doesNotContain("counters");
    }

    @Test
    void containers_get_out_beside_dockers_rules_which_stay_as_they_were() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/sbin/iptables-nft")), "iptables is missing; scripts/test-needs installs it");
        Attachment container = network.attach("web-1");
        shell(host, "iptables -N DOCKER-USER; iptables -A FORWARD -j DOCKER-USER; iptables -P FORWARD DROP");
        String dockers = shell(host, "iptables -S");

        network.restoreRules();
        String together = shell(host, "iptables -S");
        network.restoreRules();

        assertThat(reached(container, List.of(PUBLIC))).containsExactly(PUBLIC);
        assertThat(shell(host, "iptables -S")).isEqualTo(together);
        network.close();
        assertThat(shell(host, "iptables -S")).isEqualTo(dockers);
    }
}
