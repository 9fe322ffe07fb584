package network.mycelium.ipfs.provider.sharing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.ipfs.ExternalExchange;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.exchange.BlockSession;
import network.mycelium.ipfs.exchange.Session;
import network.mycelium.ipfs.provider.Replicas;
import network.mycelium.ipfs.provider.TestNode;
import network.mycelium.ipfs.replication.ipns.IpnsRecords;
import network.mycelium.ipfs.replication.ipns.LoggedMap;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.node.Fakes;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedContentTest {
    private static final ContentRouting NO_ROUTING =
            Fakes.of(ContentRouting.class, Map.of("findProviders", _ -> null, "provide", _ -> null));
    private static final Duration SHORT = Duration.ofMillis(200);

    @TempDir
    Path temp;

    private final MemoryNetwork network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final List<Statement> marks = new CopyOnWriteArrayList<>();
    private final List<Consumer<Statement>> listeners = new CopyOnWriteArrayList<>();
    private TestNode node;
    private TestNode stranger;
    private TestStores stores;
    private SharedContent sharing;
    private ExportSet exported;
    private ExternalExchange exchange;

    @BeforeEach
    @SuppressWarnings("unchecked")
    void start() throws IOException {
        node = new TestNode(network, temp.resolve("node"));
        stranger = new TestNode(network, temp.resolve("stranger"));
        stores = TestStores.in(temp.resolve("names"), "ipfs");
        var log = new LoggedMap(stores.stores().log("records", new Log.Options(1 << 20)));
        sharing = new SharedContent(node.ipfs, new IpnsRecords(log, InstantSource.system(), 1 << 20), () -> true);
        sharing.bindStatements(Fakes.of(Statements.class, Map.of("of", _ -> List.copyOf(marks), "listen", a -> {
            listeners.add((Consumer<Statement>) a.getFirst());
            return (AutoCloseable) listeners::clear;
        })));
        exported = sharing.exportSet();
        MemoryHost outer = network.host(PeerId.ofPublicKey(new byte[64]));
        exchange = sharing.exchange(outer, NO_ROUTING, (_, cid) -> exported.contains(cid), 0);
        stranger.host.connect(outer.id(), List.of());
    }

    @AfterEach
    void stop() throws Exception {
        exchange.close();
        exported.close();
        stranger.close();
        node.close();
        stores.close();
        network.close();
    }

    private static Cid file(TestNode on, String text) throws IOException {
        return on.ipfs.add(new ByteArrayInputStream(text.getBytes(UTF_8)));
    }

    private Cid directory(Map<String, Cid> entries) throws IOException {
        return node.ipfs.holder("test").addDirectory(entries);
    }

    private void markNoExport(Cid root) {
        var mark = new Statement(
                ContentSharing.NO_EXPORT, root.toString(), 1, Instant.EPOCH, Statement.NEVER, new byte[1], List.of());
        marks.add(mark);
        listeners.forEach(listener -> listener.accept(mark));
    }

    private void assertAbsent(Cid cid) {
        try (Session session = stranger.ipfs.exchange().open(SHORT)) {
            assertThatThrownBy(() -> session.get(cid)).hasMessageContaining("did not arrive");
        }
    }

    @Test
    void a_stranger_gets_the_blocks_under_an_exported_root_and_no_other() throws IOException {
        Cid secret = file(node, "secret");
        Cid shared = file(node, "shared");
        Cid root = directory(Map.of("a", directory(Map.of("b", shared))));
        Cid parent = directory(Map.of("root", root, "secret", secret));
        exported.add(root);

        stranger.ipfs.pin(root);

        assertThat(stranger.ipfs.has(shared)).isTrue();
        assertThat(exported.read(shared)).contains("shared".getBytes(UTF_8));
        assertThat(exported.read(secret)).isEmpty();
        assertAbsent(secret);
        assertAbsent(parent);
        assertThat(exported.contains(new Cid(1, Multicodec.DAG_CBOR.code(), secret.hash())))
                .isFalse();
    }

    @Test
    void a_block_stays_exported_while_any_root_leads_to_it() throws IOException {
        Cid both = file(node, "both");
        Cid one = directory(Map.of("one", both));
        Cid other = directory(Map.of("other", both));
        exported.add(one);
        exported.add(other);

        exported.remove(one);
        assertThat(List.of(one, both, other)).map(exported::contains).containsExactly(false, true, true);

        exported.remove(other);
        assertAbsent(both);
    }

    @Test
    void no_export_covers_wrapped_content_and_earlier_exports_but_not_empty_files() throws IOException {
        Cid secret = file(node, "secret");
        Cid empty = file(node, "");
        Cid wrapper = directory(Map.of("innocent", secret));
        Cid unrelated = directory(Map.of("empty", empty));
        exported.add(wrapper);

        Cid marked = directory(Map.of("secret", secret, "empty", empty));
        markNoExport(marked);

        assertThat(exported.contains(secret)).isFalse();
        assertAbsent(secret);
        assertThatThrownBy(() -> exported.add(marked)).hasMessage("%s is marked no-export.", marked);
        assertThatThrownBy(() -> exported.add(wrapper)).hasMessageContaining("shares blocks with " + marked);
        exported.add(unrelated);
        assertThat(exported.roots()).containsExactly(unrelated);
        assertThat(exported.contains(empty)).isTrue();
    }

    @Test
    void nothing_is_exported_while_marked_content_cannot_be_read() throws IOException {
        Cid root = file(node, "public");
        exported.add(root);
        Block malformed = Block.of(Multicodec.DAG_PB, new byte[] {-1});
        node.ipfs.content().put(malformed, Optional.empty());

        markNoExport(malformed.cid());

        assertThatThrownBy(() -> exported.add(root)).hasMessageContaining("Nothing is exported");
        assertAbsent(root);
    }

    @Test
    void only_an_explicit_pin_and_a_gateway_that_was_switched_over_ask_outside() throws IOException {
        Cid foreign = file(stranger, "foreign");
        Cid page = file(stranger, "page");
        try (BlockSession ordinary = node.ipfs.exchange().open(SHORT);
                BlockSession gateway = sharing.open(SHORT)) {
            assertThatThrownBy(() -> ordinary.get(foreign)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> gateway.get(page)).isInstanceOf(IOException.class);
        }
        assertThat(exchange.received()).isZero();

        assertThat(exchange.pin("/ipfs/" + foreign, "mine")).isEqualTo(foreign);
        exchange.useForGateway();
        try (BlockSession gateway = sharing.open(Duration.ofSeconds(30))) {
            assertThat(gateway.get(page).data()).asString(UTF_8).isEqualTo("page");
        }

        assertThat(node.ipfs.store().pins().of(foreign)).hasValue(new Pin(foreign, "mine", true));
        assertThat(exported.contains(foreign)).isFalse();
    }

    @Test
    void members_are_asked_first() throws Exception {
        try (var member = new TestNode(network, temp.resolve("member"))) {
            Cid both = file(member, "both");
            file(stranger, "both");
            node.host.connect(member.host.id(), List.of());

            exchange.pin(both.toString(), "");

            assertThat(exchange.received()).isZero();
        }
    }

    @Test
    void content_that_the_network_pins_is_never_requested_outside() throws IOException {
        Cid lost = file(stranger, "its replicas are unreachable");
        var pinned = new Replicas.Pinned(lost, "standard", 1, List.of(), List.of(), 3, null, "");
        sharing.replicas = Fakes.of(Replicas.class, Map.of("pin", _ -> Optional.of(pinned)));
        exchange.useForGateway();

        try (BlockSession gateway = sharing.open(SHORT)) {
            assertThatThrownBy(() -> gateway.get(lost)).hasMessageContaining("no bitswap peer is connected");
        }
        assertThat(exchange.received()).isZero();
    }
}
