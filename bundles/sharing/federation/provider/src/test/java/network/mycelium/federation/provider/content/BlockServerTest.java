package network.mycelium.federation.provider.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.lab.FederationLab;
import network.mycelium.federation.provider.lab.LabNetwork;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.ipfs.ContentOrigin.Transfer;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.node.Fakes;
import network.mycelium.node.health.HealthCheck.Problem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Real agreements and bridges, over a store in which a root has one leaf.
@Tag("slow")
class BlockServerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Cid ROOT = cid("root");
    private static final Cid LEAF = cid("leaf");
    private static final Cid OTHER_ROOT = cid("other root");
    private static final Cid OTHER_LEAF = cid("other leaf");
    private static final Map<Cid, Cid> LEAVES = Map.of(ROOT, LEAF, OTHER_ROOT, OTHER_LEAF);

    @TempDir
    Path temp;

    private final Set<Cid> marked = ConcurrentHashMap.newKeySet();
    private final AtomicInteger openSets = new AtomicInteger();
    private FederationLab lab;
    private LabNetwork home;
    private LabNetwork farm;
    private ExportedContent exports;
    private ImportedContent imports;

    private static Cid cid(String text) {
        return new Cid(1, Multicodec.RAW.code(), Multihash.digest(Multicodec.SHA2_256, text.getBytes(UTF_8)));
    }

    private ExportSet exportSet() {
        Set<Cid> blocks = new HashSet<>();
        openSets.incrementAndGet();
        return new ExportSet() {
            @Override
            public void add(Cid root) throws IOException {
                blocks.clear();
                if (marked.contains(root)) {
                    throw new IOException("it is marked no-export");
                }
                blocks.addAll(List.of(root, LEAVES.get(root)));
            }

            @Override
            public void remove(Cid root) {
                throw new UnsupportedOperationException();
            }

            @Override
            public Set<Cid> roots() {
                throw new UnsupportedOperationException();
            }

            @Override
            public boolean contains(Cid block) {
                return blocks.contains(block);
            }

            @Override
            public Optional<byte[]> read(Cid block) {
                return Optional.of(block).filter(this::contains).map(Cid::bytes);
            }

            @Override
            public void close() {
                openSets.decrementAndGet();
            }
        };
    }

    @BeforeEach
    void federate() throws Exception {
        lab = new FederationLab(temp);
        home = lab.network("home");
        farm = lab.network("farm");
        FederationLab.federate(home, farm, "--level", "data-sharing", "--export", "cid/" + ROOT);
        exports = new ExportedContent(home.founder.federation);
        exports.setSharing(Fakes.of(ContentSharing.class, Map.of("exportSet", _ -> exportSet())));
        imports = new ImportedContent(farm.founder.federation);
    }

    @AfterEach
    void close() throws Exception {
        imports.deactivate();
        exports.deactivate();
        lab.close();
        assertThat(openSets).hasValue(0);
    }

    @Test
    void blocks_outside_the_export_are_absent_and_other_roots_are_refused() throws IOException {
        assertThat(List.of(ROOT, LEAF, OTHER_ROOT)).map(imports::offers).containsExactly(true, false, false);
        try (Transfer transfer = imports.open(ROOT, TIMEOUT)) {
            transfer.request(List.of(LEAF, OTHER_LEAF, cid("nowhere"), ROOT));

            assertThat(transfer.next()).contains(LEAF.bytes());
            assertThat(transfer.next()).isEmpty();
            assertThat(transfer.next()).isEmpty();
            assertThat(transfer.next()).contains(ROOT.bytes());
        }
        assertThatThrownBy(() -> farm.founder.federation.open("home", Operation.BLOCKS, OTHER_ROOT.bytes()))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("is not exported");
    }

    @Test
    void marked_content_is_absent_and_the_bridge_reports_why() throws IOException {
        marked.add(ROOT);
        try (Transfer transfer = imports.open(ROOT, TIMEOUT)) {
            transfer.request(List.of(ROOT));
            assertThat(transfer.next()).isEmpty();
        }
        assertThat(exports.look().problems())
                .map(Problem::problem)
                .singleElement()
                .asString()
                .contains("no-export");
    }

    @Test
    void an_invalid_or_oversized_cid_ends_only_its_stream() throws IOException {
        for (byte[] invalid : List.of(new byte[] {1, 2, 3}, new byte[BlockTransfer.MAX_CID + 1])) {
            try (BridgeStream stream = farm.founder.federation.open("home", Operation.BLOCKS, ROOT.bytes())) {
                stream.send(invalid);
                assertThatThrownBy(() -> stream.receive(100)).isInstanceOf(IOException.class);
            }
        }
        try (Transfer transfer = imports.open(ROOT, TIMEOUT)) {
            transfer.request(List.of(LEAF));
            assertThat(transfer.next()).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"revoke farm", "suspend farm", "update farm --unexport cid/ROOT"})
    void a_change_of_the_agreement_ends_a_transfer(String command) throws IOException {
        try (Transfer transfer = imports.open(ROOT, TIMEOUT)) {
            transfer.request(List.of(ROOT));
            assertThat(transfer.next()).isPresent();

            home.founder.ok(command.replace("ROOT", ROOT.toString()).split(" "));

            await().until(() -> !imports.offers(ROOT) && openSets.get() == 0);
            assertThatThrownBy(() -> {
                        transfer.request(List.of(LEAF));
                        transfer.next();
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void the_lower_level_of_the_importing_side_hides_the_content() {
        farm.founder.ok("update", "home", "--level", "service-access");

        await().until(() -> !imports.offers(ROOT));
        assertThatThrownBy(() -> farm.founder.federation.open("home", Operation.BLOCKS, ROOT.bytes()))
                .isInstanceOf(RefusedException.class);
    }
}
