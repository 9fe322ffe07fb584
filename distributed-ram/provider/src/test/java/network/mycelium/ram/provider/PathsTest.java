package network.mycelium.ram.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.fence.Fence;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.provider.swarm.Swarm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pieces that go to the backup by nodes between.
@Tag("slow")
class PathsTest {
    private static final int MUCH = 100_000;

    @TempDir
    Path folder;

    private TestPair pair;

    @BeforeEach
    void start() throws Exception {
        pair = new TestPair(folder, 1);
    }

    @AfterEach
    void end() throws Exception {
        pair.close();
    }

    private long carried(Swarm relay) {
        return relay.connection(pair.second.id()).map(Connection::bytesOut).orElse(0L);
    }

    private void awaitCarried(Swarm relay) {
        await().atMost(TestPair.SECONDS, TimeUnit.SECONDS).until(() -> carried(relay) > MUCH);
    }

    @Test
    void the_guest_goes_on_though_the_direct_link_is_cut_and_another_node_is_gone() throws Exception {
        Swarm oak = pair.relay(folder.resolve("oak"), true);
        Swarm elm = pair.relay(folder.resolve("elm"), true);
        // Questions go straight alone: nobody is to lose patience.
        try (Fence _ = pair.fencing.acquire("ram/guest")) {
            pair.replicate();
            awaitCarried(oak);
            awaitCarried(elm);
            pair.link.cut(true, false);
            pair.awaitEpochs(10);
            oak.close();
            pair.awaitEpochs(10);
            pair.link.cut(false, false);
            pair.awaitEpochs(1);
        }
        pair.fail();
    }

    @Test
    void a_node_works_for_members_alone() throws Exception {
        Swarm oak = pair.relay(folder.resolve("oak"), false);
        Swarm elm = pair.relay(folder.resolve("elm"), true);
        pair.replicate();
        awaitCarried(elm);
        assertThat(carried(oak)).isLessThan(MUCH / 2);
        pair.fail();
    }
}
