package network.mycelium.mycorrhiza.provider.mesh.info;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PubSub;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.core.knowledge.KnowledgeRecords;
import network.mycelium.mycorrhiza.core.knowledge.ResourceQuery;
import network.mycelium.mycorrhiza.core.packet.PacketCodec;
import network.mycelium.mycorrhiza.core.packet.SignedPacket;
import network.mycelium.mycorrhiza.core.poll.Vote;
import network.mycelium.mycorrhiza.mesh.DeliveryReport;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.KnowledgeRecord;
import network.mycelium.mycorrhiza.mesh.Packet;
import network.mycelium.mycorrhiza.mesh.Propagation;
import network.mycelium.mycorrhiza.provider.mesh.topology.MeshView;
import network.mycelium.storage.Database;
import network.mycelium.storage.Stores;
import network.mycelium.support.rate.TokenBuckets;

/// Joins the router, the store and the built-in handlers of one node. Thread-safe.
final class PacketService implements Propagation, AutoCloseable {
    private static final Duration PIN_TIMEOUT = Duration.ofMinutes(10);

    /// The packets per second of one sender and type that raise an event or cause traffic, and how many at once.
    private static final double REACTION_RATE = 1;

    static final int REACTION_BURST = 20;
    private static final int LIMITED_SENDERS = 4_096;

    final PacketStore store;
    final Inbox inbox;
    final NodeRouter router;
    final Polls polls;
    final MeshView view;
    final String network;

    private final PeerId self;
    private final OptionalServices services;
    private final Supplier<InfoConfig> config;
    private final AlertHandler alerts;
    private final FollowedInterests interests;
    private final Consumer<String> faults;
    /// Orders the packets whose content depends on this node's earlier packets.
    private final Object sequence = new Object();

    PacketService(
            Host host,
            Envelopes envelopes,
            NetworkIdentity identity,
            MeshView view,
            Database database,
            Stores stores,
            OptionalServices services,
            Supplier<InfoConfig> config,
            Consumer<String> faults) {
        this.view = view;
        this.services = services;
        this.config = config;
        this.faults = faults;
        self = envelopes.self();
        network = identity.network().orElseThrow().id();
        var codec = new PacketCodec(envelopes, network);
        store = new PacketStore(
                database, network, () -> (long) Math.clamp(config.get().retention_mib(), 1, 256) << 20);
        interests = new FollowedInterests(stores, view);
        inbox = new Inbox(store, faults);
        router = new NodeRouter(host, codec, view, identity, this::satisfies, inbox::offer);
        alerts = new AlertHandler(codec, store, services);
        polls = new Polls(self, store, alerts, this::send);
    }

    void start(Host host, PubSub pubSub) {
        react(Information.THREAT_ALERT, (packet, path) -> alerts.handle(packet.toPacket(path)));
        react(Information.RESOURCE_DISCOVERY, (packet, _) -> respondWithOffer(packet));
        react(Information.TOPOLOGY_UPDATE, (packet, _) -> refreshCard(packet.sender()));
        handle(Vote.TYPE, (packet, _) -> polls.check(packet));
        Set<String> records = Set.of(Information.KNOWLEDGE_DISCOVERY, Information.CONSCIOUSNESS_SYNC);
        inbox.subscribe("auto-pin", records, PIN_TIMEOUT, (packet, _) -> pinIfWanted(packet.id()));
        interests.restore();
        router.start(host, pubSub, network);
    }

    private void handle(String type, Inbox.Handler handler) {
        inbox.subscribe(type, Set.of(type), Inbox.HANDLER_TIMEOUT, handler);
    }

    /// Without the limit, one member could flood this node's event listeners, or use up its own rate of packets.
    private void react(String type, Inbox.Handler handler) {
        // Only the handler's thread uses them.
        var rates = new TokenBuckets<PeerId>(REACTION_RATE, REACTION_BURST, TimeUnit.NANOSECONDS, LIMITED_SENDERS);
        handle(type, (packet, path) -> {
            long now = System.nanoTime();
            if (rates.of(packet.sender(), now).tryTake(now)) {
                handler.handle(packet, path);
            } else {
                faults.accept("rate_limited");
            }
        });
    }

    private void refreshCard(PeerId member) throws IOException {
        if (!member.equals(self)) {
            view.refresh(member);
        }
    }

    private void pinIfWanted(String id) throws IOException {
        if (config.get().auto_pin()
                && store.find(id)
                        .filter(stored ->
                                !stored.held() && stored.record().content().isPresent())
                        .isPresent()) {
            fetch(id);
        }
    }

    private boolean satisfies(Destination.Gradient gradient) {
        boolean affordable = gradient.maxPrice()
                .map(limit -> services.offer()
                        .filter(offer -> offer.terms().price().compareTo(limit) <= 0)
                        .isPresent())
                .orElse(true);
        return affordable
                && view.graph()
                        .card(self)
                        .filter(card -> gradient.value(card) > 0)
                        .isPresent();
    }

