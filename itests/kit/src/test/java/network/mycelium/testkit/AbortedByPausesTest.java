package network.mycelium.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class AbortedByPausesTest {
    @Test
    void a_failure_stays_a_failure() {
        var failure = new AssertionError("two holders");
        assertThatThrownBy(() -> new AbortedByPauses().handleTestExecutionException(null, failure))
                .isSameAs(failure);
    }
}
