package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.fence.Fence;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.replicated.copy.CopyFile;
import network.mycelium.containers.provider.replicated.copy.MirrorCodec;
import network.mycelium.containers.provider.volume.VolumeKeys;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.KeyValue;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/// Nodes with real copies and mounts, on a network and a primary spore in memory. Mounting requires root.
final class VolumeCluster implements AutoCloseable {
    static final String VOLUME = "db_data";
    private static final String KEYS = "containers/replicated/";
    /// What the deployment selects.
    private static final Map<String, String> STORAGE = Map.of("use", "storage");

    final class Node {
        final String name;
        final PeerId id;
        final MemoryHost host;
        final VolumeStore local;
        final Path home;
        final Path runtime;
        private final NodeEnvelopes envelopes;
        ReplicatedCopies copies;
        volatile CopyStreams streams;
        ReplicatedVolumes volumes;
        UnmountedVolumes unmounted;
        VolumeScrubs scrubs;
        volatile boolean isDrained;
        volatile boolean isUp = true;
        volatile List<PeerId> formerKeys = List.of();
        volatile boolean holdsFence;
        volatile Access access = Access.STANDARD;
        volatile Map<String, String> labels = STORAGE;

        Node(String name, Path home) throws IOException {
            this.name = name;
            byte[] key = new byte[32];
            key[0] = (byte) (nodes.size() + 1);
            envelopes = new NodeEnvelopes(new NodeKey(key));
            id = envelopes.self();
            host = network.host(id);
            local = new VolumeStore(home.resolve("volumes"), 0);
            runtime = home.resolve("run");
            this.home = home;
            host.handle(MirrorCodec.PROTOCOL, stream -> streams.handle(stream));
            start();
        }

        void start() throws IOException {
            copies = new ReplicatedCopies(
                    home,
                    local,
                    () -> isUp ? spore : null,
                    envelopes,
                    new StorageNodes(director, identity, id.toString()),
                    host);
            streams = new CopyStreams(copies, identity);
            volumes = new ReplicatedVolumes(
                    copies, runtime, List::of, grace, sealed, () -> 1L << 30, () -> replaceAfter, (_, _, _) -> {});
            unmounted = new UnmountedVolumes(copies, volumes);
            scrubs = new VolumeScrubs(copies, () -> Duration.ofDays(7), () -> 1L << 30, () -> now);
        }

        void stop() throws Exception {
            unmounted.deactivate();
            volumes.deactivate();
            streams.deactivate();
        }

        /// One pass of each loop.
        void reconcile() throws Exception {
            copies.refresh(new VolumeRecords.Listing(Map.of(VOLUME, copies.records.get(VOLUME)), Map.of(), null));
            unmounted.pass();
        }

        List<String> problems() throws IOException {
            return new ReplicatedHealth(copies, unmounted, scrubs)
                    .look().problems().stream()
                            .map(HealthCheck.Problem::problem)
                            .toList();
        }

        /// One attempt without a file system, which requires no root.
        AttachedVolumes tryAttachDevice() throws Exception {
            return volumes.attachDevices(document.deployment(), fence(), (_, image) -> {
                try (var file = new RandomAccessFile(image.toFile(), "rw")) {
                    file.setLength(1L << 30);
                }
            });
        }

        AttachedVolumes attachDevice() {
            return await().ignoreException(WaitingException.class).until(this::tryAttachDevice, Objects::nonNull);
        }

        /// Writes a byte at the start of an extent, and flushes.
        void commit(int extent, int value) throws IOException {
            device().write((long) extent * CopyFile.EXTENT, ByteBuffer.wrap(new byte[] {(byte) value}));
            device().flush();
        }

        /// What [#commit] wrote, from this node's image.
        int stored(int extent) throws IOException {
            try (var image = new RandomAccessFile(copies.store.image(VOLUME).toFile(), "r")) {
                image.seek((long) extent * CopyFile.EXTENT);
                return image.read();
            }
        }

        private Fence fence() {
            nodes.forEach(node -> node.holdsFence = node == this);
            return Fakes.of(Fence.class, Map.of("left", _ -> Duration.ofSeconds(holdsFence ? 10 : 0)));
        }

        /// One attempt, as the reconciler makes it.
        AttachedVolumes tryAttach() throws Exception {
            return volumes.attach(document.deployment(), fence());
        }

        AttachedVolumes attach() {
            return await().ignoreException(WaitingException.class).until(this::tryAttach, Objects::nonNull);
        }

        MirroredDevice device() {
            return copies.active.get(VOLUME).device;
        }

        void connect(boolean connected) {
            isUp = connected;
            network.side(id, connected ? 0 : 1 + nodes.indexOf(this));
        }

