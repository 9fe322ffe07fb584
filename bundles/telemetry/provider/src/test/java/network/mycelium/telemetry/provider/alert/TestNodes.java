package network.mycelium.telemetry.provider.alert;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.component.Director;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Envelopes;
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
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.core.alert.RuleSet;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import network.mycelium.telemetry.provider.MemoryTimeSeries;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.provider.notify.Notifier;

/// [AlertNode]s with real signatures, logs and protocol, in a network in memory. The test runs their passes.
final class TestNodes implements AutoCloseable {
    final MemoryTimeSeries series = new MemoryTimeSeries();
    final List<Notification> sent = new CopyOnWriteArrayList<>();
    final List<ChannelPolicy> channels = new ArrayList<>(List.of(AlertSimulation.channel("ops", Duration.ZERO)));
    /// The end of each member's maintenance.
    final Map<String, Instant> maintenance = new ConcurrentHashMap<>();

    final RuleFiles files = new RuleFiles(statements());
    volatile long now = AlertSimulation.START;
    volatile boolean diskFull;

    private final MemoryNetwork links = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final Map<PeerId, Member> certified = new ConcurrentHashMap<>();
    private final Map<String, Running> running = new ConcurrentSkipListMap<>();
    private final Path directory;

    private record Running(AlertNode node, MemoryHost host, TestStores stores) {}

    TestNodes(Path directory) {
        this.directory = directory;
    }

    static Envelopes envelopes(String name) {
        return new NodeEnvelopes(new NodeKey(Arrays.copyOf(name.getBytes(UTF_8), 32)));
    }

    private static Statements statements() {
        Map<String, Statement> signed = new TreeMap<>();
        Fakes.Method publish = arguments -> {
            String key = (String) arguments.get(1);
            byte[] body = (byte[]) arguments.get(2);
            signed.put(key, new Statement(RuleFiles.KIND, key, 1, Instant.EPOCH, Statement.NEVER, body, List.of()));
            return signed.get(key);
        };
        return Fakes.of(
                Statements.class,
                Map.of(
                        "publish", publish,
                        "of", _ -> List.copyOf(signed.values()),
                        "find", arguments -> Optional.ofNullable(signed.get((String) arguments.get(1))),
                        "told", _ -> "Signed.",
                        "listen", _ -> (AutoCloseable) () -> {}));
    }

    void certify(String name, Access access, boolean revoked) {
        PeerId peer = envelopes(name).self();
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
                        revoked,
                        List.of()));
    }

    AlertNode open(String name) throws IOException {
        Envelopes envelopes = envelopes(name);
        if (!certified.containsKey(envelopes.self())) {
            certify(name, Access.STANDARD, false);
        }
        MemoryHost host = links.host(envelopes.self());
        for (Running other : running.values()) {
            host.connect(other.host.id(), List.of());
        }
        TestStores stores = TestStores.in(directory.resolve(name), "telemetry");
        NetworkIdentity identity = Fakes.of(
                NetworkIdentity.class,
                Map.of("member", arguments -> Optional.ofNullable(certified.get((PeerId) arguments.getFirst()))));
        Optional<Director> director = Optional.of(director(name));
        var node = new AlertNode(
                new AlertNode.Services(
                        host,
                        envelopes,
                        identity,
                        members(name, host.id()),
                        disk(stores),
                        series,
                        notifier(),
                        () -> director,
                        Optional::empty),
                new AlertNode.Scheduling(() -> Instant.ofEpochMilli(now), Runnable::run, () -> {}, () -> {}));
        running.put(name, new Running(node, host, stores));
        return node;
    }

    private Notifier notifier() {
        return new Notifier() {
            @Override
            public List<ChannelPolicy> channels() {
                return channels;
            }

            @Override
            public CompletableFuture<Void> send(String channel, Notification notification) {
                sent.add(notification);
                return CompletableFuture.completedFuture(null);
            }
        };
    }

    private Stores disk(TestStores stores) {
        Fakes.Method log = arguments -> {
            if (diskFull) {
                throw new StorageFullException("The disk is full.", null);
            }
            return stores.stores().log((String) arguments.get(0), (Log.Options) arguments.get(1));
        };
        return Fakes.of(
                Stores.class,
                Map.of("log", log, "close", arguments -> stores.stores().close((String) arguments.getFirst())));
    }

    private List<Members.Peer> peers() {
        return certified.values().stream()
                .map(member -> new Members.Peer(member.peer(), member.name(), running.containsKey(member.name())))
                .sorted(Comparator.comparing(Members.Peer::name))
                .toList();
    }

    private Members members(String name, PeerId id) {
        return new Members() {
            @Override
            public Peer self() {
                return new Peer(id, name, true);
            }

            @Override
            public List<Peer> all() {
                return peers();
            }

            @Override
            public AutoCloseable listen(Runnable listener) {
                return () -> {};
            }
        };
    }

    private Director director(String name) {
        Fakes.Method nodes = _ -> peers().stream()
                .map(peer -> new Director.NodeReport(
                        peer.id().toString(),
                        peer.name(),
                        peer.alive(),
                        Optional.ofNullable(maintenance.get(peer.name())),
                        Set.of(),
                        List.of()))
                .toList();
        Fakes.Method maintain = Fakes.doing(
                arguments -> maintenance.put(name, (Instant) ((Optional<?>) arguments.getFirst()).orElseThrow()));
        return Fakes.of(
                Director.class,
                Map.of(
                        "stage",
                        _ -> Director.Stage.SETTLED,
                        "directives",
                        _ -> List.of(),
                        "nodes",
                        nodes,
                        "maintain",
                        maintain));
    }

    RuleSet rules() {
        return RuleSet.of(files.contents().files(), files.contents().unreadable(), AlertSimulation.INTERVAL);
    }

    synchronized void advance(long millis) {
        now += millis;
    }

    /// Advances the clock by one interval, and lets each node sync, evaluate and notify.
    void round() {
        advance(AlertSimulation.INTERVAL);
        RuleSet rules = rules();
        for (Running one : running.values()) {
            one.node.sync();
            one.node.tick(rules);
            one.node.tick(rules);
            one.node.sync();
        }
    }

    /// Ends a node without a last write.
    void kill(String name) throws Exception {
        Running killed = running.remove(name);
        killed.host.close();
        killed.stores.close();
    }

    @Override
    public void close() throws Exception {
        for (String name : List.copyOf(running.keySet())) {
            kill(name);
        }
        links.close();
    }
}
