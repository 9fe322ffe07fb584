package network.mycelium.identity.core.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Suspicion;
import network.mycelium.identity.core.swim.message.Version;
import org.junit.jupiter.api.Test;

class SuspicionsTest {
    private static final Version FIRST = new Version(1, 1);

    private final Neighbour from = new Neighbour(99, new Lateness(), 0);

    /// Of 21 members, where 6 to 10 and 12 to 16 watch 11.
    static Suspicions suspicions() {
        var members = new Members();
        for (long place = 1; place <= 21; place++) {
            members.put(new Alive(place, FIRST, new byte[0], Optional.empty(), new byte[0]));
        }
        return new Suspicions(1, Timing.DEFAULT, members, new Signatures() {
            @Override
            public byte[] sign(String domain, byte[] payload) {
                return new byte[] {1};
            }

            @Override
            public boolean isMember(long place) {
                return place <= 21;
            }

            @Override
            public boolean verify(String domain, long signer, byte[] payload, byte[] signature) {
                return signature.length == 1;
            }
        });
    }

    private static Suspicion by(long... places) {
        Map<Long, byte[]> confirmations = new HashMap<>();
        for (long place : places) {
            confirmations.put(place, new byte[] {1});
        }
        return new Suspicion(11, FIRST, confirmations);
    }

    @Test
    void most_watchers_make_a_member_suspected_and_time_makes_it_dead() {
        Suspicions all = suspicions();
        assertThat(all.watchers(11)).containsExactlyInAnyOrder(6L, 7L, 8L, 9L, 10L, 12L, 13L, 14L, 15L, 16L);
        all.take(by(6, 7, 8, 9, 10), from, 0);
        assertThat(all.state(11)).isEqualTo(Liveness.ALIVE);
        all.take(by(12), from, 1000);
        assertThat(all.state(11)).isEqualTo(Liveness.SUSPECTED);
        all.look(9_999);
        assertThat(all.state(11)).isEqualTo(Liveness.SUSPECTED);
        all.look(10_000);
        assertThat(all.state(11)).isEqualTo(Liveness.RELEASED);
        assertThat(all.look(11_999)).isFalse();
        assertThat(all.look(12_000)).isTrue();
        assertThat(all.state(11)).isEqualTo(Liveness.DEAD);
        all.end(11);
        assertThat(all.state(11)).isEqualTo(Liveness.ALIVE);
    }

    @Test
    void the_fewer_confirm_it_the_longer_it_takes() {
        long before = 0;
        for (long[] few : new long[][] {{6, 7, 8, 9, 10}, {6, 7, 8}, {6}}) {
            Suspicions all = suspicions();
            all.take(by(few), from, 0);
            long dead = 0;
            while (!all.look(dead)) {
                dead += 100;
            }
            assertThat(dead)
                    .isGreaterThan(Math.max(before, Timing.DEFAULT.soonest()))
                    .isLessThan(30_000);
            before = dead;
        }
    }

    @Test
    void neither_order_nor_repetition_matters() {
        var random = new Random(11);
        for (int round = 0; round < 200; round++) {
            List<Suspicion> told = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                told.add(by(random.nextLong(6, 11), random.nextLong(12, 17)));
            }
            Suspicions one = suspicions();
            told.forEach(each -> one.take(each, from, 0));
            told.add(told.getFirst());
            Collections.shuffle(told, random);
            Suspicions other = suspicions();
            told.forEach(each -> other.take(each, from, 0));
            assertThat(other.state(11)).isEqualTo(one.state(11));
        }
    }

    @Test
    void words_that_are_old_or_of_no_member_count_nothing() {
        Suspicions all = suspicions();
        var old = new Suspicion(11, new Version(0, 9), by(6, 7, 8, 9, 10, 12).confirmations());
        assertThat(all.take(old, from, 0)).isEmpty();
        assertThat(all.take(by(50, 51, 52, 11), from, 0)).isEmpty();
        assertThat(all.get(11)).isEmpty();
        assertThat(from.forged).isZero();
    }

    @Test
    void a_flood_of_confirmations_by_others_is_bounded_and_takes_no_watchers_place() {
        Suspicions all = suspicions();
        all.take(by(1, 2, 3, 4, 5, 17, 18, 19, 20, 21), from, 0);
        assertThat(all.state(11)).isEqualTo(Liveness.ALIVE);
        all.take(by(6, 7, 8, 9, 10, 12), from, 0);
        assertThat(all.state(11)).isEqualTo(Liveness.SUSPECTED);
    }

    @Test
    void while_this_node_stood_still_no_time_passed_for_others() {
        Suspicions all = suspicions();
        all.take(by(6, 7, 8, 9, 10, 12), from, 0);
        all.excuse(5000);
        all.look(14_000);
        assertThat(all.state(11)).isEqualTo(Liveness.SUSPECTED);
    }
}
