package network.mycelium.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.testkit.conditions.Condition;
import network.mycelium.testkit.conditions.ProcessConditions;
import network.mycelium.testkit.hosts.HomeHosts;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.RouterLab;
import org.awaitility.core.ConditionTimeoutException;
import org.json.JSONArray;
import org.json.JSONObject;

/// A network of real nodes, each a process, and what tests do with one: make it, publish for it, direct it, look
/// at it.
public final class TestNetwork implements AutoCloseable {
    /// How long a test waits for an event under a [Condition].
    public static final Duration SLOWLY = Duration.ofMinutes(15);
    /// How long a test waits for a quick event, on a busy host that pauses at times. With `-Dconditions` it is
    /// [#SLOWLY].
    public static final Duration SOON = Condition.selected().isEmpty() ? Duration.ofSeconds(90) : SLOWLY;

    static final Duration SLOW_POLL = Duration.ofSeconds(1);
    /// Nodes that boot at the same time.
    private static final int MOST_AT_ONCE = 4;

    private final Path temp;
    private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
    /// The lines of the settings file that each new node gets, by pid.
    private final Map<String, String> settings = new ConcurrentHashMap<>();

    private volatile Set<Condition> conditions = Condition.selected();
    /// Guarded by this; null until a node needs a host.
    private HomeHosts homes;

    private String publisher;

    public TestNetwork(Path temp) {
        this.temp = temp;
    }

    /// Runs the nodes that boot from now on under these conditions, and under those of `-Dconditions`. The test is
    /// skipped if this host cannot apply them.
    public TestNetwork under(Condition... further) {
        conditions = Condition.selected(further);
        Optional<String> missing =
                ProcessConditions.missing(conditions).or(() -> needsHosts() ? RouterLab.missing() : Optional.empty());
        assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        return this;
    }

    public Set<Condition> conditions() {
        return Set.copyOf(conditions);
    }

    private boolean needsHosts() {
        return conditions.stream().anyMatch(Condition::isOfNetwork);
    }

    /// The host of the node with this name under `home`, `thin` or `v6`, as [HomeHosts] places it. The node's ports are
    /// reached from there, and not on the test's loopback.
    public synchronized Host host(String name) throws IOException {
        if (homes == null) {
            homes = new HomeHosts(temp, conditions);
        }
        return homes.host(name);
    }

    /// Adds a setting, such as `dead.seconds = 4`, for each [#node] that has no file for that pid yet.
    public TestNetwork set(String pid, String setting) {
        settings.merge(pid, setting + "\n", String::concat);
        return this;
    }

    /// Makes nodes that boot from now on declare a member dead after 4 s, move its replicas after 3 s, and pass on a
    /// fencing lease after 9 s.
    /// Heartbeats stay as they are, so a busy node is not suspected sooner. A node that is paused for 4.5 s may
    /// lose its lease: do not use this where a test asserts that a lease is kept.
    public TestNetwork withShortTimeouts() {
        return set("network.mycelium.membership", "dead.seconds = 4")
                .set("network.mycelium.component.director", "patience.seconds = 3")
                .set("network.mycelium.repository.peers", "settle.seconds = 1")
                .set("network.mycelium.fencing", "term.seconds = 9");
    }

    @Override
    public synchronized void close() throws Exception {
        for (NodeProcess node : nodes) {
            node.close();
        }
        if (homes != null) {
            homes.close();
            homes = null;
        }
    }

    /// Boots a node, or boots it again.
    public NodeProcess node(String name) throws Exception {
        return node(name, needsHosts() ? host(name).prefix() : List.of());
    }

    /// The same by a command line that begins with a prefix, such as that of a host.
    public NodeProcess node(String name, List<String> prefix) throws Exception {
        return node(name, prefix, NodeProcess.dist());
    }

    /// The same from another distribution, such as an installed one.
    public NodeProcess node(String name, List<String> prefix, Path dist) throws Exception {
        Path home = temp.resolve(name);
        for (Map.Entry<String, String> file : settings.entrySet()) {
            configure(home, file.getKey(), file.getValue());
        }
        return add(NodeProcess.launch(conditions, prefix, dist, home).awaitReady());
    }

    private static void configure(Path home, String pid, String lines) throws IOException {
        Path config = home.resolve("config").resolve(pid + ".conf");
        if (!Files.exists(config)) {
            Files.createDirectories(config.getParent());
            Files.writeString(config, lines);
        }
    }

    /// Has a node that was started otherwise looked after.
    public NodeProcess add(NodeProcess node) {
        nodes.add(node);
        // The commands come when the node is on the network.
        try {
            node.await("the node on the network")
                    .untilAsserted(() -> node.send("network", "members").ok());
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("%s is not on the network. %s".formatted(node.home, node.dumpThreads()), e);
        }
        return node;
    }

