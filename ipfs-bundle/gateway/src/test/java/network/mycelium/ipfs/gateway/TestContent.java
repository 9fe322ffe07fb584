package network.mycelium.ipfs.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import network.mycelium.ipfs.content.Content;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.unixfs.DirectoryBuilder;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.FileBuilder;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.ipfs.store.Hold;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.support.http.HttpLimits;

/// A node's blocks in a folder, with nobody else to ask.
public final class TestContent implements AutoCloseable {
    /// Small, so that tests need not wait.
    public static final HttpLimits LIMITS = new HttpLimits(8, Duration.ofSeconds(2), Duration.ofSeconds(2), 2_000);

    private static final ContentRouting NOBODY = new ContentRouting() {
        @Override
        public void provide(Cid content) {}

        @Override
        public void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) {}
    };

    private final TestStores stores;
    private final MemoryNetwork network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final Hold hold;
    public final MemoryHost host;
    public final BlockStore store;
    public final Exchange exchange;
    public final Content content;

    public TestContent(Path folder) {
        stores = TestStores.in(folder, "ipfs");
        host = network.host(PeerId.parse("12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA"));
        store = new BlockStore(stores.stores().blocks("blocks", Blocks.Options.DEFAULT));
        exchange = new Exchange(host, NOBODY, store);
        content = new Content(store, store.pins(), exchange);
        hold = store.hold();
    }

    public Cid put(Block block) throws IOException {
        hold.put(block);
        return block.cid();
    }

    public Entry file(byte[] content) throws IOException {
        return file(content, Profile.V1_2025);
    }

    public Entry file(byte[] content, Profile profile) throws IOException {
        return FileBuilder.of(new ByteArrayInputStream(content), profile, hold);
    }

    public Entry file(String content) throws IOException {
        return file(content.getBytes(UTF_8));
    }

    public Entry directory(Map<String, Entry> entries) throws IOException {
        var directory = new DirectoryBuilder(Profile.V1_2025, hold);
        entries.forEach(directory::add);
        return directory.finish();
    }

    @Override
    public void close() throws IOException {
        hold.close();
        exchange.close();
        network.close();
        stores.close();
    }
}
