package network.mycelium.ipfs.provider.bundles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.ipfs.provider.TestNode;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.node.Fakes;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleRef.Chunk;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundlesTest {
    @TempDir
    private Path folder;

    private static String sha256(byte[] bytes) {
        return HexFormat.of()
                .formatHex(Multihash.digest(Multicodec.SHA2_256, bytes).digest());
    }

    private static BundleRef bundle(byte[] jar, int... sizes) {
        List<Chunk> chunks = new ArrayList<>();
        int at = 0;
        for (int size : sizes) {
            chunks.add(new Chunk(sha256(Arrays.copyOfRange(jar, at, at + size)), size));
            at += size;
        }
        return new BundleRef(
                "weather",
                "1.0.0",
                sha256(jar),
                jar.length,
                URI.create("weather.jar"),
                Optional.empty(),
                "",
                "",
                chunks);
    }

    private static byte[] jar(int size) {
        byte[] jar = new byte[size];
        new Random(size).nextBytes(jar);
        return jar;
    }

    private BundleKeeper keeper(TestNode node, boolean keeps, byte[] jar, BundleRef bundle) throws IOException {
        Path file = Files.write(folder.resolve("cached.jar"), jar);
        var cached = new BundleStore.Cached(bundle.sha256(), jar.length, 0, false);
        BundleStore cache = Fakes.of(BundleStore.class, Map.of("contents", a -> List.of(cached), "open", a -> {
            try {
                return Optional.of(Files.newByteChannel(file));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
        RepositoryIndex index = Fakes.of(RepositoryIndex.class, Map.of("search", a -> List.of(bundle)));
        return new BundleKeeper(keeps, node.ipfs, cache, index);
    }

    @Test
    void a_bundle_that_one_node_keeps_is_had_by_another_that_knows_the_index_alone() throws Exception {
        byte[] large = jar(600_000);
        byte[] small = jar(5_000);
        try (var network = new MemoryNetwork(1, Conditions.LOCAL);
                var one = new TestNode(network, folder.resolve("one"));
                var other = new TestNode(network, folder.resolve("other"))) {
            other.host.connect(one.host.id(), List.of());
            var source = new ContentBundles(other.ipfs);
            for (var each : Map.of(
                            bundle(large, 250_000, 100_000, 250_000),
                            large,
                            bundle(small, 5_000),
                            small,
                            bundle(jar(4_000)),
                            jar(4_000))
                    .entrySet()) {
                keeper(one, true, each.getValue(), each.getKey()).look();
                assertThat(source.mayHave(each.getKey())).isTrue();
                try (InputStream in = source.open(each.getKey())) {
                    assertThat(in.readAllBytes()).isEqualTo(each.getValue());
                }
            }
        }
    }

    @Test
    void bundles_are_kept_as_long_as_the_settings_say() throws Exception {
        byte[] jar = jar(300_000);
        BundleRef bundle = bundle(jar, 200_000, 100_000);
        try (var network = new MemoryNetwork(1, Conditions.LOCAL);
                var node = new TestNode(network, folder.resolve("one"))) {
            var root = BundleDag.of(bundle).orElseThrow().root();
            keeper(node, true, jar, bundle).look();
            assertThat(node.ipfs.store().pins().of(root))
                    .hasValueSatisfying(pin -> assertThat(pin.name()).isEqualTo("bundle weather 1.0.0"));
            keeper(node, false, jar, bundle).look();
            assertThat(node.ipfs.store().pins().of(root)).isEmpty();
        }
    }

    @Test
    void a_cache_that_is_damaged_gives_nothing_to_others() throws Exception {
        byte[] jar = jar(300_000);
        BundleRef bundle = bundle(jar, 200_000, 100_000);
        try (var network = new MemoryNetwork(1, Conditions.LOCAL);
                var node = new TestNode(network, folder.resolve("one"))) {
            jar[250_000]++;
            assertThatThrownBy(() -> keeper(node, true, jar, bundle).look()).hasMessageContaining("bundle is corrupt");
            assertThat(node.ipfs
                            .store()
                            .pins()
                            .of(BundleDag.of(bundle).orElseThrow().root()))
                    .isEmpty();
        }
    }

    @Test
    void a_large_bundle_without_chunks_in_its_index_is_not_looked_for() {
        assertThat(BundleDag.of(bundle(jar(3 << 20)))).isEmpty();
    }
}