        private Member member() {
            return new Member(id, name, access, List.of(), labels, id, Instant.EPOCH, Instant.MAX, false, formerKeys);
        }
    }

    final List<Node> nodes = new CopyOnWriteArrayList<>();
    final Sealed sealed = new Sealed();
    volatile boolean isDeployed = true;
    volatile int replicas = 1;
    volatile Duration grace = CopyComparison.GRACE;
    volatile Duration replaceAfter = Duration.ofMinutes(10);
    volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final MemoryNetwork network = new MemoryNetwork(
            1, new MemoryNetwork.Conditions(Duration.ZERO, Duration.ZERO, 0, 4_000_000_000L, Duration.ofSeconds(2)));
    private final Map<String, KeyValue> keys = new HashMap<>();
    private volatile Document document;
    private long revision;

    private final Coordination spore = Fakes.of(
            Coordination.class,
            Map.of("get", given -> get((String) given.getFirst()), "compareAndSet", this::compareAndSet));
    private final NetworkIdentity identity = Fakes.of(
            NetworkIdentity.class,
            Map.of(
                    "member",
                    given -> nodes.stream()
                            .map(Node::member)
                            .filter(one -> one.keys().anyMatch(given.getFirst()::equals))
                            .findFirst()));
    private final Director director = Fakes.of(
            Director.class,
            Map.of(
                    "directives", _ -> isDeployed ? List.of(directive()) : List.of(),
                    "nodes",
                            _ -> nodes.stream()
                                    .map(node -> new NodeReport(
                                            node.id.toString(),
                                            node.name,
                                            node.isUp,
                                            node.isDrained ? Optional.of(Instant.MAX) : Optional.empty(),
                                            Set.of(),
                                            List.of()))
                                    .toList()));

    /// @param fields of the volume, beside its kind, source and target
    VolumeCluster(Path temp, String fields, String... names) throws Exception {
        deploy(fields);
        for (String name : names) {
            nodes.add(new Node(name, temp.resolve(name)));
        }
        for (Node node : nodes) {
            for (Node other : nodes.subList(0, nodes.indexOf(node))) {
                node.host.connect(other.id, other.host.addresses());
            }
        }
    }

    static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90)).pollInSameThread();
    }

    /// Runs the loops of the nodes that are up until a condition holds.
    void reconcileUntil(Callable<Boolean> condition) {
        await().until(() -> {
            for (Node node : nodes) {
                if (node.isUp) {
                    node.reconcile();
                }
            }
            return condition.call();
        });
    }

    void awaitClosed() {
        await().until(() -> nodes.stream().noneMatch(node -> node.isUp && node.copies.store.isWritten(VOLUME)));
    }

    void deploy(String fields) throws Exception {
        document = Document.parse("""
                {"name": "db", "image": "a", "volumes": [{"kind": "replicated", "source": "data", "target": "/data", %s}]}""".formatted(fields));
        VolumeKeys.prepare(document.deployment(), sealed);
    }

    private Directive directive() {
        return new Directive(
                        "containers",
                        "",
                        new Directive.Selector(List.of(), STORAGE),
                        replicas,
                        0,
                        Optional.empty(),
                        Instant.MAX,
                        0,
                        List.of())
                .set(Directed.settings(document))
                .of("db", Directive.Needs.NONE, Directive.Spread.NODES, List.of());
    }

    private synchronized Optional<KeyValue> get(String key) {
        return Optional.ofNullable(keys.get(key));
    }

    private synchronized boolean compareAndSet(List<Object> given) {
        String key = (String) given.getFirst();
        boolean holds = get(key).map(KeyValue::modified).orElse(0L).equals(given.get(1));
        if (holds) {
            revision++;
            keys.put(key, new KeyValue(key, (byte[]) given.get(2), revision, revision, 0));
        }
        return holds;
    }

    synchronized void loseRecords() {
        keys.clear();
    }

    /// As any standard member can.
    synchronized void overwrite(String volume, byte[] value) {
        revision++;
        keys.put(KEYS + volume, new KeyValue(KEYS + volume, value, revision, revision, 0));
    }

    byte[] stored(String volume) {
        return get(KEYS + volume).orElseThrow().value();
    }

    VolumeRecord record() throws IOException {
        return nodes.stream()
                .filter(node -> node.isUp)
                .findFirst()
                .orElseThrow()
                .copies
                .records
                .get(VOLUME);
    }

    @Override
    public void close() throws Exception {
        for (Node node : nodes) {
            node.unmounted.deactivate();
            node.volumes.deactivate();
        }
        for (Node node : nodes) {
            node.streams.deactivate();
        }
        network.close();
    }
}
