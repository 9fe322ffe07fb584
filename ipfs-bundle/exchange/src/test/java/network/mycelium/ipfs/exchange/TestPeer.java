package network.mycelium.ipfs.exchange;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.ipfs.store.Hold;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.libp2p.provider.yamux.Uplink;
import network.mycelium.storage.provider.disk.FolderDisk;
import network.mycelium.testing.Seeds;

/// A node on loopback with blocks on the disk and an exchange.
final class TestPeer implements AutoCloseable {
    // Shared, so that a reopened log never repeats a salt.
    private static final Random SALTS = new Random(Seeds.first());

    /// Knows of nobody.
    static final ContentRouting NONE = new ContentRouting() {
        @Override
        public void provide(Cid content) {}

        @Override
        public void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) {}
    };

    final Uplink uplink = new Uplink();
    final Swarm swarm;
    final BlockStore store;
    final Exchange exchange;
    private final network.mycelium.storage.provider.blocks.BlockStore blocks;

    TestPeer(Path folder, ContentRouting routing) throws IOException {
        this(folder, routing, Settings.DEFAULT.drain());
    }

    /// @param drain how long the host waits for the streams of a protocol that is withdrawn
    TestPeer(Path folder, ContentRouting routing, Duration drain) throws IOException {
        byte[] seed = new byte[32];
        new SecureRandom().nextBytes(seed);
        swarm = new Swarm(new NodeKey(seed), settings(drain), new PeerBook(), uplink).start();
        swarm.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
        Path home = Files.createTempDirectory(folder, "peer");
        blocks = network.mycelium.storage.provider.blocks.BlockStore.open(
                FolderDisk.at(Files.createDirectories(home.resolve("blocks"))),
                home.resolve("index"),
                4L << 30,
                SALTS::nextLong);
        store = new BlockStore(blocks);
        exchange = new Exchange(swarm, routing, store).start();
    }

    private static Settings settings(Duration drain) {
        Settings base = Settings.DEFAULT;
        return new Settings(
                base.system(),
                base.transients(),
                base.perPeer(),
                base.maxInbound(),
                base.maxOfAddress(),
                base.maxOfLoopback(),
                base.maxOfProtocol(),
                base.yamux(),
                base.lowWater(),
                base.highWater(),
                base.grace(),
                base.handshake(),
                base.dial(),
                base.heartbeat(),
                drain,
                base.securities(),
                base.agent());
    }

    static Block random(Random random, int size) {
        byte[] data = new byte[size];
        random.nextBytes(data);
        return Block.of(Multicodec.RAW, data);
    }

    PeerId id() {
        return swarm.id();
    }

    void connect(TestPeer other) throws IOException {
        swarm.connect(other.id(), other.swarm.addresses());
    }

    Block add(Block block) throws IOException {
        try (Hold hold = store.hold()) {
            hold.put(block);
        }
        return block;
    }

    @Override
    public void close() throws IOException {
        exchange.close();
        swarm.close();
        blocks.close();
    }
}
