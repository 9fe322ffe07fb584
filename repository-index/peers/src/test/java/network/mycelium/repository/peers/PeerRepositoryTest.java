package network.mycelium.repository.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.node.Fakes;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.RepositoryIndex.Source;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class PeerRepositoryTest {
    private static final String PUBLISHER = "ed25519:publisher";

    @TempDir
    Path temp;

    private final MemoryNetwork network = new MemoryNetwork(1, Conditions.LOCAL);
    private final List<Statement> said = new CopyOnWriteArrayList<>();
    private final List<Consumer<Statement>> listeners = new CopyOnWriteArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private final byte[] index = new byte[300_000];
    private Path published;
    private int numbers;

    /// A member with the indexes that it trusts.
    private final class Node implements AutoCloseable {
        private final List<Source> trusted = new CopyOnWriteArrayList<>();
        private final MemoryHost host;
        private final PeerRepository repository;

        private Node() throws IOException {
            int number = ++numbers;
            host = network.host(new NodeKey(ByteBuffer.allocate(NodeKey.SEED_SIZE)
                            .putInt(number)
                            .array())
                    .peerId());
            for (Node other : nodes) {
                host.connect(other.host.id(), List.<Multiaddr>of());
            }
            repository = new PeerRepository(
                    temp.resolve("node" + number), host, statements(), presence(), indexes(), store());
            nodes.add(this);
            repository.start();
        }

        private RepositoryIndex indexes() {
            return Fakes.of(
                    RepositoryIndex.class,
                    Map.of(
                            "search", a -> List.of(),
                            "sources", a -> List.copyOf(trusted),
                            "remove",
                                    Fakes.doing(a ->
                                            trusted.removeIf(s -> s.location().equals(a.getFirst()))),
                            "add",
                                    a -> {
                                        URI location = (URI) a.getFirst();
                                        @SuppressWarnings("unchecked")
                                        var source = new Source(location, (Optional<String>) a.get(1), 7, 3, "");
                                        trusted.add(source);
                                        return source;
                                    }));
        }

        private byte[] content() throws IOException {
            return Files.readAllBytes(Path.of(trusted.getFirst().location()).resolve("index.xml"));
        }

        @Override
        public void close() throws InterruptedException {
            repository.deactivate();
            host.close();
        }
    }

    private Statements statements() {
        return Fakes.of(
                Statements.class,
                Map.of(
                        "of",
                        a -> List.copyOf(said),
                        "listen",
                        a -> {
                            @SuppressWarnings("unchecked")
                            var listener = (Consumer<Statement>) a.getFirst();
                            listeners.add(listener);
                            AutoCloseable end = () -> listeners.remove(listener);
                            return end;
                        },
                        "publish",
                        a -> say(a.get(1).toString(), (byte[]) a.get(2))));
    }

    private Statement say(String publisher, byte[] body) {
        var statement = new Statement(
                ApprovedIndex.KIND, publisher, said.size() + 1, Instant.EPOCH, Statement.NEVER, body, List.of());
        said.add(statement);
        listeners.forEach(listener -> listener.accept(statement));
        return statement;
    }

    private static Presence presence() {
        return Fakes.of(Presence.class, Map.of("present", a -> List.of()));
    }

    private static BundleStore store() {
        return Fakes.of(BundleStore.class, Map.of("open", a -> Optional.empty(), "retain", Fakes.doing(a -> {})));
    }

    @BeforeEach
    void publish() throws IOException {
        new Random(5).nextBytes(index);
        published = Files.createDirectories(temp.resolve("published"));
        Files.write(published.resolve("index.xml"), index);
    }

    @AfterEach
    void close() throws Exception {
        for (Node node : nodes) {
            node.close();
        }
        network.close();
    }

    @Test
    void an_approved_index_comes_to_all_from_whoever_has_it() throws Exception {
        Node first = new Node();
        Node second = new Node();
        first.repository.offer(published, PUBLISHER);
        for (Node node : nodes) {
            await().until(() -> !node.trusted.isEmpty());
            assertThat(node.trusted.getFirst().publisher()).contains(PUBLISHER);
            assertThat(node.content()).isEqualTo(index);
        }
        // The one that published it is gone.
        nodes.remove(first);
        first.close();
        Node later = new Node();
        await().until(() -> !later.trusted.isEmpty());
        assertThat(later.content()).isEqualTo(index);
        assertThat(second.repository.offers())
                .singleElement()
                .satisfies(offer -> assertThat(offer.problem()).isEmpty());
    }

    @Test
    void an_index_of_format_1_comes_with_its_signature_file() throws Exception {
        Files.writeString(published.resolve("index.xml.sig"), "signature");
        new Node().repository.offer(published, PUBLISHER);
        Node later = new Node();
        await().until(() -> !later.trusted.isEmpty());
        assertThat(Path.of(later.trusted.getFirst().location()).resolve("index.xml.sig"))
                .hasContent("signature");
    }

    @Test
    @Tag("slow")
    void one_that_makes_no_sense_or_that_nobody_has_is_told_and_stops_no_other() throws Exception {
        Node first = new Node();
        Node second = new Node();
        say("ed25519:nonsense", new byte[] {1, 2, 3});
        say("ed25519:absent", new ApprovedIndex(1, "00".repeat(32), 100).toBytes());
        first.repository.offer(published, PUBLISHER);
        await().until(() -> !second.trusted.isEmpty());
        assertThat(second.trusted).extracting(Source::publisher).containsExactly(Optional.of(PUBLISHER));
        await().untilAsserted(() -> assertThat(second.repository.offers())
                .extracting(offer -> offer.problem().isEmpty())
                .containsExactly(false, false, true));
    }
}