    private void respondWithOffer(SignedPacket request) {
        ResourceQuery query = ResourceQuery.of(request.information());
        services.offer()
                .filter(offer -> query.available(offer.free()) >= query.quantity())
                .ifPresent(offer -> {
                    Map<String, Object> fields = Map.of(
                            "request", request.id(),
                            "seeking", query.seeking(),
                            "available", query.available(offer.free()),
                            "price", offer.terms().price().value());
                    send(Information.of(Information.RESOURCE_OFFER, fields)
                            .to(new Destination.Members(List.of(request.sender())))
                            .withAcknowledged(true));
                });
    }

    @Override
    public String send(Information information) {
        if (!router.takesPart(self)) {
            throw new IllegalStateException("This node cannot send packets: its membership lacks standard access.");
        }
        if (information.destination() instanceof Destination.Members named) {
            for (PeerId member : named.members()) {
                if (!router.takesPart(member)) {
                    throw new IllegalArgumentException(
                            "%s is not a member with standard access. See `network members`.".formatted(member));
                }
            }
        }
        if (information.type().equals(Vote.TYPE) || KnowledgeRecords.isDocument(information.type())) {
            synchronized (sequence) {
                return sendAndStore(information);
            }
        }
        return sendAndStore(information);
    }

    private String sendAndStore(Information information) {
        SignedPacket packet = router.send(checked(information));
        inbox.store(packet, List.of());
        return packet.id();
    }

    /// Validates information, and completes it for sending.
    Information checked(Information information) {
        Information complete;
        try {
            complete = versioned(information);
            PacketIndex.of(new Packet("", self, Instant.now(), complete, List.of()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Invalid payload of %s: %s".formatted(information.type(), e.getMessage()), e);
        }
        if (complete.type().equals(Vote.TYPE)) {
            polls.checkOwn(Vote.of(complete));
        }
        return complete;
    }

    /// Makes a document's new value follow the stored one, even if that came from a node whose clock is ahead.
    private Information versioned(Information information) {
        if (!KnowledgeRecords.isDocument(information.type())
                || information.rules().containsKey(KnowledgeRecords.VERSION)) {
            return information;
        }
        long next = store.document(KnowledgeRecords.name(information))
                .map(stored -> KnowledgeRecords.version(stored.packet()) + 1)
                .orElse(0L);
        return information.withRule(
                KnowledgeRecords.VERSION, Long.toString(Math.max(next, System.currentTimeMillis())));
    }

    @Override
    public Optional<DeliveryReport> delivery(String id) {
        return router.report(id);
    }

    @Override
    public DeliveryReport awaitDelivery(String id) throws InterruptedException {
        return router.await(id)
                .orElseThrow(() ->
                        new IllegalArgumentException("This node has not sent the packet %s recently.".formatted(id)));
    }

    @Override
    public void follow(String interest) {
        interests.add(interest);
    }

    @Override
    public boolean unfollow(String interest) {
        return interests.remove(interest);
    }

    private static int checkedLimit(int limit) {
        if (limit < 0) {
            throw new IllegalArgumentException("Invalid limit %d: expected 0 or more".formatted(limit));
        }
        return limit;
    }

    @Override
    public List<Packet> packets(String type, int limit) {
        return store.newest(type, checkedLimit(limit)).stream()
                .map(StoredPacket::packet)
                .toList();
    }

    @Override
    public Optional<Packet> packet(String id) {
        return store.find(id).map(StoredPacket::packet);
    }

    @Override
    public List<KnowledgeRecord> knowledge(int limit) {
        return store.records(checkedLimit(limit)).stream()
                .map(StoredPacket::record)
                .toList();
    }

    private Optional<KnowledgeRecord> record(String id) {
        return store.find(id).filter(StoredPacket::isRecord).map(StoredPacket::record);
    }

    @Override
    public List<KnowledgeRecord> lineage(String id) {
        return KnowledgeRecords.lineage(id, this::record);
    }

    @Override
    public Optional<KnowledgeRecord> document(String name) {
        return store.document(name).map(StoredPacket::record);
    }

    ContentStore contentStore() throws IOException {
        return services.contentStore()
                .orElseThrow(() -> new IOException(
                        "Content needs the component ipfs, which is not loaded. Run `component load ipfs`."));
    }

    @Override
    public KnowledgeRecord fetch(String id) throws IOException {
        KnowledgeRecord record = record(id)
                .orElseThrow(() -> new IllegalArgumentException(
                        "No knowledge record has the ID %s. `info knowledge` shows the IDs.".formatted(id)));
        Cid content = record.content()
                .orElseThrow(() -> new IllegalArgumentException(
                        "The record %s names no content. `info get` shows all of it.".formatted(id)));
        contentStore().pin(content);
        store.markPinned(id);
        return record(id).orElse(record);
    }

    @Override
    public void close() {
        router.close();
        inbox.close();
    }
}
