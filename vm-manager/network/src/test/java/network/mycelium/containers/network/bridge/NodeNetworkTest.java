package network.mycelium.containers.network.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import network.mycelium.testkit.hosts.Laboratory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// In a network namespace of its own: nothing is added to the machine's network.
class NodeNetworkTest {
    private static final Tools MACHINE = new Tools(List.of());

    private final String lab = "test-" + ProcessHandle.current().pid();
    private final Tools tools = new Tools(List.of("nsenter", "--net=/run/netns/" + lab));
    private boolean made;

    @BeforeEach
    void begin() throws IOException {
        Laboratory.missing().ifPresent(Assumptions::abort);
        assumeTrue(Files.exists(Path.of("/usr/sbin/nft")), "nftables is missing; scripts/test-needs installs it");
        MACHINE.ip("netns", "add", lab);
        made = true;
        tools.nft("");
        // A namespace inherits the forwarding that a node on this machine has turned on. Only a change resets it.
        tools.run("", List.of("sh", "-c", "for on in 1 0; do echo $on >/proc/sys/net/ipv4/ip_forward; done"));
    }

    @AfterEach
    void end() throws IOException {
        if (made) {
            MACHINE.ip("netns", "del", lab);
        }
    }

    private String state() throws IOException {
        return tools.ip("-o", "link")
                + tools.ip("-4", "route", "show", "table", "all")
                + rules()
                + MACHINE.ip("netns", "list")
                        .lines()
                        .filter(NodeNetworkTest::isOurs)
                        .toList()
                + tools.run("", List.of("sh", "-c", "cat /proc/sys/net/ipv4/conf/*/forwarding"));
    }

    /// Others may test containers on this machine.
    private static boolean isOurs(String namespace) {
        return Stream.of("one", "two")
                .map(node -> new Names(node).namespace("x"))
                .anyMatch(name -> namespace.startsWith(name.substring(0, name.length() - 1)));
    }

    private String rules() throws IOException {
        return tools.run("", List.of("nft", "list", "ruleset"));
    }

    @Test
    void containers_reach_their_node_and_not_each_other() throws Exception {
        tools.ip("link", "set", "lo", "up");
        String before = state();
        try (var network = new NodeNetwork(NetworkSettings.of("one"), tools)) {
            Attachment first = network.attach("web-1");
            Attachment second = network.attach("web-2");
            assertThat(first.address()).isNotEqualTo(second.address());
            assertThat(first.namespace()).exists();
            assertThat(reaches(first, network.gateway().getHostAddress())).isTrue();
            assertThat(reaches(first, "10.96.12.34")).isTrue();
            assertThat(refuses(first, second.address().getHostAddress(), "0.5")).isFalse();
        }
        assertThat(state()).isEqualTo(before);
    }

    @Test
    void rules_that_the_host_removed_are_restored_until_the_network_is_closed() throws Exception {
        String bridge = new Names("one").bridge();
        var network = new NodeNetwork(NetworkSettings.of("one"), tools);
        try (network) {
            network.attach("web-1");
            String whole = rules();
            assertThat(network.restoreRules()).isFalse();

            for (String removal : List.of(
                    "flush ruleset",
                    "delete table inet " + bridge,
                    "delete table bridge " + bridge,
                    "flush chain inet %s through".formatted(bridge))) {
                tools.nft(removal + "\n");

                assertThat(network.restoreRules()).as(removal).isTrue();
                assertThat(rules()).isEqualTo(whole);
            }
        }
        assertThat(network.restoreRules()).isFalse();
        assertThat(rules()).isEmpty();
    }

    private static boolean reaches(Attachment from, String address) {
        return refuses(from, address, "20");
    }

