package network.mycelium.libp2p.provider.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerRouting;
import network.mycelium.libp2p.hostile.HostilePeer;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class RoutersTest {
    private static final PeerId PEER = HostilePeer.key().peerId();
    private static final List<Multiaddr> THERE = List.of(Multiaddr.parse("/ip4/192.0.2.1/tcp/1"));
    private static final Duration LONG = Duration.ofSeconds(50);
    private static final Cid CONTENT =
            Cid.of(Multicodec.RAW, Multihash.digest(Multicodec.SHA2_256, "hello".getBytes(StandardCharsets.US_ASCII)));

    private final Routers routers = new Routers();

    /// Looks until it is interrupted.
    private static final class Endless implements PeerRouting, ContentRouting {
        private final CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

        private void look() throws IOException {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.complete(true);
                throw new IOException(e);
            }
        }

        @Override
        public List<Multiaddr> findPeer(PeerId peer) throws IOException {
            look();
            return List.of();
        }

        @Override
        public void provide(Cid content) throws IOException {
            look();
        }

        @Override
        public void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) throws IOException {
            look();
        }
    }

    /// Knows these peers, or nobody.
    private record Knowing(List<PeerId> providers) implements ContentRouting {
        @Override
        public void provide(Cid content) throws IOException {
            if (providers.isEmpty()) {
                throw new IOException("nobody takes it");
            }
        }

        @Override
        public void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) throws IOException {
            if (providers.isEmpty()) {
                throw new IOException("nobody answers");
            }
            providers.forEach(peer -> found.accept(peer, THERE));
        }
    }

    @Test
    void the_first_who_knows_an_address_is_believed_and_the_others_look_no_longer() throws Exception {
        var endless = new Endless();
        routers.add((PeerRouting) endless);
        routers.add((PeerRouting) peer -> {
            throw new IllegalStateException("broken");
        });
        routers.add((PeerRouting) peer -> List.of());
        routers.add((PeerRouting) peer -> peer.equals(PEER) ? THERE : List.of());
        assertThat(routers.findPeer(PEER, LONG)).isEqualTo(THERE);
        assertThat(endless.interrupted.get()).isTrue();
    }

    @Test
    void who_finds_nothing_in_time_is_not_waited_for() {
        assertThat(routers.findPeer(PEER, LONG)).isEmpty();
        routers.add((PeerRouting) new Endless());
        assertThat(routers.findPeer(PEER, Duration.ofMillis(10))).isEmpty();
    }

    @Test
    void each_provider_is_told_once_whoever_knows_of_it() throws Exception {
        PeerId other = HostilePeer.key().peerId();
        routers.add(new Knowing(List.of(PEER, other)));
        routers.add(new Knowing(List.of(other, PEER, PEER)));
        routers.add(new Knowing(List.of()));
        List<PeerId> found = new ArrayList<>();
        routers.findProviders(CONTENT, (peer, addresses) -> found.add(peer));
        assertThat(found).containsExactlyInAnyOrder(PEER, other);
        routers.provide(CONTENT);
    }

    @Test
    void it_fails_where_nobody_could_be_asked() {
        assertThatThrownBy(() -> routers.provide(CONTENT)).hasMessageContaining("None of 0 content routers");
        routers.add(new Knowing(List.of()));
        assertThatThrownBy(() -> routers.findProviders(CONTENT, (peer, addresses) -> {}))
                .hasMessageContaining("None of 1 content routers");
    }

    @Test
    void a_search_ends_when_its_thread_is_interrupted() throws Exception {
        var endless = new Endless();
        routers.add((ContentRouting) endless);
        var failure = new CompletableFuture<Exception>();
        Thread searching = Thread.startVirtualThread(() -> {
            try {
                routers.findProviders(CONTENT, (peer, addresses) -> {});
            } catch (IOException e) {
                failure.complete(e);
            }
        });
        searching.interrupt();
        assertThat(failure.get()).hasMessageContaining("interrupted");
        assertThat(endless.interrupted.get()).isTrue();
    }
}
