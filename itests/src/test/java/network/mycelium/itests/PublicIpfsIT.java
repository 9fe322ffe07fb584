package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import network.mycelium.itests.KuboSwarm.Kubo;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Laboratory;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The component `ipfs-public` beside Kubo, in a closed network.
@Tag("ipfs")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PublicIpfsIT {
    private static final String COMPONENT = "ipfs-public";

    @TempDir
    Path temp;

    private KuboSwarm swarm;
    private TestNetwork network;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(Laboratory.missing().isEmpty(), () -> Laboratory.missing().orElse(""));
        swarm = new KuboSwarm(ForeignPeers.kubo(), Files.createDirectory(temp.resolve("hosts")));
        network = new TestNetwork(temp).set("network.mycelium.component", "linger.millis = 0");
    }

    @AfterEach
    void stop() throws Exception {
        try (var _ = swarm;
                var _ = network) {
            // Both close, the nodes first.
        }
    }

    @Test
    void the_page_works_and_a_reachable_node_serves_the_dht() throws Exception {
        Kubo server = swarm.kubo("dhtserver");
        Kubo second = swarm.kubo("dhtserver", server);
        Kubo reader = swarm.kubo("dhtclient", server);
        Host host = swarm.host();
        NodeProcess node = network.node("node", host.prefix());
        network.init(node);
        reader.awaitPeers("wan", 1);

        var page = new PageReader();
        for (ConsoleBlock block : ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/ipfs-public.md"))) {
            assertThat(page.follow(block, (command, output) -> {
                        if (command.endsWith("ipfs public")) {
                            KuboSwarm.awaitStatus(node, "state", "connected");
                        }
                        return bash(command, output, host, node, reader, server);
                    }))
                    .isEmpty();
        }

        KuboSwarm.awaitStatus(node, "reachability", "reachable");
        JSONObject status = KuboSwarm.status(node);
        assertThat(status.getString("mode")).isEqualTo("server");
        assertThat(status.getString("id")).isNotEqualTo(TestNetwork.peer(node));
        assertThat(reader.run("swarm", "peers")).contains(status.getString("id"));
        assertThat(node.send("p2p", "peers").ok().out()).doesNotContain(reader.id());
        assertThat(node.send("node", "health").out()).containsPattern("ipfs-public .*DHT server");

        String marked = find(
                "baf\\w+",
                node.send("ipfs", "add", file("later", "marked later").toString())
                        .ok()
                        .out());
        node.send("ipfs", "publish", marked).ok();
        node.send("ipfs", "no-export", "add", marked).ok();
        assertThatThrownBy(() -> reader.run("--timeout", "3s", "cat", marked)).hasMessageContaining("deadline");
        assertThat(node.send("ipfs", "publish", marked).err()).contains("marked no-export");
        await().until(() -> node.send("node", "health").err().contains("marked no-export"));

        // From here on, only this node can store Kubo's records and respond to its lookups.
        reader.awaitPeers("wan", 3);
        Kubo late = swarm.kubo("dhtclient");
        late.run(
                "swarm",
                "connect",
                "/ip4/%s/tcp/4001/p2p/%s".formatted(KuboSwarm.publicAddress(host), status.getString("id")));
        late.awaitPeers("wan", 1);
        server.daemon().destroyForcibly().waitFor();
        second.daemon().destroyForcibly().waitFor();
        String cid = reader.run("add", "--quiet", file("site", "Kubo's site").toString());
        reader.run("routing", "provide", cid);
        reader.run("key", "gen", "--type=rsa", "--size=2048", "rsa");
        String name = reader.run("name", "publish", "--quieter", "--key=rsa", cid);
        assertThat(late.run("routing", "findprovs", cid)).contains(reader.id());
        assertThat(late.run("name", "resolve", name)).isEqualTo("/ipfs/" + cid);
        assertThat(late.run("routing", "findpeer", reader.id())).contains(KuboSwarm.publicAddress(reader.host()));
        assertThat(node.metric("mycelium_ipfs_public_dht_records")).isGreaterThanOrEqualTo(2);
    }

    @Test
    void a_reachable_member_serves_and_republishes_for_one_behind_a_firewall() throws Exception {
        Kubo server = swarm.kubo("dhtserver");
        Kubo reader = swarm.kubo("dhtclient", server);
        Host home = swarm.host();
        Host edgeHost = swarm.host();
        home.run(
                "nft",
                "add table ip wall; add chain ip wall in { type filter hook input priority 0; };"
                        + " add rule ip wall in tcp dport 4001 ct state new reject with tcp reset");
        NodeProcess owner = network.node("owner", home.prefix());
        network.init(owner);
        NodeProcess edge = network.join(owner, network.node("edge", edgeHost.prefix()), "edge");
        TestNetwork.direct(owner, COMPONENT);
        TestNetwork.awaitActive(owner, COMPONENT);
        TestNetwork.awaitActive(edge, COMPONENT);
        assertThat(edgeHost.run("ss", "-Htan")).doesNotContain(":4001 ");

        // A client behind a firewall fetches by name, and only when it is told to.
        owner.send("node", "config", "network.mycelium.ipfs", "gateway=127.0.0.1:8080", "fetch.timeout.seconds=10")
                .ok();
        owner.send("node", "config", KuboSwarm.SETTINGS, "bootstrap=" + server.address(), "gateway=true")
                .ok();
        KuboSwarm.awaitStatus(owner, "reachability", "unreachable");
        assertThat(KuboSwarm.status(owner).getString("mode")).isEqualTo("client");
        reader.awaitPeers("wan", 1);
        String foreign =
                reader.run("add", "--quiet", file("foreign", "from outside").toString());
        reader.run("routing", "provide", foreign);
        String foreignName = reader.run("name", "publish", "--quieter", foreign);
        assertThat(owner.send("ipfs", "cat", foreign).err()).contains("did not arrive");
        assertThat(home.run("curl", "-sS", "--noproxy", "*", "http://127.0.0.1:8080/ipns/" + foreignName))
                .contains("from outside");
        owner.send("node", "config", KuboSwarm.SETTINGS, "bootstrap=").ok();
        KuboSwarm.awaitStatus(owner, "state", "off");

        byte[] large = new byte[5_000_000];
        new Random(1).nextBytes(large);
        Path site = Files.createDirectory(temp.resolve("site"));
        Files.write(site.resolve("large"), large);
        String cid =
                find("baf\\w+", owner.send("ipfs", "add", site.toString()).ok().out());
        String name =
                find("k51\\w+", owner.send("ipfs", "name", "publish", cid).ok().out());
        owner.send("ipfs", "publish", cid).ok();
        owner.send("ipfs", "publish", "/ipns/" + name).ok();
        await().until(() -> TestNetwork.rows(edge, "ipfs", "published").size() == 2);
        assertThat(edge.send("ipfs", "unpublish", cid).exit()).isNotZero();

        network.publish(owner, BuiltComponents.withVersion("ipfs.public", "0.1.1", temp));
        TestNetwork.direct(owner, COMPONENT + "@0.1.1");
        await().untilAsserted(() ->
                assertThat(edge.send("component", "list").out()).containsPattern("ipfs-public +0.1.1 +ACTIVE"));
        owner.kill();
        edge.send("node", "config", KuboSwarm.SETTINGS, "bootstrap=" + server.address())
                .ok();
        await().untilAsserted(() -> assertThat(TestNetwork.rows(edge, "ipfs", "published"))
                .extracting(row -> row.getString("state"))
                .containsOnly("announced"));
        Path copy = temp.resolve("copy");
        reader.run("get", "--output", copy.toString(), "/ipns/" + name + "/large");
        assertThat(copy).hasBinaryContent(large);

        owner = network.node("owner", home.prefix());
        TestNetwork.awaitAlive(owner, "edge");
        owner.send("network", "undirect", COMPONENT).ok();
        JvmContent.awaitGone(edge, "mycelium.ipfs.swarm");
        assertThat(edgeHost.run("ss", "-Htln")).doesNotContain(":4001 ");
    }

    @Test
    void a_guest_and_kubo_read_only_what_is_published_by_a_node_whose_members_use_port_4001() throws Exception {
        Kubo server = swarm.kubo("dhtserver");
        Host host = swarm.host();
        NodeProcess owner = network.node("owner", host.prefix());
        owner.send("node", "config", "network.mycelium.libp2p", "listen=/ip4/0.0.0.0/tcp/4001")
                .ok();
        await().until(() -> TestNetwork.address(owner).contains("/tcp/4001/"));
        network.init(owner);
        NodeProcess guest =
                network.join(owner, network.node("guest", swarm.host().prefix()), "guest", "--guest");
        guest.send("node", "config", "network.mycelium.ipfs", "fetch.timeout.seconds=10")
                .ok();
        guest.send("component", "load", "ipfs").ok();
        owner.send("component", "load", COMPONENT).ok();
        owner.send("node", "config", KuboSwarm.SETTINGS, "bootstrap=" + server.address())
                .ok();
        KuboSwarm.awaitStatus(owner, "state", "connected");
        List<String> cids = new ArrayList<>();
        for (String name : List.of("published", "withdrawn", "private")) {
            cids.add(find(
                    "baf\\w+",
                    owner.send("ipfs", "add", file(name, name).toString()).ok().out()));
        }
        owner.send("ipfs", "publish", cids.get(0)).ok();
        owner.send("ipfs", "publish", cids.get(1)).ok();
        owner.send("ipfs", "unpublish", cids.get(1)).ok();

        assertThat(guest.send("ipfs", "cat", cids.get(0)).ok().out()).contains("published");
        assertThat(guest.send("ipfs", "cat", cids.get(1)).err()).contains("did not arrive");
        assertThat(guest.send("ipfs", "cat", cids.get(2)).err()).contains("did not arrive");

        Kubo reader = swarm.kubo("dhtclient");
        String id = KuboSwarm.status(owner).getString("id");
        reader.run("swarm", "connect", "/ip4/%s/tcp/4002/p2p/%s".formatted(KuboSwarm.publicAddress(host), id));
        assertThat(reader.run("cat", cids.get(0))).contains("published");
    }

    @Test
    void a_node_without_a_network_joins_the_lan_dht_of_kubo() throws Exception {
        Host kuboHost = swarm.host();
        Kubo kubo = swarm.kubo(kuboHost, kuboHost.address(), "dht");
        NodeProcess node = network.node("node", swarm.host().prefix());
        node.send("component", "load", COMPONENT).ok();
        node.send("node", "config", KuboSwarm.SETTINGS, "dht=lan", "bootstrap=" + kubo.address())
                .ok();
        KuboSwarm.awaitStatus(node, "state", "connected");

        String cid = find(
                "baf\\w+",
                node.send("ipfs", "add", file("lan", "in the LAN").toString())
                        .ok()
                        .out());
        assertThat(node.send("ipfs", "publish", cid).ok().out()).startsWith("Published");

        assertThat(kubo.run("routing", "findprovs", cid))
                .contains(KuboSwarm.status(node).getString("id"));
        assertThat(kubo.run("cat", cid)).isEqualTo("in the LAN");
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(temp.resolve(name), text);
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private int bash(String command, List<String> output, Host host, NodeProcess node, Kubo kubo, Kubo bootstrap)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(host.prefix());
        String ipfs = "ipfs() { %s \"$@\"; }; ".formatted(String.join(" ", kubo.command()));
        words.addAll(List.of("bash", "-c", ipfs + command));
        Path out = temp.resolve("out");
        var builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(out.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("PATH", NodeProcess.dist() + ":" + environment.get("PATH"));
        environment.put("HOME", temp.toString());
        environment.put("MYCELIUM_HOME", node.home.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("BOOTSTRAP", bootstrap.address());
        environment.remove("JAVA_TOOL_OPTIONS");
        environment.keySet().removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES))
                    .as("%s ends", command)
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        Files.readAllLines(out).forEach(line -> output.add(line.replace(temp.toString(), "~")));
        return process.exitValue();
    }
}
