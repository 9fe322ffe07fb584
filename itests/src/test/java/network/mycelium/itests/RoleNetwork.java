package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Door;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Laboratory;
import org.json.JSONObject;

/// A network with each [Role] in or beside it, and the means that each has. Six roles own a node, each on its own host,
/// with all components that they could use. The tenant `shop` and the Wasm worker run on the operator's.
final class RoleNetwork implements AutoCloseable {
    /// The tenant's deployment, with 32 MiB.
    static final String TENANT = "till.shop";

    private static final List<Role> OWNERS =
            List.of(Role.OPERATOR, Role.STANDARD, Role.READ_ONLY, Role.GUEST, Role.STRANGER, Role.FEDERATED);

    private final Path temp;
    private final Laboratory laboratory;
    private final TestNetwork network;
    private final Map<Role, NodeProcess> nodes = new EnumMap<>(Role.class);
    private Door door;
    private HttpAccess token;
    private String address;
    private Path module;

    RoleNetwork(Path temp) throws IOException {
        assumeTrue(
                ContainerNetwork.missing().isEmpty(),
                () -> ContainerNetwork.missing().orElse(""));
        this.temp = temp;
        laboratory = new Laboratory(temp, OWNERS.size());
        // A block that no peer sends is waited for, as it may yet arrive.
        network = new TestNetwork(temp).set("network.mycelium.ipfs", "fetch.timeout.seconds = 15");
    }

    void start() throws Exception {
        List<NodeProcess> all = TestNetwork.boot(OWNERS.stream()
                .<Callable<NodeProcess>>map(
                        role -> () -> network.node(role.word(), host(role).prefix()))
                .toList());
        OWNERS.forEach(role -> nodes.put(role, all.get(OWNERS.indexOf(role))));
        NodeProcess founder = node(Role.OPERATOR);
        network.init(founder);
        operate("network label founder site=founder");
        network.join(founder, node(Role.STANDARD), Role.STANDARD.word(), "--labels", "site=of-a-member");
        network.join(founder, node(Role.READ_ONLY), Role.READ_ONLY.word(), "--access", "read-only");
        network.join(founder, node(Role.GUEST), Role.GUEST.word(), "--guest");
        // Without a network, the stranger could not load the components.
        node(Role.STRANGER)
                .send("network", "init", "elsewhere", "--no-recovery")
                .ok();
        node(Role.FEDERATED).send("network", "init", "farm", "--no-recovery").ok();
        address = TestNetwork.address(founder)
                .replace("127.0.0.1", host(Role.OPERATOR).address());
        module = RoleProbes.module(temp);
        Path bundle = RoleProbes.bundle(temp.resolve("probe"));
        String image = ContainerNetwork.image("busybox");
        equip(Role.OPERATOR, bundle, image);
        TestNetwork.awaitVoters(founder, 1);
        TestNetwork.boot(OWNERS.stream()
                .skip(1)
                .<Callable<NodeProcess>>map(role -> () -> equip(role, bundle, image))
                .toList());
        TestNetwork.awaitVoters(founder, 2);
        operate("market share --cpus=1 --memory=512");
        for (Role role : List.of(Role.STANDARD, Role.GUEST)) {
            node(role)
                    .await("a runner")
                    .until(() -> node(role).send("job", "runners").ok().out().contains("512 MiB"));
        }
        operate("container namespace set shop --replicas=4 --egress=open");
        deploy(TENANT, "--memory=32");
        HttpAccess http = HttpAccess.open(founder, "http", "read-only");
        door = new Door(host(Role.OPERATOR), http.root().getPort());
        token = new HttpAccess(
                URI.create("http://127.0.0.1:" + door.port()),
                new JSONObject(operate("http token new shop --operator --namespaces=shop --json")).getString("token"));
    }

    private NodeProcess equip(Role role, Path bundle, String image) throws IOException {
        NodeProcess node = node(role);
        node.send("node", "config", "network.mycelium.jobs", "run.locally=" + (role == Role.OPERATOR))
                .ok();
        node.use(bundle, temp.resolve("repository-" + role.word()));
        for (String component : List.of("spores", "containers", "ipfs", "market", "jobs", "probe")) {
            node.send("component", "load", component).ok();
        }
        node.send("container", "import", image, "busybox").ok();
        return node;
    }

    /// Exports a service to the federated network, and returns its address there.
    String export(String service) throws IOException {
        var pair = new FederatedPair(node(Role.OPERATOR), node(Role.FEDERATED));
        pair.start();
        pair.agree("--export", "service/" + service);
        return FederatedNetworks.imported(node(Role.FEDERATED), service + ".svc.home.internal");
    }

    /// Runs a web server on the operator's node, which logs and serves "NAME was here".
    ///
    /// @return its service address
    String deploy(String name, String... options) throws IOException {
        String script = "echo $(hostname | cut -d- -f1) was here | tee /tmp/index.html; exec httpd -f -h /tmp";
        var words = new ArrayList<>(List.of("container", "deploy", name, "--image=busybox", "--port=80", "--json"));
        words.addAll(List.of("--labels=site=founder", "--command=sh", "--command=-c", "--command=" + script));
        words.addAll(List.of(options));
        return new JSONObject(node(Role.OPERATOR)
                        .send(words.toArray(String[]::new))
                        .ok()
                        .out())
                .getString("address");
    }

