package network.mycelium.capsules.provider.capsule;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.core.sync.wire.SyncRequest;
import network.mycelium.capsules.core.sync.wire.SyncResponse;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Rendezvous;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.wire.RequestServer;

/// The capsules of one node: their store, their protocol and the two loops that flush and sync them.
final class CapsuleNode implements AutoCloseable, MetricSource, HealthCheck {
    private static final Logger LOG = System.getLogger(CapsuleNode.class.getName());
    private static final String STORE = "capsules";
    private static final Duration FLUSH_DELAY = Duration.ofMillis(250);

    final Envelopes envelopes;
    final Signers signers;
    final CapsuleStore store;
    final CapsuleService capsules;
    final StoredLineage lineage;
    final CapsuleSync sync;

    private final Stores stores;
    private final Blocks blocks;
    private final Supplier<List<PeerId>> present;
    private final Metrics metrics = new Metrics();
    private final ControlLoop flusher = ControlLoop.adaptive("capsule-flush", Duration.ofSeconds(5), this::flush);
    private final RequestServer<SyncRequest, SyncResponse> server;
    private final AutoCloseable handler;
    private volatile String flushFailure = "";

    /// @param quota the bytes that the store may use, which it reserves on the node's disk
    /// @param present the members that are alive
    CapsuleNode(
            Host host,
            Envelopes envelopes,
            NetworkIdentity identity,
            Stores stores,
            long quota,
            Supplier<List<PeerId>> present,
            Supplier<CapsuleSync.Settings> settings) {
        this.envelopes = envelopes;
        this.stores = stores;
        this.present = present;
        signers = new Signers(envelopes.self(), identity);
        blocks = stores.blocks(STORE, new Blocks.Options(quota));
        store = new CapsuleStore(blocks, () -> flusher.wakeAfter(FLUSH_DELAY));
        var protocol = new CapsuleProtocol(host, store, signers);
        capsules = new CapsuleService(
                store, envelopes, signers, protocol, this::reachable, this::announce, InstantSource.system(), metrics);
        lineage = new StoredLineage(store, signers::network);
        sync = new CapsuleSync(store, protocol, capsules, this::reachable, settings);
        server = protocol.server(sync::announced);
        metrics.gauge("mycelium_capsules_stored", "Capsules on this node.", () -> (double) store.count());
        handler = host.handle(CapsuleProtocol.ID, stream -> {
            identity.require(stream.peer(), Access.STANDARD);
            server.handle(stream);
        });
    }

    void start() {
        flusher.start();
        sync.start();
    }

    private void announce() {
        sync.announce();
    }

    /// The live members that may exchange capsules. Each node has its own stable order, which spreads the requests.
    private List<PeerId> reachable() {
        List<PeerId> peers = present.get().stream()
                .filter(peer ->
                        !peer.equals(signers.self()) && signers.identity().hasAccess(peer, Access.STANDARD))
                .toList();
        return Rendezvous.order("capsules/" + signers.self(), peers, PeerId::toString);
    }

    /// The capsule that a user names, from a peer if necessary.
    Capsule named(String id) throws CapsuleException {
        return capsules.fetch(capsules.resolve(id), List.of());
    }

    private Duration flush() {
        try {
            store.flush();
            flushFailure = "";
            return ControlLoop.UNTIL_WOKEN;
        } catch (StorageException e) {
            flushFailure = e.getMessage();
            throw e;
        }
    }

    @Override
    public List<Metric> read() {
        return Stream.concat(metrics.read().stream(), server.read().stream()).toList();
    }

    @Override
    public String name() {
        return "lineage";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        if (!flushFailure.isEmpty()) {
            problems.add(new Problem("New capsules are not written: " + flushFailure, "Free disk space."));
        }
        if (blocks.bytes() > 0.9 * (double) blocks.quota()) {
            problems.add(new Problem(
                    "Capsules use over 90 % of their quota",
                    "Raise the setting quota.mib of network.mycelium.lineage, and restart the node."));
        }
        int damaged = blocks.quarantined().size();
        if (damaged > 0) {
            problems.add(
                    new Problem("Damaged capsules: " + damaged, "Run `lineage sync --full` to download them again."));
        }
        return new Finding("%d capsules, %s".formatted(store.count(), Sizes.text(blocks.bytes())), problems);
    }

    @Override
    public void close() throws Exception {
        try {
            handler.close();
            sync.close();
            flusher.close();
            flusher.join();
            store.flush();
        } catch (StorageException e) {
            LOG.log(Level.WARNING, "the latest capsules were not written: {0}", e.getMessage());
        } finally {
            stores.close(STORE);
        }
    }
}
