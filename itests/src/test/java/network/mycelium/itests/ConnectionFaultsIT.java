package network.mycelium.itests;

import static network.mycelium.libp2p.hostile.HostilePeer.frame;
import static network.mycelium.libp2p.provider.channel.Multistream.proposal;
import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.hostile.HostilePeer;
import network.mycelium.libp2p.provider.protocols.Ping;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.testkit.TestBundle;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Peers at the port of a node of the distribution, while a bundle on that node fails or uses it at the worst moment.
/// Afterwards the node has the connection of its honest peer, and no other.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("p2p")
class ConnectionFaultsIT {
    /// Streams that a node opens before the peer has acknowledged any, by the specification of yamux.
    private static final int BACKLOG = 256;

    @TempDir
    static Path temp;

    private static Victim victim;

    @BeforeAll
    static void boot() throws Exception {
        victim = new Victim(temp.resolve("home"));
    }

    @AfterAll
    static void end() throws Exception {
        victim.close();
    }

    @AfterEach
    void nothing_is_left() throws IOException {
        victim.reconnect();
        await().atMost(SOON).untilAsserted(() -> {
            assertThat(rows(victim.node, "p2p", "peers"))
                    .extracting(row -> row.getString("peer"))
                    .containsExactly(victim.honest.id().toString());
            assertThat(victim.connections()).as("places that are taken").isOne();
        });
        assertThat(victim.honest.ping(victim.address.peer().orElseThrow(), SOON))
                .isPositive();
    }

    /// Offers the node a component whose start does that, with the node as `host`. Its stop runs `stop`.
    private static void offer(String name, String start, String stop) throws IOException {
        TestBundle bundle = TestBundle.named("test." + name, "1.0.0")
                .component(name)
                .add("Bundle-Activator", "test.Activator")
                .add("Import-Package", "org.osgi.framework,network.mycelium.libp2p;version=\"[1,10)\"")
                .source("test.Activator", """
                        package test;
                        import java.util.*;
                        import network.mycelium.libp2p.*;
                        import org.osgi.framework.*;
                        public class Activator implements BundleActivator {
                            Thread thread;
                            Thread begin(java.util.concurrent.Callable<?> task) {
                                return Thread.startVirtualThread(new java.util.concurrent.FutureTask<>(task));
                            }
                            public void start(BundleContext context) throws Exception {
                                Host host = context.getService(context.getServiceReference(Host.class));
                                %s
                            }
                            public void stop(BundleContext context) throws Exception { %s }
                        }""".formatted(start, stop));
        victim.node.use(bundle.write(temp.resolve("jars")), temp.resolve(name));
    }

    private static void load(String name) throws IOException {
        victim.node.send("component", "load", name).ok();
    }

    private static void unload(String name) throws IOException {
        victim.node.send("component", "unload", name).ok();
    }

    @Test
    void an_error_on_the_thread_that_reads_a_connection_leaves_nothing_of_it() throws Exception {
        offer("listener", """
                context.registerService(ConnectionListener.class, new ConnectionListener() {
                    public void connected(Connection connection) { throw new StackOverflowError("as if"); }
                }, null);""", "");
        load("listener");
        for (int i = 0; i < 5; i++) {
            try (var peer = HostilePeer.noise(victim.socket())) {
                await().atMost(SOON)
                        .until(() -> victim.node
                                .send("p2p", "peers")
                                .out()
                                .contains(peer.id().toString()));
            }
        }
        unload("listener");
    }

