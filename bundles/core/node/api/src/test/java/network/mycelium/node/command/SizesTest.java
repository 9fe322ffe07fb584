package network.mycelium.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SizesTest {
    @ParameterizedTest
    @CsvSource({
        "500, 500",
        "1.5g, 1610612736",
        "1Gi, 1073741824",
        "64K, 65536",
        "10GB, 10737418240",
        "1 MiB, 1048576",
        "2t, 2199023255552"
    })
    void sizes_are_read_as_people_write_them(String text, long bytes) {
        assertThat(Sizes.parse(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "ten", "10 apples", "99999999999999T", "1.5"})
    void what_is_no_size_is_refused(String text) {
        assertThatThrownBy(() -> Sizes.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void sizes_are_shown_in_their_largest_unit() {
        assertThat(Sizes.text(0)).isEqualTo("0 B");
        assertThat(Sizes.text(1023)).isEqualTo("1023 B");
        assertThat(Sizes.text(1536)).isEqualTo("1.5 KiB");
        assertThat(Sizes.text(10L << 30)).isEqualTo("10 GiB");
        assertThat(Sizes.text(Long.MAX_VALUE)).isEqualTo("8 EiB");
    }
}
