package network.mycelium.ipfs.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PinAnnouncerTest {
    @TempDir
    private Path folder;

    @Test
    void pins_are_told_at_once_and_all_again_where_nobody_was_there() throws Exception {
        List<Cid> told = new CopyOnWriteArrayList<>();
        var failures = new AtomicInteger(2);
        var routing = new ContentRouting() {
            @Override
            public void provide(Cid content) throws IOException {
                if (failures.getAndDecrement() > 0) {
                    throw new IOException("nobody is there");
                }
                told.add(content);
            }

            @Override
            public void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) {}
        };
        try (var network = new MemoryNetwork(1, Conditions.LOCAL);
                var node = new TestNode(network, folder)) {
            Cid first = node.ipfs.add(new ByteArrayInputStream("first".getBytes(UTF_8)));
            var announcer = new PinAnnouncer(node.ipfs.store().pins(), routing, Duration.ofMillis(10));
            announcer.start();
            try {
                await().untilAsserted(() -> assertThat(told).containsExactly(first));
                Cid second = node.ipfs.add(new ByteArrayInputStream("second".getBytes(UTF_8)));
                announcer.pinned(second);
                await().untilAsserted(() -> assertThat(told).containsExactly(first, second));
            } finally {
                announcer.stop();
            }
        }
    }
}
