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
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Cid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What two nodes do when all is well.
class ExchangeTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    private Path temp;

    private final Random random = new Random(1);
    private TestPeer a;
    private TestPeer b;

    @BeforeEach
    void connect() throws IOException {
        a = new TestPeer(temp, TestPeer.NONE);
        b = new TestPeer(temp, TestPeer.NONE);
        a.connect(b);
    }

    @AfterEach
    void close() throws IOException {
        a.close();
        b.close();
    }

    @Test
    void blocks_go_both_ways() throws IOException {
        Block of = a.add(TestPeer.random(random, 300_000));
        Block other = b.add(TestPeer.random(random, 100));
        try (Session toA = a.exchange.open(PATIENCE);
                Session toB = b.exchange.open(PATIENCE)) {
            assertThat(toB.get(of.cid())).isEqualTo(of);
            assertThat(toA.get(other.cid())).isEqualTo(other);
        }
        assertThat(b.store.get(of.cid())).contains(of);
        // What was sent is counted when all of it is gone.
        await().untilAsserted(() -> assertThat(a.exchange.partners())
                .singleElement()
                .satisfies(partner -> {
                    assertThat(partner.peer()).isEqualTo(b.id());
                    assertThat(partner.sent()).isEqualTo(300_000);
                    assertThat(partner.received()).isEqualTo(100);
                }));
    }

    @Test
    @Tag("slow")
    void a_block_that_takes_longer_than_the_timeout_arrives_and_is_sent_once() throws IOException {
        Block block = a.add(TestPeer.random(random, 1 << 20));
        a.uplink.limit(80_000);
        try (Session session = b.exchange.open(Duration.ofSeconds(10))) {
            assertThat(session.get(block.cid())).isEqualTo(block);
        }
        assertThat(b.swarm.connection(a.id()).orElseThrow().bytesIn()).isLessThan(1_100_000);
    }

    @Test
    void a_peer_that_may_not_read_gives_blocks_and_gets_none() throws IOException {
        Block secret = a.add(TestPeer.random(random, 100));
        Block given = b.add(TestPeer.random(random, 100));
        a.exchange.restrictTo(a.id()::equals, peer -> true);
        try (Session ofA = a.exchange.open(PATIENCE);
                Session ofB = b.exchange.open(Duration.ofSeconds(1))) {
            assertThat(ofA.get(given.cid())).isEqualTo(given);
            assertThatThrownBy(() -> ofB.get(secret.cid())).isInstanceOf(IOException.class);
            b.exchange.restrictTo(a.id()::equals, peer -> true);
            assertThatThrownBy(() -> ofB.get(secret.cid())).hasMessageContaining("standard access");
        }
        assertThat(b.store.has(secret.cid())).isFalse();
    }

    @Test
    @Tag("slow")
    void a_hundred_megabytes_that_are_expected_come_in_order() throws IOException {
        List<Block> all = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            all.add(a.add(TestPeer.random(random, 1 << 20)));
        }
        try (Session session = b.exchange.open(PATIENCE)) {
            session.expect(all.stream().map(Block::cid).toList());
            for (Block block : all) {
                assertThat(session.get(block.cid())).isEqualTo(block);
            }
        }
    }

    @Test
    void both_sides_tell_what_is_read() throws IOException {
        Block root = a.add(TestPeer.random(random, 1_000));
        Block next = a.add(TestPeer.random(random, 1_000));
        List<Cid> served = new CopyOnWriteArrayList<>();
        List<Cid> read = new CopyOnWriteArrayList<>();
        a.exchange.reads(served::add);
        b.exchange.reads(read::add);
        try (Session session = b.exchange.open(PATIENCE)) {
            session.get(root.cid());
            session.get(next.cid());
        }
        assertThat(read).containsExactly(root.cid());
        await().untilAsserted(() -> assertThat(served).containsExactly(root.cid(), next.cid()));
    }

    @Test
    @Timeout(300)
    void who_ends_does_not_wait_for_streams_on_which_nothing_comes() throws IOException {
        // The host would wait an hour for them.
        try (var ending = new TestPeer(temp, TestPeer.NONE, Duration.ofHours(1))) {
            Block block = ending.add(TestPeer.random(random, 100));
            ending.connect(b);
            try (Session session = b.exchange.open(PATIENCE)) {
                assertThat(session.get(block.cid())).isEqualTo(block);
            }
            ending.exchange.close();
        }
    }

    @Test
    void a_block_that_nobody_has_is_told_with_who_was_asked() {
        try (Session session = b.exchange.open(Duration.ofSeconds(3))) {
            // Who stands still for three seconds has not said so yet.
            await().untilAsserted(() -> assertThatThrownBy(
                            () -> session.get(TestPeer.random(random, 10).cid()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(a.id() + " does not have it"));
        }
    }

    @Test
    void a_block_that_comes_later_is_sent_then() throws Exception {
        Block late = TestPeer.random(random, 5_000);
        try (Session session = b.exchange.open(PATIENCE)) {
            Thread adding = Thread.startVirtualThread(() -> {
                while (a.exchange.partners().stream()
                        .noneMatch(partner -> partner.wants().contains(late.cid()))) {
                    Thread.onSpinWait();
                }
                try {
                    a.add(late);
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            assertThat(session.get(late.cid())).isEqualTo(late);
            adding.join();
        }
    }
}
