package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tries from inside what the VMs of tenants reach, and what happens while their rules cannot be loaded.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("vm")
class TenantIsolationIT {
    /// That of the guest's counter, and of a server on each host.
    private static final int PORT = 7777;

    /// An address of the laboratory's LAN host that counts as the internet.
    private static final String PUBLIC = "11.0.0.2";

    private static final String NOT_LOADED = "the firewall rules of containers cannot be loaded";

    private final Instant begun = Instant.now();
    private final List<ServerSocket> servers = new ArrayList<>();
    private final Map<String, String> targets = new LinkedHashMap<>();

    @TempDir
    Path temp;

    private ContainerNetwork network;
    private NodeProcess founder;
    private int rounds;

    @BeforeEach
    void begin() throws Exception {
        network = new ContainerNetwork(temp, 1);
        founder = network.nodes.getFirst();
        direct(founder, "spores");
        network.push("guest");
        network.container("namespace", "set", "alpha").ok();
        network.container("namespace", "set", "beta").ok();
    }

    @AfterEach
    void end() throws Exception {
        for (ServerSocket server : servers) {
            server.close();
        }
        if (network != null) {
            network.close();
        }
    }

    @Test
    void the_vms_of_two_tenants_reach_neither_each_other_nor_a_host_nor_the_lan() throws Exception {
        deployVm("shop.alpha");
        deployVm("near.beta");
        network.laboratory.add();
        network.nodes.add(network.boot(1));
        network.network.join(founder, network.nodes.get(1), "node1", "--labels", "site=far");
        deployVm("far.beta", "--labels", "site=far");
        assertThat(network.holders("shop.alpha")).containsExactly(0);
        assertThat(network.holders("near.beta")).containsExactly(0);
        assertThat(network.holders("far.beta")).containsExactly(1);
        Host lan = network.laboratory.add();
        lan.run("ip", "addr", "add", PUBLIC + "/32", "dev", "eth0");
        servers.add(lan.call(() -> new ServerSocket(PORT)));
        targets.put("lan", lan.address());
        targets.put("internet", PUBLIC);
        for (int i = 0; i < 2; i++) {
            network.host(i).run("ip", "route", "add", PUBLIC, "via", lan.address());
            serveOnAllAddresses(i);
        }

        assertReaches("shop.alpha", "shop.alpha", "internet");
        assertReaches("near.beta", "near.beta", "far.beta", "internet");
        assertReaches("far.beta", "near.beta", "far.beta", "internet");
        assertThat(resolve("shop.alpha", "shop.alpha")).contains(targets.get("shop.alpha"));
        assertThat(resolve("shop.alpha", "near.beta")).contains("NXDOMAIN");

        // The same tries succeed once they are allowed, so nothing but the rules stopped them.
        String open = "beta,%s,%s".formatted(lan.address(), network.host(0).address());
        network.container("namespace", "set", "alpha", "--egress", open).ok();
        assertReaches("shop.alpha", "shop.alpha", "near.beta", "far.beta", "internet", "lan", "host0");
        assertReaches("far.beta", "near.beta", "far.beta", "internet");
        assertThat(resolve("shop.alpha", "near.beta")).contains(targets.get("near.beta"));
    }

