package network.mycelium.ipfs.core.bitswap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.ipfs.core.bitswap.DecisionEngine.Answer;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class DecisionEngineTest {
    private static final PeerId ONE = Peers.id(1);
    private static final PeerId TWO = Peers.id(2);
    private static final int BLOCK = 256 << 10;

    private final DecisionEngine engine = new DecisionEngine();

    private void want(PeerId peer, int size, Want... wants) {
        for (Cid cid : engine.received(peer, List.of(wants), false)) {
            if (size < 0) {
                engine.missing(peer, cid);
            } else {
                engine.found(peer, cid, size);
            }
        }
    }

    private Answer next() {
        return engine.next(0).orElseThrow();
    }

    private static Want[] blocks(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> Want.block(Peers.cid(i), 1_000_000 - i))
                .toArray(Want[]::new);
    }

    @Test
    void who_wants_little_is_not_delayed_by_who_wants_much() {
        want(ONE, BLOCK, blocks(0, 1_000));
        for (int i = 0; i < 20; i++) {
            engine.sent(next());
        }
        want(TWO, BLOCK, blocks(0, 4));
        List<PeerId> turns = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            Answer answer = next();
            turns.add(answer.peer());
            engine.sent(answer);
        }
        assertThat(turns.stream().filter(TWO::equals)).hasSize(4);
        assertThat(turns.subList(0, 4)).contains(ONE, TWO);
    }

    @Test
    void a_peer_that_does_not_read_has_a_mebibyte_outstanding_at_most() {
        want(ONE, BLOCK, blocks(0, 100));
        int bytes = 0;
        for (var answer = engine.next(0); answer.isPresent(); answer = engine.next(0)) {
            bytes += answer.get().bytes();
        }
        assertThat(bytes).isEqualTo(1 << 20);
    }

    @Test
    void higher_priorities_come_first_and_what_is_cancelled_does_not_come() {
        want(ONE, BLOCK, Want.block(Peers.cid(1), 1), Want.block(Peers.cid(2), 9), Want.block(Peers.cid(3), 5));
        want(ONE, BLOCK, Want.cancel(Peers.cid(3)));
        assertThat(next().blocks()).extracting(Want::cid).containsExactly(Peers.cid(2));
        assertThat(next().blocks()).extracting(Want::cid).containsExactly(Peers.cid(1));
        assertThat(engine.next(0)).isEmpty();
        assertThat(engine.wants(ONE)).isEmpty();
    }

    @Test
    void who_asks_whether_a_block_is_here_is_told_or_gets_a_small_one() {
        want(ONE, 5_000, Want.have(Peers.cid(1), 1));
        want(ONE, 1_024, Want.have(Peers.cid(2), 1));
        want(ONE, -1, Want.have(Peers.cid(3), 1));
        Answer answer = next();
        assertThat(answer.blocks()).extracting(Want::cid).containsExactly(Peers.cid(2));
        assertThat(answer.presences())
                .containsExactlyInAnyOrder(new Presence(Peers.cid(1), true), new Presence(Peers.cid(3), false));
        assertThat(engine.wants(ONE)).containsExactly(Peers.cid(3));
    }

    @Test
    void a_block_that_comes_later_goes_to_all_who_still_want_it() {
        want(ONE, -1, Want.block(Peers.cid(1), 1));
        want(TWO, -1, new Want(Peers.cid(1), 1, false, Want.Type.BLOCK, false));
        engine.sent(next());
        assertThat(engine.next(0)).as("the other one did not ask to be told no").isEmpty();
        assertThat(engine.arrived(Peers.cid(1).hash(), 10)).isTrue();
        assertThat(List.of(next().peer(), next().peer())).containsExactlyInAnyOrder(ONE, TWO);
        assertThat(engine.arrived(Peers.cid(1).hash(), 10)).isFalse();
    }

    @Test
    void a_block_that_comes_while_it_is_looked_for_is_not_overlooked() {
        List<Cid> unknown = engine.received(ONE, List.of(Want.block(Peers.cid(1), 1)), false);
        engine.arrived(Peers.cid(1).hash(), 10);
        engine.missing(ONE, unknown.getFirst());
        assertThat(next().blocks()).hasSize(1);
    }

    @Test
    void of_a_flood_of_wants_the_latest_are_remembered_and_what_is_here_is_not_pushed_out() {
        want(ONE, BLOCK, Want.block(Peers.cid(0), 1));
        for (int i = 1; i < 20_000; i++) {
            want(ONE, -1, new Want(Peers.cid(i), 2, false, Want.Type.BLOCK, false));
        }
        assertThat(engine.wants(ONE)).hasSize(DecisionEngine.MAX_WANTS);
        assertThat(engine.wants(ONE).containsAll(List.of(Peers.cid(0), Peers.cid(19_999))))
                .isTrue();
        for (int peer = 3; peer < 200; peer++) {
            want(Peers.id(peer), -1, blocks(0, 2_000));
        }
        assertThat(IntStream.range(3, 200)
                        .map(peer -> engine.wants(Peers.id(peer)).size())
                        .sum())
                .isLessThan(200_000);
    }

    @Test
    void who_was_too_slow_rests() {
        engine.rest(ONE, 10);
        want(ONE, BLOCK, Want.block(Peers.cid(1), 1));
        assertThat(engine.next(9)).isEmpty();
        assertThat(engine.next(10)).isPresent();
    }

    @Test
    void whatever_is_said_each_peer_gets_what_it_wants_last_and_nothing_else() {
        Seeds.each(50, seed -> {
            var random = new Random(seed);
            var under = new DecisionEngine();
            Map<PeerId, Map<Cid, Want>> wanted = new HashMap<>();
            List<Answer> onTheWay = new ArrayList<>();
            for (int step = 0; step < 2_000; step++) {
                PeerId peer = Peers.id(random.nextInt(5));
                Map<Cid, Want> own = wanted.computeIfAbsent(peer, any -> new HashMap<>());
                Cid cid = Peers.cid(random.nextInt(60));
                switch (random.nextInt(5)) {
                    case 0 -> {
                        Want want = Want.block(cid, random.nextInt(5));
                        own.put(cid, want);
                        under.received(peer, List.of(want), false).forEach(one -> under.found(peer, one, 9_000));
                    }
                    case 1 -> {
                        own.remove(cid);
                        under.received(peer, List.of(Want.cancel(cid)), false);
                    }
                    case 2 -> {
                        if (random.nextInt(20) == 0) {
                            own.clear();
                            under.gone(peer);
                        }
                    }
                    case 3 ->
                        under.next(step).ifPresent(answer -> {
                            onTheWay.add(answer);
                            answer.blocks()
                                    .forEach(want -> assertThat(
                                                    wanted.get(answer.peer()).remove(want.cid()))
                                            .isNotNull());
                        });
                    default -> {
                        if (!onTheWay.isEmpty()) {
                            under.sent(onTheWay.remove(random.nextInt(onTheWay.size())));
                        }
                    }
                }
            }
            wanted.forEach(
                    (peer, own) -> assertThat(under.wants(peer)).containsExactlyInAnyOrderElementsOf(own.keySet()));
        });
    }
}
