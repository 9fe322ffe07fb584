package network.mycelium.support.protobuf;

import static network.mycelium.support.protobuf.ProtoValues.bounded;
import static network.mycelium.support.protobuf.ProtoValues.constant;
import static network.mycelium.support.protobuf.ProtoValues.nonNegative;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.DayOfWeek;
import org.junit.jupiter.api.Test;

class ProtoValuesTest {
    @Test
    void a_bound_is_inclusive() {
        assertThat(bounded("port", 0, 9)).isZero();
        assertThat(bounded("port", 9, 9)).isEqualTo(9);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> bounded("port", 10, 9))
                .withMessage("Invalid port 10: expected 0 to 9");
    }

    @Test
    void an_unsigned_number_with_its_highest_bit_is_rejected() {
        assertThat(nonNegative("size", Integer.MAX_VALUE)).isEqualTo(Integer.MAX_VALUE);
        assertThat(nonNegative("size", Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> nonNegative("size", -1))
                .withMessage("Invalid size 4294967295: expected 0 to 2147483647");
        assertThatIllegalArgumentException().isThrownBy(() -> nonNegative("size", -1L));
    }

    @Test
    void an_unknown_enum_number_is_rejected() {
        assertThat(constant("day", DayOfWeek.values(), 6)).isEqualTo(DayOfWeek.SUNDAY);
        assertThatIllegalArgumentException().isThrownBy(() -> constant("day", DayOfWeek.values(), 7));
        assertThatIllegalArgumentException().isThrownBy(() -> constant("day", DayOfWeek.values(), -1));
    }
}
