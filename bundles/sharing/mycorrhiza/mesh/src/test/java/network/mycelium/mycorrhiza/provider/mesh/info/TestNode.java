package network.mycelium.mycorrhiza.provider.mesh.info;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PubSub;
import network.mycelium.libp2p.Topic;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.mycorrhiza.provider.mesh.topology.MeshView;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.node.event.NodeEvent;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.Database;
import network.mycelium.storage.Log;
import network.mycelium.storage.Stores;
import network.mycelium.storage.provider.JdbiDatabase;
import network.mycelium.trust.Trust;
import org.h2.jdbcx.JdbcDataSource;

/// The packet service of one node over an in-memory host and database, with recorded optional services.
final class TestNode implements OptionalServices, MeshView, AutoCloseable {
    static final String NETWORK = "00".repeat(32);

    final NumberedSigner signer;
    final Database database;
    final List<String> reports = new CopyOnWriteArrayList<>();
    final List<NodeEvent> events = new CopyOnWriteArrayList<>();
    final List<PeerId> refreshed = new CopyOnWriteArrayList<>();
    final List<String> faults = new CopyOnWriteArrayList<>();
    volatile Optional<OfferStatus> offer = Optional.empty();
    volatile Optional<ContentStore> content = Optional.empty();
    volatile boolean autoPin;
    PacketService service;

    private final List<TestNode> all;
    private final Host host;
    final List<byte[]> records = new CopyOnWriteArrayList<>();
    private final Log log = Fakes.of(
            Log.class,
            Map.of(
                    "first",
                    _ -> 0L,
                    "damage",
                    _ -> List.of(),
                    "next",
                    _ -> (long) records.size(),
                    "read",
                    _ -> List.of(records.getLast()),
                    "truncateBefore",
                    Fakes.doing(_ -> {}),
                    "append",
                    a -> {
                        ((List<?>) a.getFirst()).forEach(record -> records.add((byte[]) record));
                        return records.size() - 1L;
                    }));
    private final Stores stores = Fakes.of(Stores.class, Map.of("log", _ -> log, "close", _ -> true));
    private volatile NodeCard card;
    private volatile Topic.Validator validator;

    TestNode(MemoryNetwork network, List<TestNode> all) {
        this.all = all;
        signer = NumberedSigner.of(all.size() + 1);
        host = network.host(id());
        card = NodeCard.of(id(), NodeType.GENESIS_HIVE);
        var source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        database = JdbiDatabase.over(source, "h2");
        all.add(this);
        start();
    }

    PeerId id() {
        return signer.self();
    }

    private Optional<Member> member(Object peer) {
        return all.stream()
                .map(TestNode::id)
                .filter(peer::equals)
                .map(id -> new Member(
                        id,
                        id.brief(),
                        Access.STANDARD,
                        List.of("hypha"),
                        Map.of(),
                        id,
                        Instant.EPOCH,
                        Instant.MAX,
                        false,
                        List.of()))
                .findFirst();
    }

    NetworkIdentity identity() {
        return Fakes.of(
                NetworkIdentity.class,
                Map.of(
                        "network", _ -> Optional.of(new Network(NETWORK, "test", Instant.EPOCH)),
                        "member", a -> member(a.getFirst())));
    }

    void start() {
        InfoConfig config = Fakes.of(InfoConfig.class, Map.of("auto_pin", _ -> autoPin, "retention_mib", _ -> 1));
        Topic topic = Fakes.of(
                Topic.class,
                Map.of(
                        "validate", Fakes.doing(a -> validator = (Topic.Validator) a.getFirst()),
                        "close", Fakes.doing(_ -> validator = _ -> Topic.Verdict.IGNORE),
                        "publish", Fakes.doing(a -> publish((byte[]) a.getFirst()))));
        service = new PacketService(host, signer, identity(), this, database, stores, this, () -> config, faults::add);
        service.start(host, Fakes.of(PubSub.class, Map.of("join", _ -> topic)));
    }

    private void publish(byte[] data) {
        all.forEach(node -> node.validator.check(new Topic.Message("", id(), Optional.of(id()), new byte[8], data)));
    }

    @Override
    public Optional<Trust> trust() {
        return Optional.of(Fakes.of(Trust.class, Map.of("report", a -> reports.add(a.get(0) + " " + a.get(1)))));
    }

    @Override
    public Optional<OfferStatus> offer() {
        return offer;
    }

    @Override
    public Optional<ContentStore> contentStore() {
        return content;
    }

    @Override
    public void raise(NodeEvent event) {
        events.add(event);
    }

    @Override
    public MeshGraph graph() {
        return MeshGraph.of(all.stream().map(node -> node.card).toList());
    }

    @Override
    public List<PeerId> neighbours() {
        return all.stream().map(TestNode::id).filter(peer -> !peer.equals(id())).toList();
    }

    @Override
    public long bandwidth() {
        return 8 << 20;
    }

    @Override
    public void interests(Collection<String> interests) {
        card = card.withInterests(List.copyOf(interests));
    }

    @Override
    public boolean refresh(PeerId member) {
        return refreshed.add(member);
    }

    @Override
    public void sent(PeerId peer, boolean delivered) {}

    @Override
    public void close() {
        service.close();
    }
}
