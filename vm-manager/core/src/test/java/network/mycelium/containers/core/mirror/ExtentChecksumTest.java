package network.mycelium.containers.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExtentChecksumTest {
    private static OptionalInt majority(int own, int... others) {
        return new ExtentChecksum(1, own)
                .majority(IntStream.of(others)
                        .mapToObj(value -> new ExtentChecksum(1, value))
                        .toList());
    }

    @Test
    void most_copies_decide_and_a_tie_decides_nothing() {
        assertThat(majority(5)).hasValue(5);
        assertThat(majority(5, 5, 6)).hasValue(5);
        assertThat(majority(5, 6, 6)).hasValue(6);
        assertThat(majority(5, 6)).isEmpty();
    }

    @Test
    void a_copy_that_is_unreadable_or_got_other_writes_has_no_vote() {
        assertThat(majority(0, 6)).hasValue(6);
        assertThat(majority(0)).isEmpty();
        assertThat(new ExtentChecksum(1, 5).majority(List.of(new ExtentChecksum(2, 6), new ExtentChecksum(2, 6))))
                .hasValue(5);
    }
}
