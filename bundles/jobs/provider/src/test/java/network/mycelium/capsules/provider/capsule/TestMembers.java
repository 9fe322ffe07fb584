package network.mycelium.capsules.provider.capsule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.Stores;
import network.mycelium.storage.provider.stores.TestStores;

/// Nodes with real keys and stores, in a network in memory whose membership the test controls.
final class TestMembers implements AutoCloseable {
    static final String NETWORK = "11".repeat(32);
    static final long QUOTA = 1L << 30;
    static final Action ACTION = new Action(
            "wasm",
            "wasi-1",
            new Action.Executable(content("program")),
            List.of(),
            Map.of(),
            Map.of("books", content("books")),
            Action.Limits.DEFAULT,
            "");

    private final MemoryNetwork links = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final Map<PeerId, Member> members = new ConcurrentHashMap<>();
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Path directory;

    /// For the stores that open from now on.
    long quota = QUOTA;

    private record Running(CapsuleNode node, MemoryHost host, TestStores stores) {}

    TestMembers(Path directory) {
        this.directory = directory;
    }

    static Envelopes key(String name) {
        return new NodeEnvelopes(new NodeKey(content(name).hash().digest()));
    }

    static Cid content(String text) {
        return Cid.of(Multicodec.RAW, Multihash.digest(Multicodec.SHA2_256, text.getBytes(UTF_8)));
    }

    static VersionBody version(String name, String text) {
        return new VersionBody(name, content(text), "update", "", VersionBody.Status.ACTIVE, "");
    }

    static JobBody job(Action action, long nonce) {
        return JobBody.builder(action)
                .verify(2)
                .nonce(nonce)
                .name("count.wasm")
                .inputNames(Map.of("books", "books/"))
                .build();
    }

    static ResultBody result(Capsule job, Cid output) {
        var outcome = new Outcome(0, "", Optional.of(output), Optional.empty(), Optional.empty(), 1);
        return new ResultBody(
                job.id(), "", job.body(JobBody.class).orElseThrow().action(), outcome, ResultBody.Usage.NONE);
    }

    void certify(String name, Access access, boolean revoked) {
        PeerId peer = key(name).self();
        members.put(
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

    /// Starts a member that neither syncs nor flushes until [CapsuleNode#start] is called.
    CapsuleNode open(String name) throws IOException {
        return open(name, stores -> stores);
    }

    CapsuleNode open(String name, UnaryOperator<Stores> disk) throws IOException {
        Envelopes key = key(name);
        if (!members.containsKey(key.self())) {
            certify(name, Access.STANDARD, false);
        }
        MemoryHost host = links.host(key.self());
        for (Running other : running.values()) {
            host.connect(other.host().id(), List.of());
        }
        NetworkIdentity identity = Fakes.of(
                NetworkIdentity.class,
                Map.of(
                        "network", _ -> Optional.of(new Network(NETWORK, "first", Instant.EPOCH)),
                        "member", arguments -> Optional.ofNullable(members.get((PeerId) arguments.getFirst())),
                        "members", _ -> List.copyOf(members.values())));
        TestStores stores = TestStores.in(directory.resolve(name), "jobs");
        var node = new CapsuleNode(
                host,
                key,
                identity,
                disk.apply(stores.stores()),
                quota,
                () -> running.values().stream().map(one -> one.host().id()).toList(),
                () -> new CapsuleSync.Settings(8, Duration.ofHours(1)));
        running.put(name, new Running(node, host, stores));
        return node;
    }

    void stop(String name) throws Exception {
        Running stopped = running.remove(name);
        stopped.node().close();
        stopped.host().close();
        stopped.stores().close();
    }

    /// The value of a node's counter, summed over the samples whose labels have a value.
    static long counted(CapsuleNode node, String metric, String label) {
        return (long) node.read().stream()
                .filter(one -> one.name().equals(metric))
                .flatMap(one -> one.samples().stream())
                .filter(sample -> sample.labels().containsValue(label))
                .mapToDouble(sample -> sample.value())
                .sum();
    }

    @Override
    public void close() throws Exception {
        for (String name : List.copyOf(running.keySet())) {
            stop(name);
        }
        links.close();
    }
}