    /// Whether somebody there says in so many seconds that the port is closed.
    private static boolean refuses(Attachment from, String address, String seconds) {
        try {
            MACHINE.run(
                    "",
                    List.of(
                            "nsenter",
                            "--net=" + from.namespace(),
                            "bash",
                            "-c",
                            "timeout %s bash -c '</dev/tcp/%s/81' 2>&1 | grep -q refused".formatted(seconds, address)));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void what_a_killed_process_left_is_found_again() throws Exception {
        String before = state();
        var killed = new NodeNetwork(NetworkSettings.of("one"), tools);
        Attachment running = killed.attach("web-1");
        killed.attach("web-2");
        try (var network = new NodeNetwork(NetworkSettings.of("one"), tools)) {
            assertThat(network.attachments().keySet()).containsExactlyInAnyOrder("web-1", "web-2");
            network.retain(Set.of("web-1"));
            assertThat(network.attachments().get("web-1").address()).isEqualTo(running.address());
            assertThat(reaches(network.attachments().get("web-1"), "10.96.0.1")).isTrue();
            assertThat(network.attach("web-3").address()).isNotEqualTo(running.address());
        }
        assertThat(state())
                .startsWith(before.substring(0, 10))
                .doesNotContain("my-")
                .doesNotContain("mycelium");
    }

    @Test
    void what_may_go_outward_changes_under_containers_that_run() throws Exception {
        tools.ip("link", "set", "lo", "up");
        String before = state();
        try (var network = new NodeNetwork(NetworkSettings.of("one"), tools)) {
            Attachment running = network.attach("web-1");
            String open = rules();
            network.outward(false);
            assertThat(rules()).isNotEqualTo(open);
            assertThat(reaches(running, "10.96.0.1")).isTrue();
            network.outward(true);
            assertThat(rules()).isEqualTo(open);
        }
        assertThat(state()).isEqualTo(before);
    }

    @Test
    void two_nodes_on_one_machine_do_not_clash() throws Exception {
        try (var one = new NodeNetwork(NetworkSettings.of("one"), tools);
                var two = new NodeNetwork(NetworkSettings.of("two"), tools)) {
            Attachment first = one.attach("web-1");
            Attachment second = two.attach("web-1");
            assertThat(one.range().overlaps(two.range())).isFalse();
            one.close();
            assertThat(first.namespace()).doesNotExist();
            assertThat(reaches(second, "10.96.0.1")).isTrue();
        }
    }

    @Test
    void two_nodes_on_one_machine_lead_to_the_same_virtual_machine() throws Exception {
        tools.ip("link", "set", "lo", "up");
        String before = state();
        InetAddress machine = InetAddress.ofLiteral("10.96.5.16");
        try (var one = new NodeNetwork(NetworkSettings.of("one"), tools)) {
            try (var two = new NodeNetwork(NetworkSettings.of("two"), tools)) {
                for (NodeNetwork node : List.of(one, two)) {
                    tools.ip("tuntap", "add", node.machines(), "mode", "tun");
                    node.machines(NetworkSettings.NODES.address(node == one ? 1 : 2), 1500)
                            .lead(Set.of(machine));
                }
                assertThat(way(machine)).containsAnyOf(one.machines(), two.machines());
            }
            assertThat(way(machine)).contains(one.machines()).contains("src 10.98.0.1");
            // Its process ends: nobody else answers.
            tools.ip("link", "del", one.machines());
            assertThatIOException().isThrownBy(() -> way(machine)).withMessageContaining("No route to host");
            tools.ip("tuntap", "add", one.machines(), "mode", "tun");
            one.machines(NetworkSettings.NODES.address(1), 1500).lead(Set.of());
            assertThat(way(machine)).startsWith("local");
        }
        assertThat(state()).isEqualTo(before);
    }

    private String way(InetAddress to) throws IOException {
        return tools.ip("route", "get", to.getHostAddress());
    }

    @Test
    void an_operators_network_is_named() throws Exception {
        tools.ip(List.of(), "link add office type bridge", "addr add 10.96.7.1/24 dev office", "link set office up");
        String before = state();
        assertThatIOException()
                .isThrownBy(() -> new NodeNetwork(NetworkSettings.of("one"), tools))
                .withMessageContaining("office leads to 10.96.7.0/24");
        assertThat(state()).isEqualTo(before);
    }

    @Test
    void what_cannot_be_finished_is_undone() throws Exception {
        tools.ip("link", "set", "lo", "up");
        String before = state();
        var broken = new Tools(List.of("nsenter", "--net=/run/netns/" + lab)) {
            private boolean failing = true;

            @Override
            void nft(String rules) throws IOException {
                if (failing && rules.contains("chain")) {
                    failing = false;
                    throw new IOException("nft failed");
                }
                super.nft(rules);
            }
        };
        assertThatIOException().isThrownBy(() -> new NodeNetwork(NetworkSettings.of("one"), broken));
        assertThat(state()).isEqualTo(before);
    }

    @Test
    void a_place_that_cannot_be_finished_is_taken_back() throws Exception {
        var failed = new CompletableFuture<Void>();
        var broken = new Tools(List.of("nsenter", "--net=/run/netns/" + lab)) {
            @Override
            void ip(List<String> options, String... commands) throws IOException {
                if (options.contains("-n") && !failed.isDone()) {
                    failed.complete(null);
                    throw new IOException("ip failed");
                }
                super.ip(options, commands);
            }

            @Override
            void nft(String rules) throws IOException {
                boolean first = !failed.isDone();
                if (rules.startsWith("add element")) {
                    // Later than all else.
                    failed.join();
                }
                super.nft(rules);
                if (rules.startsWith("add element") && !first) {
                    throw new IOException("nft failed");
                }
            }
        };
        try (var network = new NodeNetwork(NetworkSettings.of("one"), broken)) {
            String before = rules();
            for (String tool : List.of("ip", "nft")) {
                assertThatIOException()
                        .isThrownBy(() -> network.attach("web-1"))
                        .withMessage(tool + " failed");
                assertThat(rules()).isEqualTo(before);
                assertThat(tools.ip("-o", "link", "show", "type", "veth")).isEmpty();
                assertThat(network.attachments()).isEmpty();
            }
        }
    }
}
