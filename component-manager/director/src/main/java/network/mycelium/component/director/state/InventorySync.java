package network.mycelium.component.director.state;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Anti-entropy for inventories. Each node reports the digest of its ledger, and fetches from nodes whose digest
/// differs. Thread-safe.
final class InventorySync implements ProtocolHandler, AutoCloseable {
    static final String PROTOCOL = "/mycelium/inventory/1.0.0";

    private static final Logger LOG = System.getLogger(InventorySync.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long RETRY_MILLIS = 2_000;

    private final Host host;
    private final NetworkIdentity identity;
    private final StateLedger ledger;
    private final InventoryFiles files;
    private final Runnable changed;
    /// The digest that each peer reported before this node last fetched from it.
    private final Map<String, Long> fetched = new ConcurrentHashMap<>();
    private final Map<String, Long> triedMillis = new HashMap<>();
    private volatile boolean synced;
    private Thread fetch;

    InventorySync(Host host, NetworkIdentity identity, StateLedger ledger, InventoryFiles files, Runnable changed) {
        this.host = host;
        this.identity = identity;
        this.ledger = ledger;
        this.files = files;
        this.changed = changed;
    }

    /// Starts a fetch if one is due.
    ///
    /// @return whether this node has synced since it started, or has nobody to sync with
    synchronized boolean look(NetworkView network) {
        long own = ledger.digest();
        List<LiveMember> others = network.living().values().stream()
                .filter(one -> !one.peer().equals(network.self()) && LiveMember.takesPart(one.member()))
                .filter(one -> one.state().ledger() != 0)
                .toList();
        fetched.keySet().retainAll(network.living().keySet());
        triedMillis.keySet().retainAll(network.living().keySet());
        if (fetch == null || !fetch.isAlive()) {
            others.stream()
                    .filter(one -> one.state().ledger() != own)
                    .filter(one -> one.state().ledger() != fetched.getOrDefault(one.peer(), 0L))
                    .filter(one -> !triedMillis.containsKey(one.peer())
                            || network.nowMillis() - triedMillis.get(one.peer()) >= RETRY_MILLIS)
                    .min(Comparator.comparingLong(one -> triedMillis.getOrDefault(one.peer(), Long.MIN_VALUE)))
                    .ifPresent(one -> {
                        triedMillis.put(one.peer(), network.nowMillis());
                        fetch = Thread.ofVirtual().name("inventory-sync").start(() -> fetch(one));
                    });
        }
        if (network.settled()
                && (others.isEmpty()
                        || others.stream().anyMatch(one -> one.state().ledger() == own))) {
            synced = true;
        }
        return synced;
    }

    private void fetch(LiveMember from) {
        try (var stream = host.open(from.member().peer(), PROTOCOL)) {
            stream.trafficClass(TrafficClass.CONTROL).timeout(TIMEOUT);
            var request = new ProtoWriter();
            ledger.inventories()
                    .forEach(one -> request.message(
                            1, new ProtoWriter().text(1, one.peer()).varint(2, one.version())));
            Delimited.write(stream, request.toBytes());
            InputStream in = stream.input();
            for (byte[] envelope; (envelope = Delimited.readOrEnd(in, Inventory.MAX_BYTES)) != null; ) {
                take(envelope);
            }
            fetched.put(from.peer(), from.state().ledger());
            succeeded(from.peer());
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(
                    Level.INFO,
                    "inventories were not fetched from {0}, and are fetched again: {1}",
                    from.member().name(),
                    e.getMessage());
        }
        changed.run();
    }

    private synchronized void succeeded(String peer) {
        triedMillis.remove(peer);
        synced = true;
    }

    private void take(byte[] envelope) throws IOException {
        Inventory inventory = files.open(envelope);
        // The sender vouches for a node that has left, or whose membership has not arrived yet.
        boolean isBarred = identity.member(PeerId.parse(inventory.peer()))
                .filter(member -> !member.revoked() && !LiveMember.takesPart(member))
                .isPresent();
        if (!isBarred) {
            files.received(inventory, envelope);
            ledger.merge(inventory);
        }
    }

    @Override
    public void handle(network.mycelium.libp2p.Stream stream) throws IOException {
        if (identity.member(stream.peer()).filter(member -> !member.revoked()).isEmpty()) {
            throw new IOException(stream.peer() + " is not a member of the network");
        }
        stream.trafficClass(TrafficClass.CONTROL).timeout(TIMEOUT);
        Map<String, Long> known;
        try {
            known = versions(new ProtoReader(Delimited.read(stream.input(), Inventory.MAX_BYTES)));
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid request for inventories: " + e.getMessage(), e);
        }
        for (byte[] envelope : files.newerThan(known)) {
            Delimited.write(stream, envelope);
        }
    }

    private static Map<String, Long> versions(ProtoReader request) {
        Map<String, Long> versions = new HashMap<>();
        for (int outer; (outer = request.next()) != 0; ) {
            if (outer == 1) {
                ProtoReader in = request.message();
                String peer = "";
                long version = 0;
                for (int field; (field = in.next()) != 0; ) {
                    switch (field) {
                        case 1 -> peer = in.utf8();
                        case 2 -> version = in.varint();
                        default -> {}
                    }
                }
                versions.put(peer, version);
            }
        }
        return versions;
    }

    @Override
    public void close() throws InterruptedException {
        Thread running;
        synchronized (this) {
            running = fetch;
        }
        if (running != null) {
            running.interrupt();
            running.join();
        }
    }
}