    @Test
    void a_gate_counts_although_a_service_before_it_cannot_be_used() throws Exception {
        try (Swarm unwanted = Victim.swarm()) {
            offer("gate", """
                    var nameless = new Hashtable<>(Map.of(ProtocolHandler.PROTOCOL, new String[] {null}));
                    context.registerService(ProtocolHandler.class, (ProtocolHandler) stream -> {}, nameless);
                    context.registerService(ConnectionGate.class, new ConnectionGate() {
                        public Optional<String> refusePeer(PeerId peer, Multiaddr address, boolean outbound) {
                            return Optional.of("unwanted").filter(why -> peer.toString().equals("%s"));
                        }
                    }, null);""".formatted(unwanted.id()), "");
            load("gate");
            assertThatThrownBy(() -> serve(unwanted)).isInstanceOf(IOException.class);

            unload("gate");
            await().atMost(SOON).untilAsserted(() -> serve(unwanted));
        }
    }

    private static void serve(Swarm peer) throws IOException {
        peer.ping(peer.connect(victim.address).peer(), SOON);
    }

    @Test
    void a_dial_that_is_interrupted_keeps_no_connection_that_the_peer_lets_come_about_later() throws Exception {
        var dialled = new CompletableFuture<Void>();
        var interrupted = new CompletableFuture<Void>();
        var shaken = new CompletableFuture<Void>();
        try (Swarm slow = Victim.swarm()) {
            slow.gates().add(new ConnectionGate() {
                @Override
                public Optional<String> refusePeer(PeerId peer, Multiaddr address, boolean outbound) {
                    shaken.complete(null);
                    return Optional.empty();
                }

                @Override
                public Optional<String> refuseAddress(Optional<PeerId> peer, Multiaddr address) {
                    dialled.complete(null);
                    interrupted.join();
                    return Optional.empty();
                }
            });
            slow.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
            offer(
                    "dialler",
                    "thread = begin(() -> host.connect(Multiaddr.parse(\"%s\")));"
                            .formatted(slow.addresses().getFirst().of(slow.id())),
                    "thread.interrupt(); thread.join();");
            load("dialler");
            dialled.get();
            unload("dialler");
            interrupted.complete(null);
            shaken.get();
            await().atMost(SOON).until(() -> slow.connections().isEmpty());
        } finally {
            interrupted.complete(null);
        }
    }

    @Test
    void a_peer_that_holds_back_acknowledgements_gets_no_data_before_the_proposal() throws Exception {
        // One thread reads, and waits with the proposal for room in the backlog. Another one writes meanwhile.
        offer("duplex", """
                String ping = "%s";
                Connection connection = host.connections().stream()
                        .filter(one -> host.peer(one.peer()).orElseThrow().agent().equals("hesitant"))
                        .findFirst().orElseThrow();
                for (int i = 0; i < %d; i++) connection.open(ping).write(new byte[1], 0, 1);
                Stream stream = connection.open(ping);
                Thread reader = begin(() -> stream.read(new byte[1], 0, 1));
                while (reader.isAlive() && reader.getState() != Thread.State.TIMED_WAITING) Thread.yield();
                Thread writer = begin(() -> { stream.write(new byte[32], 0, 32); return null; });
                while (writer.isAlive() && writer.getState() == Thread.State.RUNNABLE) Thread.yield();
                """.formatted(Ping.PROTOCOL, BACKLOG), "");
        try (var peer = HostilePeer.noise(victim.socket())) {
            // The node proposes without waiting for an answer what it knows a peer to offer.
            peer.identify(
                    new ProtoWriter().text(3, Ping.PROTOCOL).text(6, "hesitant").toBytes());
            await().atMost(SOON)
                    .until(() -> victim.node
                            .send("p2p", "peer", peer.id().toString())
                            .out()
                            .contains("hesitant"));
            load("duplex");
            int last = 0;
            for (int i = 0; i < BACKLOG; i++) {
                last = peer.receiveData().stream();
            }
            peer.send(frame(HostilePeer.WINDOW_UPDATE, HostilePeer.ACK, last, 0));

            HostilePeer.Frame first = peer.receiveData();
            assertThat(first.stream()).isGreaterThan(last);
            assertThat(first.data()).startsWith(proposal(Ping.PROTOCOL));
        }
        unload("duplex");
    }
}
