package network.mycelium.ipfs.core.bitswap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.ipfs.core.bitswap.Arrival.Verdict;
import network.mycelium.ipfs.core.bitswap.SimulatedPeers.Peer;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class WantManagerTest {
    private static final int BLOCKS = 200;
    private static final Set<Integer> ALL =
            Set.copyOf(IntStream.range(0, BLOCKS).boxed().toList());
    private static final double MB = 1 << 20;

    private static List<Cid> cids() {
        return IntStream.range(0, BLOCKS).mapToObj(Peers::cid).toList();
    }

    @Test
    void the_faster_a_peer_the_more_it_is_asked_for() {
        var network = new SimulatedPeers();
        Peer fast = network.add(new Peer(ALL, 100 * MB, 0.001));
        Peer slow = network.add(new Peer(ALL, 10 * MB, 0.001));
        assertThat(network.read(cids(), 60)).isLessThan(3);
        assertThat(fast.given).isGreaterThan(3 * slow.given).isGreaterThan(100);
        assertThat(fast.mostAsked).isLessThanOrEqualTo(5 << 20);
        assertThat(network.twice).isLessThan(10);
    }

    @Test
    void the_dead_the_slow_and_the_liars_cost_seconds_and_no_more() {
        Seeds.each(100, seed -> {
            var random = new Random(seed);
            var network = new SimulatedPeers();
            network.add(new Peer(ALL, 50 * MB, 0.002));
            for (int i = random.nextInt(1, 6); i > 0; i--) {
                Peer other =
                        new Peer(Peers.some(random, BLOCKS, random.nextDouble()), 20 * MB, random.nextDouble() / 20);
                switch (random.nextInt(4)) {
                    case 0 -> other.dead = true;
                    case 1 -> other.lies = true;
                    case 2 -> other.rate = 20_000;
                    default -> {}
                }
                network.add(other);
            }
            assertThat(network.read(cids(), 300)).as("seconds").isLessThan(60);
        });
    }

    @Test
    void a_get_that_was_cut_off_goes_on_when_a_peer_is_back() {
        var network = new SimulatedPeers();
        Peer only = network.add(new Peer(ALL, 20 * MB, 0.001));
        network.at(2, () -> network.cut(only));
        network.at(30, () -> network.connect(only));
        assertThat(network.read(cids(), 300)).isBetween(30.0, 45.0);
    }

    @Test
    void what_only_one_has_is_found_there() {
        var network = new SimulatedPeers();
        for (int part = 0; part < 4; part++) {
            int own = part;
            network.add(new Peer(
                    Set.copyOf(ALL.stream().filter(i -> i % 4 == own).toList()), 50 * MB, 0.002));
        }
        assertThat(network.read(cids(), 300)).isLessThan(30);
    }

    private static final long SECOND = 1_000_000_000;

    /// Peer 2 is preferred and was asked for a block; peer 1 has it too.
    private static WantManager<String> preferringTheSecond() {
        var manager = new WantManager<String>();
        manager.connected(Peers.id(1), 0);
        manager.connected(Peers.id(2), 0);
        manager.prefer("a", Set.of(Peers.id(2)));
        manager.want("a", Peers.cid(1), 0);
        assertThat(manager.takeNews(Peers.id(2))).extracting(Want::type).containsExactly(Want.Type.BLOCK);
        return manager;
    }

    @Test
    void nothing_is_requested_again_while_a_slow_preferred_peer_keeps_sending_between_pauses() {
        WantManager<String> manager = preferringTheSecond();
        for (int second = 1; second < 60; second++) {
            if (second % 5 == 0) {
                manager.heard(Peers.id(2), 50_000, second * SECOND);
            }
            manager.tick(second * SECOND);
            assertThat(manager.withNews()).as("second %d", second).isEmpty();
        }
    }

    @Test
    void others_are_asked_when_a_preferred_peer_only_trickles() {
        WantManager<String> manager = preferringTheSecond();
        for (int second = 1; second < 12; second++) {
            manager.heard(Peers.id(2), 10, second * SECOND);
            manager.tick(second * SECOND);
        }
        manager.received(Peers.id(1), new Presence(Peers.cid(1), true), 13 * SECOND);
        assertThat(manager.takeNews(Peers.id(1))).extracting(Want::type).containsExactly(Want.Type.BLOCK);
    }

    @Test
    void sessions_that_want_the_same_block_share_it() {
        var manager = new WantManager<String>();
        manager.connected(Peers.id(1), 0);
        manager.want("a", Peers.cid(1), 0);
        manager.want("b", Peers.cid(1), 0);
        assertThat(manager.takeNews(Peers.id(1)))
                .singleElement()
                .satisfies(want -> assertThat(want.type()).isEqualTo(Want.Type.BLOCK));
        manager.closed("a");
        assertThat(manager.takeNews(Peers.id(1))).isEmpty();
        assertThat(manager.received(Peers.id(1), Peers.cid(1).hash(), 10, 5).sessions())
                .containsExactly("b");
        assertThat(manager.isBusy()).isFalse();
    }

    @Test
    void what_nobody_wants_any_more_is_cancelled() {
        var manager = new WantManager<String>();
        manager.connected(Peers.id(1), 0);
        manager.want("a", Peers.cid(1), 0);
        manager.takeNews(Peers.id(1));
        manager.closed("a");
        assertThat(manager.takeNews(Peers.id(1))).containsExactly(Want.cancel(Peers.cid(1)));
        assertThat(manager.received(Peers.id(1), Peers.cid(1).hash(), 10, 5).verdict())
                .isEqualTo(Verdict.LATE);
    }

    @Test
    void others_are_looked_for_after_half_a_second_or_when_all_said_no() {
        var manager = new WantManager<String>();
        manager.connected(Peers.id(1), 0);
        manager.connected(Peers.id(2), 0);
        manager.want("a", Peers.cid(1), 0);
        manager.tick(400_000_000L);
        assertThat(manager.takeToFind()).isEmpty();
        manager.tick(500_000_000L);
        assertThat(manager.takeToFind()).containsExactly(Peers.cid(1));
        manager.want("a", Peers.cid(2), 500_000_000L);
        manager.received(Peers.id(1), new Presence(Peers.cid(2), false), 510_000_000L);
        manager.received(Peers.id(2), new Presence(Peers.cid(2), false), 510_000_000L);
        manager.tick(520_000_000L);
        assertThat(manager.takeToFind()).containsExactly(Peers.cid(2));
        assertThat(manager.story(Peers.cid(2).hash())).contains(Peers.id(1) + " does not have it");
    }

    @Test
    void who_sent_three_false_blocks_is_not_asked_for_ten_minutes() {
        var manager = new WantManager<String>();
        for (int i = 0; i < 3; i++) {
            manager.connected(Peers.id(1), 0);
            assertThat(manager.received(Peers.id(1), Peers.cid(i).hash(), 10, 0).verdict())
                    .isEqualTo(Verdict.FALSE);
        }
        manager.connected(Peers.id(1), 599_000_000_000L);
        assertThat(manager.knows(Peers.id(1))).isFalse();
        manager.connected(Peers.id(1), 600_000_000_000L);
        assertThat(manager.knows(Peers.id(1))).isTrue();
    }
}
