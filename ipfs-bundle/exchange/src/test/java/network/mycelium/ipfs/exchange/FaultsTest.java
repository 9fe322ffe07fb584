package network.mycelium.ipfs.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.bitswap.Message;
import network.mycelium.ipfs.core.bitswap.Payload;
import network.mycelium.ipfs.core.bitswap.Presence;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What happens when peers lie, are silent, or go.
class FaultsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path temp;

    private final Random random = new Random(2);

    /// Says that it has all, and sends something else.
    private static void lie(HostilePeer peer, Message message) {
        message.wants().stream()
                .filter(want -> !want.cancel())
                .forEach(want -> peer.send(new Message(
                        List.of(),
                        false,
                        List.of(Payload.of(Block.of(Multicodec.RAW, want.cid().bytes()))),
                        List.of(new Presence(want.cid(), true)),
                        0)));
    }

    private static void knows(TestPeer peer, PeerId other) {
        await().atMost(PATIENCE)
                .until(() -> peer.exchange.partners().stream()
                        .anyMatch(partner -> partner.peer().equals(other)));
    }

    @Test
    @Tag("slow")
    void bytes_that_do_not_hash_are_never_stored_and_whoever_sends_them_is_noted() throws Exception {
        try (var b = new TestPeer(temp, TestPeer.NONE);
                var liar = new HostilePeer(FaultsTest::lie)) {
            liar.connect(b);
            knows(b, liar.swarm.id());
            Cid wanted = TestPeer.random(random, 1_000).cid();
            try (Session session = b.exchange.open(Duration.ofSeconds(5))) {
                assertThatThrownBy(() -> session.get(wanted)).isInstanceOf(IOException.class);
            }
            assertThat(b.store.has(wanted)).isFalse();
            assertThat(b.store.has(Block.of(Multicodec.RAW, wanted.bytes()).cid()))
                    .isFalse();
            assertThat(b.exchange.partners())
                    .singleElement()
                    .satisfies(partner -> assertThat(partner.lies()).isPositive());
        }
    }

    @Test
    void a_liar_and_a_silent_peer_do_not_keep_blocks_away() throws Exception {
        try (var a = new TestPeer(temp, TestPeer.NONE);
                var b = new TestPeer(temp, TestPeer.NONE);
                var liar = new HostilePeer(FaultsTest::lie);
                var silent = new HostilePeer((peer, message) -> {})) {
            List<Block> blocks = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                blocks.add(a.add(TestPeer.random(random, 50_000)));
            }
            liar.connect(b);
            silent.connect(b);
            knows(b, liar.swarm.id());
            knows(b, silent.swarm.id());
            a.connect(b);
            try (Session session = b.exchange.open(PATIENCE)) {
                session.expect(blocks.stream().map(Block::cid).toList());
                for (Block block : blocks) {
                    assertThat(session.get(block.cid())).isEqualTo(block);
                }
            }
        }
    }

    @Test
    void a_get_that_was_cut_off_goes_on_when_the_peer_is_back() throws Exception {
        try (var a = new TestPeer(temp, TestPeer.NONE);
                var b = new TestPeer(temp, TestPeer.NONE)) {
            List<Block> blocks = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                blocks.add(a.add(TestPeer.random(random, 256 << 10)));
            }
            a.connect(b);
            try (Session session = b.exchange.open(PATIENCE)) {
                session.expect(blocks.stream().map(Block::cid).toList());
                assertThat(session.get(blocks.getFirst().cid())).isEqualTo(blocks.getFirst());
                var noticed = new CompletableFuture<Void>();
                // Listeners are called in order, so the exchange has dropped the peer by then.
                b.swarm.listen(new ConnectionListener() {
                    @Override
                    public void disconnected(Connection connection) {
                        noticed.complete(null);
                    }
                });
                b.swarm.disconnect(a.id());
                await().until(() -> b.swarm.connection(a.id()).isEmpty());
                Thread back = Thread.startVirtualThread(() -> {
                    await().until(noticed::isDone);
                    try {
                        a.connect(b);
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                });
                for (Block block : blocks) {
                    assertThat(session.get(block.cid())).isEqualTo(block);
                }
                back.join();
            }
        }
    }

    @Test
    void a_provider_that_cannot_be_reached_is_not_reported_as_absent() throws Exception {
        try (var a = new TestPeer(temp, TestPeer.NONE);
                var b = new TestPeer(temp, TestPeer.NONE)) {
            Cid cid = a.add(TestPeer.random(random, 5_000)).cid();
            var searches = new AtomicInteger();
            var once = new ContentRouting() {
                @Override
                public void provide(Cid content) {}

                @Override
                public void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) throws IOException {
                    if (searches.incrementAndGet() == 1) {
                        found.accept(a.id(), List.of(Multiaddr.parse("/ip4/127.0.0.1/udp/1/quic-v1")));
                        throw new IOException("the lookup timed out");
                    }
                }
            };
            try (var finder = new Finder(b.swarm, once, _ -> {})) {
                Awaitility.await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
                    finder.find(cid);
                    assertThat(searches).hasValueGreaterThan(2);
                    assertThat(finder.story(cid.hash())).contains("1 provider is known", "quic-v1");
                });
            }
        }
    }

    @Test
    void a_peer_that_is_not_connected_is_found_and_reached() throws Exception {
        try (var a = new TestPeer(temp, TestPeer.NONE)) {
            Block block = a.add(TestPeer.random(random, 5_000));
            var knowing = new ContentRouting() {
                @Override
                public void provide(Cid content) {}

                @Override
                public void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) {
                    found.accept(a.id(), a.swarm.addresses());
                }
            };
            try (var b = new TestPeer(temp, knowing);
                    Session session = b.exchange.open(PATIENCE)) {
                assertThat(session.get(block.cid())).isEqualTo(block);
            }
        }
    }
}
