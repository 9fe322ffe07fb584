package network.mycelium.telemetry.provider.series;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageFullException;
import network.mycelium.storage.Stores;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.telemetry.core.promql.syntax.QueryLimits;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.Series;

/// Nodes with real stores, in a network in memory. The test sets the clock, and decides when they sync and replicate.
final class TestCluster implements AutoCloseable {
    final TestClock clock = new TestClock();

    /// For the nodes that open from now on.
    SeriesStore.Limits limits = new SeriesStore.Limits(64 << 20, Duration.ofDays(15), 1000);

    /// While set, each append to a log fails.
    volatile boolean diskFull;

    private final MemoryNetwork links = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final Map<PeerId, Member> certified = new ConcurrentHashMap<>();
    private final Map<String, Boolean> alive = new ConcurrentSkipListMap<>();
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Path directory;

    private record Running(SeriesNode node, MemoryHost host, TestStores stores) {}

    TestCluster(Path directory) {
        this.directory = directory;
    }

    static PeerId id(String name) {
        return new NodeEnvelopes(new NodeKey(Arrays.copyOf(name.getBytes(UTF_8), 32))).self();
    }

    void certify(String name, Access access) {
        PeerId peer = id(name);
        certified.put(
                peer,
                new Member(
                        peer,
                        name,
                        access,
                        List.of(),
                        Map.of(),
                        peer,
                        Instant.EPOCH,
                        Statement.NEVER,
                        false,
                        List.of()));
    }

    SeriesNode open(String name) throws IOException {
        if (!certified.containsKey(id(name))) {
            certify(name, Access.STANDARD);
        }
        MemoryHost host = links.host(id(name));
        for (Running other : running.values()) {
            host.connect(other.host.id(), List.of());
        }
        alive.put(name, true);
        NetworkIdentity identity = Fakes.of(
                NetworkIdentity.class,
                Map.of("member", arguments -> Optional.ofNullable(certified.get((PeerId) arguments.getFirst()))));
        Members members = Fakes.of(
                Members.class,
                Map.of(
                        "self", _ -> peer(name),
                        "all", _ -> alive.keySet().stream().map(this::peer).toList()));
        TestStores stores = TestStores.in(directory.resolve(name), "telemetry");
        Stores disk = Fakes.of(
                Stores.class,
                Map.of(
                        "log",
                        arguments -> fillable(
                                stores.stores().log((String) arguments.get(0), (Log.Options) arguments.get(1)))));
        var node = new SeriesNode(
                host, identity, members, disk, new SeriesNode.Settings(limits, QueryLimits.DEFAULT), clock, () -> {});
        running.put(name, new Running(node, host, stores));
        return node;
    }

    private Members.Peer peer(String name) {
        PeerId id = certified.values().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow()
                .peer();
        return new Members.Peer(id, name, alive.get(name));
    }

    private Log fillable(Log log) {
        return (Log) Proxy.newProxyInstance(
                Log.class.getClassLoader(), new Class<?>[] {Log.class}, (_, method, arguments) -> {
                    if (diskFull && method.getName().equals("append")) {
                        throw new StorageFullException("The disk is full.", null);
                    }
                    try {
                        return method.invoke(log, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    SeriesNode node(String name) {
        return running.get(name).node;
    }

    /// Ends a node without a last sync. The others notice only at [#declareDown].
    void kill(String name) throws Exception {
        Running killed = running.remove(name);
        killed.host.close();
        killed.stores.close();
    }

    void declareDown(String name) {
        alive.put(name, false);
    }

    SeriesNode restart(String name) throws Exception {
        kill(name);
        return open(name);
    }

    /// Brings all replicas up to date.
    void replicate() {
        boolean more = true;
        while (more) {
            more = running.values().stream()
                            .filter(one -> one.node.replication.pull())
                            .count()
                    > 0;
        }
    }

    /// Advances the clock by ten seconds, and stores a value of the metric `load`.
    void measure(SeriesNode node, double value) {
        clock.millis += 10_000;
        assertThat(node.append(List.of(new Sample(Labels.of("__name__", "load"), clock.millis, value)))
                        .reason())
                .isEmpty();
    }

    /// The values of one series in the last 30 days.
    List<Double> values(SeriesNode node, String selector) {
        List<Series> found =
                node.query(selector + "[30d]", clock.millis, QueryScope.NETWORK).series();
        assertThat(found).hasSizeLessThan(2);
        return found.stream()
                .flatMap(series -> IntStream.range(0, series.size()).mapToObj(series::value))
                .toList();
    }

    static List<Double> upTo(int count) {
        return IntStream.range(0, count).asDoubleStream().boxed().toList();
    }

    @Override
    public void close() throws Exception {
        for (String name : List.copyOf(running.keySet())) {
            kill(name);
        }
        links.close();
    }
}
