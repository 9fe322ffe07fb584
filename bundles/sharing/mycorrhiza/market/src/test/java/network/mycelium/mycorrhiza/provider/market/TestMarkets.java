package network.mycelium.mycorrhiza.provider.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.component.Director;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.provider.Keys;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.provider.market.host.HostSensors;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.Database;
import network.mycelium.storage.Stores;
import network.mycelium.storage.provider.JdbiDatabase;
import org.h2.jdbcx.JdbcDataSource;

/// Markets over an in-memory network, each with a real database, 4 CPUs, 8 GiB, 100 GiB of disk and a GPU.
final class TestMarkets implements AutoCloseable {
    static final Duration SOON = Duration.ofSeconds(60);
    static final Map<Resource, Long> TOTAL =
            Map.of(Resource.PROCESSORS, 4000L, Resource.MEMORY, 8L << 30, Resource.DISK, 100L << 30, Resource.GPUS, 1L);

    private final MemoryNetwork network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final Map<PeerId, Node> nodes = new ConcurrentHashMap<>();
    private final Path directory;

    TestMarkets(Path directory) {
        this.directory = directory;
    }

    static MarketSettings settings(Map<String, Object> values) {
        Map<String, Fakes.Method> methods = new HashMap<>();
        for (var method : MarketConfig.class.getDeclaredMethods()) {
            methods.put(method.getName(), _ -> values.getOrDefault(method.getName(), method.getDefaultValue()));
        }
        return MarketSettings.of(Fakes.of(MarketConfig.class, methods), ZoneOffset.UTC);
    }

    Node add(String name) {
        return add(name, Access.STANDARD);
    }

    Node add(String name, Access access) {
        var node = new Node(name, access, Keys.envelopes(nodes.size() + 1));
        nodes.put(node.id, node);
        node.start();
        return node;
    }

    void refresh() {
        // The first pass reads the roles that the second pass orders.
        for (int pass = 0; pass < 2; pass++) {
            nodes.values().stream()
                    .filter(node -> node.market != null)
                    .forEach(node -> node.market.configure(node.settings));
        }
    }

    final class Node {
        final PeerId id;
        volatile Member member;
        final Host host;
        private final Function<MarketSettings, NodeMarket> starter;
        final List<Map<Resource, Long>> reserved = new CopyOnWriteArrayList<>();
        volatile NodeMarket market;
        volatile String networkId = "a".repeat(64);
        volatile Optional<Instant> maintenance = Optional.empty();
        private MarketSettings settings = settings(Map.of());

        Node(String name, Access access, Envelopes envelopes) {
            id = envelopes.self();
            member = new Member(
                    id,
                    name,
                    access,
                    List.of(),
                    Map.of(),
                    Keys.envelopes(1).self(),
                    Instant.EPOCH,
                    Instant.MAX,
                    false,
                    List.of());
            var source = new JdbcDataSource();
            source.setURL("jdbc:h2:mem:" + directory.getFileName() + name + ";DB_CLOSE_DELAY=-1");
            host = network.host(id);
            Stores stores = new MemoryStores().stores;
            Database database = JdbiDatabase.over(source, "h2");
            starter = initial -> new NodeMarket(
                    host,
                    envelopes,
                    Fakes.of(
                            NetworkIdentity.class,
                            Map.of(
                                    "network", _ -> Optional.of(new Network(networkId, "test", Instant.EPOCH)),
                                    "members",
                                            _ -> nodes.values().stream()
                                                    .map(node -> node.member)
                                                    .toList(),
                                    "member",
                                            a -> Optional.ofNullable(nodes.get((PeerId) a.getFirst()))
                                                    .map(node -> node.member))),
                    Fakes.of(Presence.class, Map.of("listen", _ -> (AutoCloseable) () -> {})),
                    Fakes.of(
                            Director.class,
                            Map.of(
                                    "nodes",
                                    _ -> nodes.values().stream()
                                            .map(Node::report)
                                            .toList())),
                    Fakes.of(
                            Resources.class,
                            Map.of("usage", _ -> usage(), "reserve", a -> reserve((Map<?, ?>) a.getLast()))),
                    stores,
                    database,
                    new HostSensors(directory.resolve(name), List::of),
                    InstantSource.system(),
                    initial);
        }

        private Director.NodeReport report() {
            NodeMarket running = market;
            return new Director.NodeReport(
                    id.toString(),
                    member.name(),
                    true,
                    maintenance,
                    Set.of(),
                    Map.of(),
                    List.of(),
                    0,
                    running == null ? Map.of() : Map.of(MarketMembers.STATUS_LINE, running.role()));
        }

        private Map<Resource, Resources.Usage> usage() {
            return TOTAL.keySet().stream()
                    .collect(Collectors.toMap(
                            resource -> resource,
                            resource -> new Resources.Usage(
                                    TOTAL.get(resource),
                                    reserved.stream()
                                            .mapToLong(amounts -> amounts.getOrDefault(resource, 0L))
                                            .sum())));
        }

        private Reservation reserve(Map<?, ?> wanted) {
            Map<Resource, Long> amounts = new HashMap<>();
            wanted.forEach((resource, amount) -> amounts.put((Resource) resource, (Long) amount));
            reserved.add(amounts);
            return Fakes.of(
                    Reservation.class,
                    Map.of(
                            "grant",
                            _ -> null,
                            "close",
                            Fakes.doing(_ -> reserved.remove(amounts)),
                            "gpus",
                            _ -> amounts.containsKey(Resource.GPUS) ? List.of("/dev/nvidia0") : List.of()));
        }

        void revoke() {
            member = new Member(
                    id,
                    member.name(),
                    member.access(),
                    List.of(),
                    Map.of(),
                    member.issuer(),
                    Instant.EPOCH,
                    Instant.MAX,
                    true,
                    List.of());
            refresh();
        }

        void start() {
            market = starter.apply(settings);
            refresh();
        }

        void stop() throws Exception {
            NodeMarket running = market;
            market = null;
            running.close();
            refresh();
        }

        void set(Map<String, Object> values) {
            settings = settings(values);
            refresh();
        }

        /// Runs a command of the scope `market`. Spaces separate its arguments.
        TestCommands.Answer run(String line) {
            var offers = new OfferCommands();
            var requests = new RequestCommands();
            var analysis = new AnalysisCommands();
            offers.running = market;
            requests.running = market;
            analysis.running = market;
            String[] words = ("market " + line).split(" ", -1);
            for (CommandGroup group : List.of(offers, requests, analysis)) {
                if (group.commands().commands().stream().anyMatch(command -> command.hasName(words[1]))) {
                    return new TestCommands(group).run(words);
                }
            }
            throw new AssertionError("no command " + words[1]);
        }

        String ok(String line) {
            TestCommands.Answer answer = run(line);
            assertThat(answer.exit()).as(line + ": " + answer.err()).isZero();
            return answer.out();
        }

        /// @return the ID of the request
        String request(String options) {
            return ok("request " + options).split(" ", 3)[1];
        }
    }

    @Override
    public void close() throws Exception {
        for (Node node : nodes.values()) {
            if (node.market != null) {
                node.stop();
            }
        }
        network.close();
    }
}
