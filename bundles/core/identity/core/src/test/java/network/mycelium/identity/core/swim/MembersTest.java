package network.mycelium.identity.core.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Version;
import org.junit.jupiter.api.Test;

class MembersTest {
    private final Members members = new Members();

    private static Alive word(long place, long incarnation) {
        return new Alive(place, new Version(1, incarnation), new byte[0], Optional.of(new byte[0]), new byte[0]);
    }

    @Test
    void the_nearest_on_a_ring_are_found_over_its_end_and_none_twice() {
        for (long place : new long[] {-1, 1, 5, 3, -3}) {
            members.put(word(place, 1));
        }
        assertThat(members.all()).extracting(Alive::place).containsExactly(1L, 3L, 5L, -3L, -1L);
        assertThat(members.around(-1, 2, place -> true)).containsExactly(1L, 3L, -3L, 5L);
        assertThat(members.around(-1, 1, place -> place != 1)).containsExactly(3L, -3L);
        assertThat(members.around(4, 5, place -> true)).containsExactlyInAnyOrder(1L, 3L, 5L, -3L, -1L);
    }

    @Test
    void what_two_nodes_know_has_one_sum_in_whatever_order_they_learned_it() {
        var random = new Random(3);
        List<Alive> words = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            words.add(word(random.nextLong(), random.nextInt(5)));
        }
        words.forEach(members::put);
        var others = new Members();
        words.forEach(one -> others.put(word(one.place(), 9)));
        others.mark(words.getFirst().place(), true);
        others.mark(words.getFirst().place(), false);
        assertThat(others.sum()).isNotEqualTo(members.sum());
        Collections.shuffle(words, random);
        words.forEach(others::put);
        assertThat(others.sum()).isEqualTo(members.sum());
        others.mark(words.getLast().place(), true);
        assertThat(others.sum()).isNotEqualTo(members.sum());
        words.forEach(one -> members.remove(one.place()));
        assertThat(members.sum()).isEqualTo(new Members().sum());
        assertThat(members.size()).isZero();
    }

    @Test
    void members_are_bounded() {
        for (int i = 0; i < Members.MAX; i++) {
            assertThat(members.put(word(i, 1))).isTrue();
        }
        assertThat(members.put(word(-1, 1))).isFalse();
        assertThat(members.put(word(7, 2))).isTrue();
    }
}