    @Test
    void nothing_of_a_tenant_starts_and_health_fails_while_the_rules_cannot_be_loaded() throws Exception {
        network.push("busybox");
        Host host = network.host(0);
        Path refused = refusingNft(host);

        Files.writeString(refused, "chain confined");
        network.container("deploy", "shop.alpha", "--vm", "guest", "--memory", "96", "--wait", "0")
                .ok();
        network.container(
                        "deploy",
                        "web.beta",
                        "--image",
                        "busybox",
                        "--wait",
                        "0",
                        "--command",
                        "sleep",
                        "--command",
                        "1000000")
                .ok();
        for (String name : List.of("shop.alpha", "web.beta")) {
            founder.await("the refusal of " + name)
                    .untilAsserted(
                            () -> assertThat(network.container("services", name).out())
                                    .containsPattern("the firewall rules of the tenant \\w+ cannot be loaded"));
            assertThat(network.holders(name)).isEmpty();
        }
        assertThat(new Qemus(begun, "shop").running()).isEmpty();
        founder.await("failing health").until(() -> health().contains(NOT_LOADED));
        host.run("nft", "flush", "ruleset");
        founder.await("the other rules").until(() -> ruleset().contains("chain through"));

        Files.delete(refused);
        founder.await("the VM").until(() -> !network.holders("shop.alpha").isEmpty());
        founder.await("the container").until(() -> !network.holders("web.beta").isEmpty());
        founder.await("health").until(() -> !health().contains(NOT_LOADED));

        serveOnAllAddresses(0);
        Files.writeString(refused, "table");
        host.run("nft", "flush", "ruleset");
        founder.await("failing health").until(() -> health().contains(NOT_LOADED));
        assertThat(founder.send("node", "health").exit()).isNotZero();
        assertReaches("shop.alpha");
        String connect = "nc -w 2 %s %d -e true || echo closed".formatted(host.address(), PORT);
        assertThat(network.container("exec", "web.beta", "--", "sh", "-c", connect)
                        .ok()
                        .out())
                .contains("closed");
        Files.delete(refused);
        founder.await("health")
                .untilAsserted(() -> founder.send("node", "health").ok());
        assertThat(ruleset()).contains("chain through", "chain confined");
    }

    @Test
    void a_restarted_node_adopts_no_container_of_a_tenant_without_its_rules() throws Exception {
        network.push("busybox");
        Host host = network.host(0);
        Path refused = refusingNft(host);
        for (String name : List.of("web.beta", "plain")) {
            network.deploy(name, "--image", "busybox", "--command", "sleep", "--command", "1000000");
        }
        List<String> plain = network.containers("plain", 0);
        List<String> tenants = network.containers("web", 0);
        assertThat(tenants).hasSize(1);

        founder.kill();
        host.run("sh", "-ec", "nft delete $(nft list tables | grep tenants)");
        Files.writeString(refused, "chain confined");
        network.bootAgain(0);

        founder = network.nodes.getFirst();
        founder.await("the end of the tenant's container")
                .until(() -> !network.containers("web", 0).containsAll(tenants));
        founder.await("the ordinary container")
                .until(() -> !network.holders("plain").isEmpty());
        assertThat(network.containers("plain", 0)).isEqualTo(plain);
        assertThat(network.holders("web.beta")).isEmpty();
    }

    @Test
    void a_deployment_of_a_tenant_waits_while_its_node_lacks_the_statement_of_its_namespace() throws Exception {
        network.push("busybox");
        network.deploy("web.beta", "--image", "busybox", "--command", "sleep", "--command", "1000000");
        network.container("scale", "web.beta", "0").ok();
        founder.await("the stop").until(() -> network.holders("web.beta").isEmpty());

        // Replaces the statement by one that a compaction drops.
        founder.send("eval", """
                        second = (((bundle 0) loadClass java.time.Duration) ofSeconds 1)
                        (service (servicereference network.mycelium.identity.Statements)) publish namespace beta ('' getBytes) $second""").ok();
        founder.send("network", "compact").ok();
        founder.await("failing health").until(() -> health().contains("the tenant beta has deployments"));
        network.container("scale", "web.beta", "1").ok();

        founder.await("the wait")
                .untilAsserted(() -> assertThat(
                                network.container("services", "web.beta").out())
                        .contains("waits for `container namespace set beta`"));
        assertThat(network.holders("web.beta")).isEmpty();
        network.container("namespace", "set", "beta").ok();
        founder.await("the container").until(() -> !network.holders("web.beta").isEmpty());

        network.container("namespace", "remove", "beta").ok();
        network.container("scale", "web.beta", "0").ok();
        founder.await("the stop").until(() -> network.holders("web.beta").isEmpty());
        network.container("scale", "web.beta", "1").ok();
        founder.await("the container").until(() -> !network.holders("web.beta").isEmpty());
    }

