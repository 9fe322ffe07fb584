package network.mycelium.ram.provider;

import static network.mycelium.ram.provider.TestPair.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.ram.Replication;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes that are killed or frozen, each a process. `-Psoak` for 200 kills.
@Tag("slow")
class KillTest {
    /// Half of them are of the primary, half of the backup.
    private static final int KILLS = Math.max(2, Seeds.rounds("kills", 10));

    @TempDir
    Path folder;

    private final FakeFencing fencing = new FakeFencing();
    private final Swarm host = TestPair.swarm();
    private volatile CompletableFuture<TestStandby> made = new CompletableFuture<>();
    private RamNode node;

    @BeforeEach
    void start() throws Exception {
        host.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
        // Whoever went on keeps it for so long, and the next one needs it.
        fencing.term = FakeFencing.SHORTEST;
        FarFencing.serve(host, fencing);
        node = new RamNode(
                host,
                peer -> true,
                folder.resolve("node"),
                () -> fencing,
                () -> (name, description) -> {
                    var standby = new TestStandby(TestPair.BYTES);
                    made.complete(standby);
                    return standby;
                },
                TestPair.INTERVAL);
    }

    @AfterEach
    void end() throws Exception {
        node.close();
        host.close();
    }

    private NodeProcess process(int number, String... words) throws Exception {
        return new NodeProcess(Files.createDirectories(folder.resolve("" + number)), host, words);
    }

    /// Waits for one of the steps of an epoch, or of the next.
    private static void awaitStep(int number) {
        LockSupport.parkNanos(2 * TestPair.INTERVAL.toNanos() * number / KILLS);
    }

    @Test
    void a_guest_goes_on_at_an_epoch_that_was_acknowledged_whenever_its_node_is_killed() throws Exception {
        for (int kill = 0; kill < KILLS; kill += 2) {
            made = new CompletableFuture<>();
            try (NodeProcess primary = process(kill, "guest")) {
                primary.heard();
                awaitStep(kill);
                primary.kill();
                TestStandby standby = get(made);
                get(standby.resumed);
                assertThat(standby.check(TestPair.PAGES))
                        .as("what was heard is known, kill %d", kill)
                        .isGreaterThanOrEqualTo(primary.heard());
                standby.delete();
            }
            await().atMost(TestPair.SECONDS, TimeUnit.SECONDS)
                    .until(() -> node.copies().isEmpty());
        }
    }

    @Test
    void a_guest_goes_on_alone_whenever_its_backup_is_killed() throws Exception {
        try (var process = new FakeGuest(FakeGuest.file(TestPair.BYTES), TestPair.BYTES, TestPair.PAGES, 5_000, true)) {
            for (int kill = 1; kill < KILLS; kill += 2) {
                var guest = new TestGuest(process);
                var unprotected = new CompletableFuture<String>();
                try (NodeProcess backup = process(kill)) {
                    node.replicate(guest, PeerId.parse(backup.awaitSaid("peer ")), new Replication.Owner() {
                        @Override
                        public void unprotected(String why) {
                            unprotected.complete(why);
                        }

                        @Override
                        public void moved() {
                            unprotected.completeExceptionally(new AssertionError("it went on at a dead node"));
                        }
                    });
                    await().atMost(TestPair.SECONDS, TimeUnit.SECONDS).until(() -> guest.releases() > 2);
                    awaitStep(kill);
                    backup.kill();
                    get(unprotected);
                    assertThat(guest.holds).isFalse();
                }
                long before = process.rounds();
                await().atMost(TestPair.SECONDS, TimeUnit.SECONDS).until(() -> process.rounds() > before + 1);
                await().atMost(TestPair.SECONDS, TimeUnit.SECONDS)
                        .until(() -> node.primaries().isEmpty());
            }
        }
    }

    @Test
    void a_node_that_froze_longer_than_a_fence_lasts_is_not_heard_again() throws Exception {
        try (NodeProcess primary = process(0, "guest")) {
            primary.heard();
            primary.freeze(true);
            TestStandby standby = get(made);
            get(standby.resumed);
            await().atMost(TestPair.SECONDS, TimeUnit.SECONDS)
                    .until(() -> fencing.held("ram/guest").isEmpty());
            primary.freeze(false);
            primary.awaitSaid("moved");
            assertThat(primary.heard()).isLessThanOrEqualTo(standby.check(TestPair.PAGES));
            standby.delete();
        }
    }
}