    public NodeProcess founder() throws Exception {
        NodeProcess founder = node("founder");
        init(founder);
        return founder;
    }

    /// Makes the network on a node; its recovery codes lie in [#codes].
    public void init(NodeProcess founder) throws Exception {
        founder.send("network", "init", "test", "--recovery-file", codes()).ok();
    }

    /// The file with the recovery codes.
    public String codes() {
        return temp.resolve("codes").toString();
    }

    /// Makes members operators, each of whom directs the network alone.
    ///
    /// @param names of the others
    public void operators(List<NodeProcess> all, String... names) throws Exception {
        for (int i = 0; i < names.length; i++) {
            amend(all.subList(0, i + 2), "add", names[i]);
        }
        amend(all, "rule", "*", "1");
        amend(all, "rule", "order", "1");
    }

    /// Changes the charter by the first node and the codes; the others sign while it lacks signatures, and all
    /// follow it then.
    public void amend(List<NodeProcess> all, String... change) throws Exception {
        List<String> words = new ArrayList<>(List.of("network", "charter"));
        words.addAll(List.of(change));
        List<String> withCodes = new ArrayList<>(words);
        withCodes.addAll(List.of("--code", codes()));
        NodeProcess.Answer answer = all.getFirst().send(withCodes.toArray(String[]::new));
        if (answer.err().contains("None of the codes")) {
            // Operators took their places.
            answer = all.getFirst().send(words.toArray(String[]::new));
        }
        String said = answer.ok().out();
        for (int i = 1; i < all.size() && said.contains("network charter sign"); i++) {
            String hash = said.replaceAll("(?s).*network charter sign ([0-9a-f]+).*", "$1");
            NodeProcess next = all.get(i);
            next.await("the charter to sign")
                    .until(() ->
                            next.send("network", "charter", "log").ok().out().contains(hash));
            said = next.send("network", "charter", "sign", hash).ok().out();
        }
        // Nodes of earlier releases print the second text.
        assertThat(said).containsAnyOf("is in effect", "holds now");
        String hash = said.replaceAll("(?s).*Charter \\d+ \\(([0-9a-f]+)\\).*", "$1");
        for (NodeProcess node : all) {
            node.await("the charter in effect")
                    .until(() -> node.send("network", "charter").ok().out().contains(hash));
        }
    }

    public NodeProcess member(NodeProcess inviter, String name, String... invitation) throws Exception {
        return join(inviter, node(name), name, invitation);
    }

    /// Returns when the inviter sees the new member alive, so that a directive can select it.
    public NodeProcess join(NodeProcess inviter, NodeProcess node, String name, String... invitation) throws Exception {
        List<String> invite = new ArrayList<>(List.of("network", "invite"));
        invite.addAll(List.of(invitation));
        String ticket = inviter.send(invite.toArray(String[]::new)).ok().out().strip();
        node.send("network", "join", ticket, "--name", name).ok();
        // By peer id: a recovered member keeps its old name.
        String peer = peer(node);
        inviter.await(name + " alive")
                .untilAsserted(() -> assertThat(rows(inviter, "network", "nodes"))
                        .anyMatch(row -> row.getString("peer").equals(peer) && row.getBoolean("alive")));
        return node;
    }

    /// A founder, `node1`, `node2` …
    public List<NodeProcess> network(int size) throws Exception {
        return found(nodes(IntStream.range(0, size)
                .mapToObj(i -> i == 0 ? "founder" : "node" + i)
                .toArray(String[]::new)));
    }

    /// Boots some that belong to no network yet, in less time than one after the other.
    public List<NodeProcess> nodes(String... names) throws Exception {
        if (needsHosts() && names.length > 0) {
            // The first host is the reachable one.
            host(names[0]);
        }
        return boot(Stream.of(names)
                .map(name -> (Callable<NodeProcess>) () -> node(name))
                .toList());
    }

    /// A few at the same time, for each waits for itself most of the time.
    public static List<NodeProcess> boot(List<Callable<NodeProcess>> boots) throws Exception {
        List<NodeProcess> all = new ArrayList<>();
        try (ExecutorService few = Executors.newFixedThreadPool(Math.min(boots.size(), MOST_AT_ONCE))) {
            for (Future<NodeProcess> node : few.invokeAll(boots)) {
                all.add(node.get());
            }
        }
        return all;
    }

    /// The first one makes a network; the others join it as `node1`, `node2` …
    ///
    /// @return the same
    public List<NodeProcess> found(List<NodeProcess> all) throws Exception {
        init(all.getFirst());
        for (int i = 1; i < all.size(); i++) {
            join(all.getFirst(), all.get(i), "node" + i);
        }
        return all;
    }