    @Test
    void the_deletion_of_a_disk_waits_as_long_as_its_vm_may_take_to_stop() throws Exception {
        Path file = Files.writeString(temp.resolve("slow.json"), """
                {"name": "slow", "namespace": "alpha", "image": "guest", "machine": {},
                 "resources": {"memoryMiB": 96}, "stopSeconds": 40}""");
        network.container("deploy", "--file", file.toString()).ok();
        new MachineConsole(founder, temp).type("slow.alpha", "killall acpid; echo $((6 * 7))nd", "42nd");
        JSONObject disk = rows(founder, "vm", "disks").getFirst();

        network.container("undeploy", "slow.alpha").ok();
        founder.send("vm", "delete-disk", disk.getString("machine"), disk.getString("disk"), "--yes")
                .ok();
    }

    private void deployVm(String name, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of(name, "--vm", "guest", "--memory", "96"));
        words.addAll(List.of(options));
        targets.put(name, network.deploy(words.toArray(String[]::new)).getHostString());
    }

    /// Adds a host's addresses in the LAN, on the containers' bridge and among VMs to the targets.
    private void serveOnAllAddresses(int number) throws IOException {
        Host host = network.host(number);
        servers.add(host.call(() -> new ServerSocket(PORT)));
        targets.put("host" + number, host.address());
        List<String> own = Pattern.compile("my-\\S+\\s+inet ([0-9.]+)")
                .matcher(host.run("ip", "-4", "-o", "addr"))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(own).hasSize(2);
        own.forEach(address -> targets.put("host%d-%s".formatted(number, address), address));
    }

    /// Tries all targets until the open ones respond. No other may respond in any round.
    private void assertReaches(String vm, String... open) {
        String tries = targets.entrySet().stream()
                .map(target -> "t %s %s&".formatted(target.getKey(), target.getValue()))
                .collect(Collectors.joining(" "));
        founder.await("the connections of " + vm).until(() -> {
            String script = "t() { nc -w 5 $2 %d -e true 2>/dev/null && echo $1; }; %s wait".formatted(PORT, tries);
            List<String> reached = inside(vm, script).lines().toList();
            assertThat(reached).as("what %s reaches", vm).isSubsetOf(open);
            return reached.size() == open.length;
        });
    }

    private String resolve(String vm, String service) throws IOException {
        return inside(
                vm,
                "nslookup -type=a %s.svc.cluster.local $(ip route | awk '/^default/ {print $3}') 2>&1"
                        .formatted(service));
    }

    /// Runs a script once, although the console types it until its output is there.
    private String inside(String vm, String script) throws IOException {
        var console = new MachineConsole(founder, temp);
        console.type(vm, "echo $((6 * 7))nd", "42nd");
        int round = ++rounds;
        String line = "[ -e /tmp/%d ] || { (%s) >/tmp/%1$d; echo from$((%1$d)); cat /tmp/%1$d; echo to$((%1$d)); }";
        String seen = console.type(vm, line.formatted(round, script), "to" + round);
        Matcher output = Pattern.compile("from%d(.*)to%1$d".formatted(round), Pattern.DOTALL)
                .matcher(seen);
        assertThat(output.find()).as(seen).isTrue();
        return output.group(1).strip();
    }

    /// Replaces `nft` in the host's own mount namespace.
    ///
    /// @return a file; while it exists, rules that contain its text are refused
    private Path refusingNft(Host host) throws IOException {
        Path refused = temp.resolve("refused");
        Path real = temp.resolve("real-nft");
        Path wrapper = Files.writeString(temp.resolve("nft"), """
                #!/bin/sh
                [ "$1" = -f ] || exec %1$s "$@"
                rules=$(cat)
                if printf %%s "$rules" | grep -qsFf %2$s; then echo refused; exit 1; fi
                printf '%%s\\n' "$rules" | %1$s "$@"
                """.formatted(real, refused));
        host.run("sh", "-ec", """
                nft=$(command -v nft); cp $nft %s; chmod +x %s; mount --bind %2$s $nft""".formatted(real, wrapper));
        return refused;
    }

    private String ruleset() throws IOException {
        return network.host(0).run("nft", "list", "ruleset");
    }

    private String health() throws IOException {
        return founder.send("node", "health").toString();
    }
}
