package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Laboratory;
import org.json.JSONObject;

/// The networks `acme` and `bob`, with the same address ranges. Each has a founder and the member `second`, on hosts of
/// their own, and runs `containers` and `federation`. The founders are bridges. It requires root.
final class FederatedNetworks implements AutoCloseable {
    /// A node with its host.
    record Member(NodeProcess node, Host host) {
        String ok(String... words) throws IOException {
            return node.send(words).ok().out().strip();
        }

        Socket connect(String address, int port) throws IOException {
            return host.call(() -> {
                var socket = new Socket();
                socket.connect(new InetSocketAddress(address, port), 10_000);
                socket.setSoTimeout(60_000);
                return socket;
            });
        }
    }

    final Member acme;
    final Member acmeSecond;
    final Member bob;
    final Member bobSecond;

    private final Laboratory laboratory;
    private final TestNetwork network;

    FederatedNetworks(Path temp) throws Exception {
        laboratory = new Laboratory(temp, 4);
        network = new TestNetwork(temp);
        try {
            List<Callable<NodeProcess>> boots = new ArrayList<>();
            for (Host host : laboratory.hosts()) {
                String name = "node" + boots.size();
                boots.add(() -> network.node(name, host.prefix()));
            }
            List<NodeProcess> nodes = TestNetwork.boot(boots);
            acme = new Member(nodes.get(0), laboratory.host(0));
            acmeSecond = new Member(nodes.get(1), laboratory.host(1));
            bob = new Member(nodes.get(2), laboratory.host(2));
            bobSecond = new Member(nodes.get(3), laboratory.host(3));
            found("acme", acme, acmeSecond);
            found("bob", bob, bobSecond);
            for (NodeProcess node : nodes) {
                TestNetwork.awaitActive(node, "containers");
                TestNetwork.awaitActive(node, "federation");
            }
            for (Member founder : List.of(acme, bob)) {
                founder.ok("container", "import", ContainerNetwork.image("busybox"), "busybox");
            }
        } catch (Exception | AssertionError e) {
            close();
            throw e;
        }
    }

    private void found(String name, Member founder, Member second) throws Exception {
        founder.ok("network", "init", name, "--no-recovery");
        network.join(founder.node(), second.node(), "second", "--labels", "site=second");
        founder.ok("network", "label", "founder", "site=founder");
        TestNetwork.direct(founder.node(), "containers");
        TestNetwork.direct(founder.node(), "federation");
        founder.ok("network", "promote", "founder", "bridge");
    }

    /// Runs a shell script in a container on the founder or on `second`.
    ///
    /// @param fields further ones of the document, with `'` for `"`
    /// @return the service's address
    static String deploy(Member founder, String name, String site, String script, String fields) throws IOException {
        var document = new JSONObject("{" + fields.replace('\'', '"') + "}")
                .put("name", name)
                .put("image", "busybox")
                .put("command", List.of("sh", "-c", script))
                .put("placement", new JSONObject().put("labels", new JSONObject().put("site", site)));
        Path file = Files.writeString(founder.node().home.resolveSibling(name + ".json"), document.toString());
        founder.ok("container", "deploy", "--file", file.toString(), "--wait", "300");
        return rows(founder.node(), "container", "services").stream()
                .filter(row -> row.getString("service").equals(name))
                .findFirst()
                .orElseThrow()
                .getString("address");
    }

    /// `acme` offers, and `bob` accepts.
    void agree(String... options) throws IOException {
        String offer = acme.ok(Stream.concat(Stream.of("federation", "offer"), Stream.of(options))
                .toArray(String[]::new));
        String answer =
                new JSONObject(bob.ok("federation", "accept", offer, "--as", "acme", "--json")).getString("answer");
        acme.ok("federation", "confirm", answer, "--as", "bob");
    }

    /// Waits until a member of `bob` serves an import, and returns its address.
    static String imported(Member member, String service) {
        return imported(member.node(), service + ".default.svc.acme.internal");
    }

    /// @param name the import's whole DNS name
    static String imported(NodeProcess node, String name) {
        return await().atMost(TestNetwork.SOON)
                .until(
                        () -> rows(node, "federation", "services").stream()
                                .filter(row -> row.getString("name").equals(name) && row.getBoolean("ready"))
                                .map(row -> row.getString("address"))
                                .findFirst()
                                .orElse(""),
                        address -> !address.isEmpty());
    }

    /// Waits until a member reaches the other network through exactly these bridges.
    static void awaitBridges(Member member, String... names) {
        await().atMost(TestNetwork.SOON)
                .untilAsserted(() -> assertThat(rows(member.node(), "federation", "bridges"))
                        .filteredOn(row -> row.getBoolean("connected"))
                        .extracting(row -> row.getString("bridge"))
                        .containsExactlyInAnyOrder(names));
    }

    /// Freezes acme's bridge `second`, which has no replica, at a moment when it gets the new connections.
    ///
    /// @param connect opens a working connection to an import
    void freezeSecondBridge(Callable<Socket> connect) throws Exception {
        awaitBridges(acme, "founder", "second");
        await().atMost(TestNetwork.SOON).until(() -> {
            // A pause of the other bridge raises its measured round trip.
            acme.node().freeze();
            LockSupport.parkNanos(Duration.ofMillis(1_200).toNanos());
            acme.node().resume();
            try (Socket _ = connect.call()) {
                return acmeSecond.node().metric("mycelium_federation_open_streams") > 0;
            }
        });
        acmeSecond.node().freeze();
    }

    @Override
    public void close() throws Exception {
        try {
            network.close();
        } finally {
            laboratory.close();
        }
    }
}