    /// Publishes the component `weather`, of a megabyte, on one node for the whole network.
    public void publish(NodeProcess node, String version) throws Exception {
        publish(node, weather(version).file("data", TestBundle.noise(1_000_000, version.hashCode())));
    }

    public static TestBundle weather(String version) {
        return TestBundle.named("test.weather", version).component("weather");
    }

    public void publish(NodeProcess node, TestBundle bundle) throws Exception {
        publish(node, bundle.write(temp));
    }

    public void publish(NodeProcess node, Path jar) throws Exception {
        Path key = temp.resolve("publisher.pem");
        Path repository = temp.resolve("repository");
        if (!key.toFile().exists()) {
            publisher = Stream.of(node.send("repo", "keygen", key.toString())
                            .ok()
                            .out()
                            .split("\\s+"))
                    .filter(word -> word.startsWith("ed25519:"))
                    .findFirst()
                    .orElseThrow();
        }
        node.send("repo", "publish", repository.toString(), jar.toString(), "--key", key.toString())
                .ok();
        node.send("network", "publish", repository.toString(), publisher).ok();
    }

    /// Runs `network direct` once.
    public static void direct(NodeProcess node, String... words) {
        List<String> all = new ArrayList<>(List.of("network", "direct"));
        all.addAll(List.of(words));
        try {
            node.send(all.toArray(String[]::new)).ok();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Waits until a node sees the member of that name alive.
    public static void awaitAlive(NodeProcess node, String member) {
        node.await(member + " alive")
                .untilAsserted(() -> assertThat(rows(node, "network", "nodes"))
                        .anyMatch(row -> row.getString("node").equals(member) && row.getBoolean("alive")));
    }

    /// Waits until an index on this node lists a component that another node has published.
    public static void awaitOffered(NodeProcess node, String component) {
        node.await(component + " in an index")
                .untilAsserted(() -> assertThat(rows(node, "repo", "search", component))
                        .anyMatch(row -> row.getString("component").equals(component)));
    }

    /// Waits until a component runs on a node, as after a directive.
    public static void awaitActive(NodeProcess node, String component) {
        node.await(component + " active")
                .untilAsserted(() -> assertThat(rows(node, "component", "list"))
                        .anyMatch(row -> row.getString("name").equals(component)
                                && row.getString("state").equals("ACTIVE")));
    }

    /// Waits until the primary spore (the Raft group) has a leader and that many voters, as this node sees it.
    public static void awaitVoters(NodeProcess node, int count) {
        node.await(count + " voters")
                .untilAsserted(() -> assertThat(rows(node, "spore", "members"))
                        .extracting(row -> row.getString("role"))
                        .filteredOn(role -> !role.equals("learns"))
                        .hasSize(count)
                        .contains("leads"));
    }

    /// The versions of `weather` that a node runs.
    public static List<String> versions(NodeProcess node) throws IOException {
        List<String> versions = new ArrayList<>();
        for (JSONObject component : rows(node, "component", "list")) {
            if (component.getString("name").equals("weather")
                    && component.getString("state").equals("ACTIVE")) {
                versions.add(component.getString("version"));
            }
        }
        return versions;
    }

    /// The table that a command prints.
    public static List<JSONObject> rows(NodeProcess node, String... command) throws IOException {
        List<String> words = new ArrayList<>(List.of(command));
        words.add("--json");
        List<JSONObject> rows = new ArrayList<>();
        new JSONArray(node.send(words.toArray(String[]::new)).ok().out()).forEach(row -> rows.add((JSONObject) row));
        return rows;
    }

    public static void awaitVersion(List<NodeProcess> all, String... versions) {
        for (NodeProcess node : all) {
            node.await("the versions of weather")
                    .untilAsserted(() -> assertThat(versions(node)).containsExactly(versions));
        }
    }

    /// How many run `weather`.
    public static long running(List<NodeProcess> all) throws IOException {
        long count = 0;
        for (NodeProcess node : all) {
            count += versions(node).isEmpty() ? 0 : 1;
        }
        return count;
    }

    /// Where a node listens on loopback, once it does.
    public static String address(NodeProcess node) {
        return node.await("an address on loopback")
                .until(
                        () -> node.send("p2p", "addresses")
                                .ok()
                                .out()
                                .lines()
                                .filter(line -> line.startsWith("/ip4/127.0.0.1/"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .strip();
    }

    public static String peer(NodeProcess node) {
        String address = address(node);
        return address.substring(address.lastIndexOf('/') + 1);
    }
}