    NodeProcess node(Role role) {
        return nodes.get(role);
    }

    Host host(Role role) {
        return laboratory.host(OWNERS.indexOf(role));
    }

    Path module() {
        return module;
    }

    /// Runs a command of the operator, which has to succeed.
    String operate(String line) throws IOException {
        return node(Role.OPERATOR).send(line.split(" ")).ok().out();
    }

    /// Tries a command on the role's own node, and then [on the operator's][#atOperator].
    ///
    /// @param line words without spaces, and options as `--NAME=VALUE`
    /// @return all that it printed, without errors
    String command(Role role, String line) throws Exception {
        if (role == Role.TOKEN || role == Role.OPERATOR) {
            return atOperator(role, line);
        }
        connect(role);
        return node(role).send(line.split(" ")).out() + atOperator(role, line);
    }

    /// Tries a command on the operator's node: by the HTTP API with the token, and by `network on` from a node.
    String atOperator(Role role, String line) throws Exception {
        if (role == Role.TOKEN) {
            return post(line);
        }
        if (role == Role.OPERATOR) {
            return node(role).send(line.split(" ")).out();
        }
        connect(role);
        String peer = address.substring(address.lastIndexOf('/') + 1);
        return node(role)
                .send(("network on " + peer + " -- " + line).split(" "))
                .out();
    }

    /// Members are connected already, and the others are given the address.
    private void connect(Role role) throws IOException {
        if (role == Role.STRANGER || role == Role.FEDERATED) {
            node(role).send("p2p", "connect", address);
        }
    }

    private String post(String line) throws Exception {
        List<String> all = List.of(line.split(" "));
        var words = new ArrayList<String>();
        var options = new JSONObject();
        for (String word : all.subList(2, all.size())) {
            if (word.matches("--\\w.*")) {
                String[] option = word.substring(2).split("=", 2);
                options.put(option[0], option.length == 1 ? "true" : option[1]);
            } else if (!word.equals("--")) {
                words.add(word);
            }
        }
        var response = token.post(
                "/api/v1/%s/%s".formatted(all.get(0), all.get(1)),
                new JSONObject().put("words", words).put("options", options));
        assertThat(response.statusCode()).as(response.body()).isNotIn(401, 404, 405);
        return response.statusCode() == 200 ? response.body() : "";
    }

    /// Runs a script in the tenant's container, and returns what it printed.
    String inContainer(String script) throws IOException {
        return node(Role.OPERATOR)
                .send("container", "exec", TENANT, "--", "sh", "-c", script + "; true")
                .ok()
                .out();
    }

    /// Runs the [module][RoleProbes#module] on the operator's node. It tries a path as absolute, as relative, and
    /// through `..`.
    NodeProcess.Answer inWasm(String act, String path, String... options) throws IOException {
        Stream<String> job = Stream.of("job", "run", module.toString(), "--no-cache");
        Stream<String> arguments = Stream.of("--", act, path, "." + path, "../".repeat(16) + "." + path);
        return node(Role.OPERATOR)
                .send(Stream.of(job, Stream.of(options), arguments)
                        .flatMap(words -> words)
                        .toArray(String[]::new));
    }

    /// The host's ID of the first process of a container on the operator's node.
    long process(String name) throws IOException {
        String state = host(Role.OPERATOR).run("sh", "-c", "cat /run/mycelium/*/runc/%s-*/state.json".formatted(name));
        return new JSONObject(state).getLong("init_process_pid");
    }

    /// A file in the home of the operator's node that contains a text.
    String fileWith(String text) throws IOException {
        String home = node(Role.OPERATOR).home.toString();
        String search = "grep -rlF -D skip --exclude-dir=rootfs --exclude-dir=log \"$0\" \"$1\" | head -n 1";
        String file = host(Role.OPERATOR).run("sh", "-c", search, text, home).strip();
        assertThat(file).as("a file with " + text).startsWith(home);
        return file;
    }

    interface Visit {
        void to(int port) throws Exception;
    }

    /// Whether a new server on a role's host gets a connection during a visit.
    boolean isVisited(Role owner, Visit visit) throws Exception {
        var visited = new AtomicBoolean();
        Thread accepting;
        try (ServerSocket server = host(owner).call(() -> new ServerSocket(0))) {
            accepting = Thread.ofPlatform().start(() -> accept(server, visited));
            visit.to(server.getLocalPort());
        }
        accepting.join();
        return visited.get();
    }

    private static void accept(ServerSocket server, AtomicBoolean visited) {
        while (!server.isClosed()) {
            try (Socket _ = server.accept()) {
                visited.set(true);
            } catch (IOException e) {
                assertThat(server.isClosed()).as(e.toString()).isTrue();
            }
        }
    }

    @Override
    public void close() throws Exception {
        try (var _ = laboratory;
                var _ = network;
                var _ = door) {
            // All close, the hosts last.
        }
    }
}
