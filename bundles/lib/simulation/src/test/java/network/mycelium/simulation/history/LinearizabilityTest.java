package network.mycelium.simulation.history;

import static network.mycelium.simulation.history.Linearizability.isLinearizable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import network.mycelium.simulation.history.Operation.Kind;
import network.mycelium.simulation.history.Operation.Outcome;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {
    private static Operation write(long value, long from, long to) {
        return new Operation(0, Kind.WRITE, "k", value, 0, Outcome.OK, from, to);
    }

    private static Operation read(long value, long from, long to) {
        return new Operation(1, Kind.READ, "k", value, 0, Outcome.OK, from, to);
    }

    private static Operation cas(long expected, long value, Outcome outcome, long from, long to) {
        return new Operation(2, Kind.CAS, "k", value, expected, outcome, from, to);
    }

    private static Operation unknown(long value, long from) {
        return new Operation(3, Kind.WRITE, "k", value, 0, Outcome.UNKNOWN, from, 0);
    }

    @Test
    void operations_at_the_same_time_may_have_either_order() {
        assertThat(isLinearizable(List.of(write(1, 0, 10), write(2, 0, 10), read(1, 11, 12))))
                .isTrue();
        assertThat(isLinearizable(List.of(write(1, 0, 10), write(2, 0, 10), read(2, 11, 12))))
                .isTrue();
    }

    @Test
    void an_old_value_after_a_newer_one_is_impossible() {
        assertThat(isLinearizable(List.of(write(1, 0, 1), write(2, 2, 3), read(1, 4, 5))))
                .isFalse();
        assertThat(isLinearizable(List.of(write(1, 0, 9), read(1, 1, 2), read(0, 3, 4))))
                .isFalse();
    }

    @Test
    void a_write_of_unknown_outcome_may_happen_late_or_never_but_once() {
        assertThat(isLinearizable(List.of(unknown(1, 0), read(0, 1, 2), read(1, 3, 4))))
                .isTrue();
        assertThat(isLinearizable(List.of(unknown(1, 0), read(0, 1, 2)))).isTrue();
        assertThat(isLinearizable(List.of(unknown(1, 0), read(1, 1, 2), read(0, 3, 4))))
                .isFalse();
        assertThat(isLinearizable(List.of(read(1, 1, 2), unknown(1, 3)))).isFalse();
    }

    @Test
    void a_compare_and_set_tells_the_value_also_when_it_fails() {
        assertThat(isLinearizable(List.of(write(1, 0, 1), cas(1, 2, Outcome.OK, 2, 3), read(2, 4, 5))))
                .isTrue();
        assertThat(isLinearizable(List.of(write(1, 0, 1), cas(1, 2, Outcome.FAILED, 2, 3))))
                .isFalse();
        assertThat(isLinearizable(List.of(write(1, 0, 1), cas(3, 2, Outcome.OK, 2, 3))))
                .isFalse();
    }

    @Test
    void the_operations_are_told_if_there_is_no_order() {
        assertThatThrownBy(() -> Linearizability.check(List.of(write(1, 0, 1), read(7, 2, 3))))
                .hasMessageContaining("not linearizable")
                .hasMessageContaining("value=7");
    }

    /// Every order, tried one by one.
    private static boolean anyOrder(List<Operation> left, long value) {
        if (left.isEmpty()) {
            return true;
        }
        long firstReturn = left.stream().mapToLong(Operation::returned).min().orElseThrow();
        for (Operation next : left) {
            boolean fits = next.kind() == Kind.WRITE || next.value() == value;
            if (next.invoked() <= firstReturn && fits) {
                List<Operation> rest = new ArrayList<>(left);
                rest.remove(next);
                if (anyOrder(rest, next.value())) {
                    return true;
                }
            }
        }
        return false;
    }

    @Test
    void it_agrees_with_trying_every_order() {
        var random = new Random(3);
        int possible = 0;
        for (int run = 0; run < 3_000; run++) {
            List<Operation> history = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                long from = random.nextInt(20);
                long to = from + 1L + random.nextInt(8);
                long value = random.nextInt(1, 3);
                history.add(random.nextBoolean() ? write(value, from, to) : read(value, from, to));
            }
            boolean expected = anyOrder(history, 0);
            assertThat(isLinearizable(history)).as(history.toString()).isEqualTo(expected);
            possible += expected ? 1 : 0;
        }
        assertThat(possible).isBetween(300, 2_700);
    }
}
