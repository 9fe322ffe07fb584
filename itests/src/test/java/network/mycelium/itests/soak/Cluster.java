package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;
import org.awaitility.core.ConditionFactory;
import org.json.JSONArray;
import org.json.JSONObject;

/// The nodes under test, what the test has done to them, and a host outside for the clients. Thread-safe.
final class Cluster {
    /// Whether clients wait longer and poll less.
    static final boolean SLOW = !Condition.selected().isEmpty() || Boolean.getBoolean("soak.slow");

    /// How long a recovery or an operator's command may take.
    static final Duration TIMEOUT = SLOW ? TestNetwork.SLOWLY : TestNetwork.SOON.multipliedBy(2);
    /// How long a client waits for a service.
    static final Duration REQUEST = Duration.ofSeconds(SLOW ? 20 : 6);

    static final Duration POLL = Duration.ofMillis(SLOW ? 3000 : 500);
    private static final Duration QUERY = Duration.ofSeconds(SLOW ? 180 : 30);

    final ContainerNetwork network;
    final Path temp;
    final Host outside;
    /// The hosts whose node is off, paused, booting or revoked.
    final Set<Integer> absent = ConcurrentHashMap.newKeySet();
    /// The hosts that are cut off from all other nodes.
    final Set<Integer> isolated = ConcurrentHashMap.newKeySet();

    /// The hosts whose node restarts by itself, at a time that the test does not know.
    final Set<Integer> restarting = ConcurrentHashMap.newKeySet();

    private final Set<Integer> booting = ConcurrentHashMap.newKeySet();
    private final Map<Integer, String> names = new ConcurrentHashMap<>();

    Cluster(ContainerNetwork network, Path temp) throws IOException {
        this.network = network;
        this.temp = temp;
        this.outside = network.laboratory.add();
        hosts().forEach(host -> names.put(host, host == FOUNDER ? "founder" : "node" + host));
    }

    List<Integer> hosts() {
        return IntStream.range(0, network.nodes.size()).boxed().toList();
    }

    List<Integer> running() {
        return hosts().stream().filter(host -> !absent.contains(host)).toList();
    }

    /// One of the nodes that run and are not cut off, in turn.
    int connected(long turn) throws IOException {
        List<Integer> candidates =
                running().stream().filter(host -> !isolated.contains(host)).toList();
        if (candidates.isEmpty()) {
            throw new IOException("no node runs");
        }
        return candidates.get((int) (turn % candidates.size()));
    }

    /// Boots a node, which stays absent.
    void boot(int host) throws Exception {
        booting.add(host);
        try {
            network.bootAgain(host);
        } finally {
            booting.remove(host);
        }
    }

    boolean isBooting(int host) {
        return booting.contains(host);
    }

    NodeProcess node(int host) {
        return network.nodes.get(host);
    }

    String name(int host) {
        return names.get(host);
    }

    void rename(int host, String name) {
        names.put(host, name);
    }

    int hostOf(String name) throws IOException {
        return hosts().stream()
                .filter(host -> name(host).equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException("no host has the node " + name));
    }

    InetSocketAddress address(int host, int port) {
        return new InetSocketAddress(network.host(host).address(), port);
    }

    /// The JVM of a node. After a distribution update, the process that was started is its parent.
    String pid(int host) throws IOException {
        return Files.readString(node(host).home.resolve("run/lock")).strip();
    }

    /// Runs a command that responds promptly, or fails.
    NodeProcess.Answer send(int host, String... words) throws IOException {
        return within(QUERY, () -> node(host).send(words));
    }

    /// @return the output
    /// @throws IOException if the command fails
    String query(int host, String... words) throws IOException {
        return output(host, send(host, words), words);
    }

    /// As [#query], for a command that may take long.
    String operate(int host, String... words) throws IOException {
        return output(host, within(TIMEOUT, () -> node(host).send(words)), words);
    }

    private String output(int host, NodeProcess.Answer answer, String... words) throws IOException {
        if (answer.exit() != 0) {
            throw new IOException("`%s` on %s exits with %d: %s"
                    .formatted(String.join(" ", words), name(host), answer.exit(), answer.err() + answer.out()));
        }
        return answer.out();
    }

    List<JSONObject> rows(int host, String... words) throws IOException {
        return rows(
                query(host, Stream.concat(Stream.of(words), Stream.of("--json")).toArray(String[]::new)));
    }

    static List<JSONObject> rows(String json) {
        var array = new JSONArray(json);
        return IntStream.range(0, array.length()).mapToObj(array::getJSONObject).toList();
    }

    /// The failing health checks of a node.
    List<JSONObject> problems(int host) throws IOException {
        return health(host).stream().filter(row -> !row.getBoolean("well")).toList();
    }

    List<JSONObject> health(int host) throws IOException {
        NodeProcess.Answer health = send(host, "node", "health", "--json");
        if (!health.out().startsWith("[")) {
            throw new IOException("`node health` on %s: %s".formatted(name(host), health.err()));
        }
        return rows(health.out());
    }

    ConditionFactory await(String what) {
        return node(FOUNDER).await(what).pollInSameThread().pollInterval(POLL).atMost(TIMEOUT);
    }

    /// Waits until the founder can sign, and has its components and the key-value store.
    void awaitOperable() {
        await("the founder's components and the key-value store").until(() -> {
            query(FOUNDER, "spore", "get", "soak/none/", "--prefix");
            return rows(FOUNDER, "component", "list").stream()
                            .allMatch(row -> row.getString("state").equals("ACTIVE"))
                    && !problems(FOUNDER).toString().contains("synced");
        });
    }

    /// Runs a task, and interrupts it after the timeout.
    ///
    /// @throws IOException also for whatever else the task threw
    static <T> T within(Duration timeout, Callable<T> task) throws IOException {
        var future = new FutureTask<>(task);
        Thread.ofVirtual().start(future);
        try {
            return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("no response within %d s".formatted(timeout.toSeconds()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } finally {
            future.cancel(true);
        }
    }

    /// Copies the logs of all nodes, which rotate and are destroyed with their disks.
    void keepLogs(Path directory) throws IOException {
        for (int host : hosts()) {
            Path target = Files.createDirectories(directory.resolve(name(host)));
            Files.writeString(target.resolve("output"), node(host).output());
            String script = "[ ! -d \"$1/log\" ] || cp -r \"$1/log/.\" \"$2\"";
            network.host(host).run("sh", "-c", script, "logs", node(host).home.toString(), target.toString());
        }
    }
}
