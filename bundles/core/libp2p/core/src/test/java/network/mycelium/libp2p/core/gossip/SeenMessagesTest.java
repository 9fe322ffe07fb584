package network.mycelium.libp2p.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SeenMessagesTest {
    private static final long RECENT = 1000;
    private static final long LONG = SeenMessages.LONG.toMillis();

    private final SeenMessages seen = new SeenMessages(new ExpiringSet(RECENT, 1 << 20, 1L << 30), 42);

    @Test
    void what_came_is_recent_for_a_moment_and_known_for_at_least_half_an_hour() {
        seen.expire(0);
        seen.add("a", 0);
        assertThat(seen.isRecent("a")).isTrue();
        seen.expire(RECENT + 1);
        assertThat(seen.isRecent("a")).isFalse();
        assertThat(seen.contains("a")).isTrue();
        assertThat(seen.contains("b")).isFalse();
        seen.expire(LONG);
        assertThat(seen.contains("a")).isTrue();
        seen.expire(2 * LONG);
        assertThat(seen.contains("a")).isFalse();
    }

    @Test
    void however_many_come_the_last_ones_are_known_and_the_first_forgotten() {
        int count = 4 * SeenMessages.MAX;
        for (int i = 0; i < count; i++) {
            seen.add("author" + i, 0);
            if (i % 1000 == 0) {
                seen.expire(0);
            }
        }
        seen.expire(RECENT + 1);
        for (int i = 0; i < SeenMessages.MAX; i++) {
            assertThat(seen.contains("author" + (count - 1 - i))).isTrue();
            assertThat(seen.contains("author" + i)).isFalse();
            assertThat(seen.contains("nobody" + i)).isFalse();
        }
    }
}
