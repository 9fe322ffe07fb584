package network.mycelium.ram.provider;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.fence.Fencing;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.ram.GuestHost;
import network.mycelium.ram.Replica;
import network.mycelium.ram.Replication;
import network.mycelium.ram.Standby;
import network.mycelium.ram.provider.link.Link;

/// Two nodes with a real connection between them, over a link that can be spoilt, and a process as a guest of the
/// first.
final class TestPair implements Replication.Owner, GuestHost, AutoCloseable {
    static final long BYTES = 4 << 20;
    static final int PAGES = 2;
    static final Duration INTERVAL = Duration.ofMillis(20);
    /// A machine that is busy with other things takes its time.
    static final int SECONDS = 40;

    final FakeFencing fencing = new FakeFencing();
    final CompletableFuture<TestStandby> made = new CompletableFuture<>();
    final CompletableFuture<String> unprotected = new CompletableFuture<>();
    final CompletableFuture<Void> moved = new CompletableFuture<>();
    final CompletableFuture<Void> failed = new CompletableFuture<>();
    final Swarm first = swarm();
    final Swarm second = swarm();
    final Link link;
    final RamNode here;
    final RamNode there;
    /// Nodes between the two.
    final List<Swarm> between = new CopyOnWriteArrayList<>();
    final TestGuest guest = new TestGuest(new FakeGuest(FakeGuest.file(BYTES), BYTES, PAGES, 20_000, true));
    /// By the first node.
    private volatile Fencing reached = fencing;
    /// Why the second node can have no such machine.
    volatile String refusal = "";

    volatile boolean mayRun = true;

    TestPair(Path folder, long seed) throws Exception {
        second.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
        link = new Link(second.addresses().getFirst(), seed);
        first.gates().add(new ConnectionGate() {
            @Override
            public Optional<String> refuseAddress(Optional<PeerId> peer, Multiaddr address) {
                return peer.filter(second.id()::equals).isEmpty() || address.equals(link.address())
                        ? Optional.empty()
                        : Optional.of("there is the link alone");
            }
        });
        first.connect(second.id(), List.of(link.address()));
        first.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
        var members = new RamNode.Members() {
            @Override
            public boolean isTrusted(PeerId peer) {
                return false;
            }

            @Override
            public List<PeerId> between() {
                return between.stream().map(Swarm::id).toList();
            }
        };
        here = new RamNode(first, members, folder.resolve("here"), () -> reached, () -> null, INTERVAL);
        there = new RamNode(second, peer -> true, folder.resolve("there"), () -> fencing, () -> this, INTERVAL);
    }

    static Swarm swarm() {
        var seed = new byte[NodeKey.SEED_SIZE];
        new SecureRandom().nextBytes(seed);
        return new Swarm(new NodeKey(seed), Settings.DEFAULT, new PeerBook()).start();
    }

    @Override
    public Standby standby(String name, byte[] description) throws IOException {
        if (!refusal.isEmpty()) {
            throw new IOException(refusal);
        }
        var standby = new TestStandby(Long.parseLong(new String(description, StandardCharsets.US_ASCII)));
        made.complete(standby);
        return standby;
    }

    @Override
    public void unprotected(String why) {
        unprotected.complete(why);
    }

    @Override
    public void moved() {
        moved.complete(null);
    }

    @Override
    public void failed() {
        failed.complete(null);
    }

    @Override
    public boolean mayRun() {
        return mayRun;
    }

    /// Adds a node between the two.
    ///
    /// @param isTrusted whether it works for them
    Swarm relay(Path folder, boolean isTrusted) throws IOException {
        Swarm relay = swarm();
        relay.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
        relay.connect(second.id(), second.addresses());
        new RamNode(relay, peer -> isTrusted, folder, () -> null, () -> null, INTERVAL);
        relay.connect(first.id(), first.addresses());
        between.add(relay);
        return relay;
    }

    Replica begin() throws IOException {
        return here.replicate(guest, second.id(), this);
    }

    /// Until the guest has a copy, and is heard.
    Replica replicate() throws IOException {
        Replica replica = begin();
        awaitEpochs(5);
        return replica;
    }

    void awaitEpochs(int more) {
        int before = guest.releases();
        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> guest.releases() > before + more);
    }

    /// The first node is gone, and its copy goes on.
    TestStandby fail() throws Exception {
        reached = null;
        first.close();
        get(made.join().resumed);
        made.join().check(PAGES);
        return made.join();
    }

    static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() throws Exception {
        here.close();
        there.close();
        guest.process.close();
        first.close();
        second.close();
        between.forEach(Swarm::close);
        link.close();
        if (made.isDone()) {
            made.join().delete();
        }
    }
}
