package network.mycelium.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@ExtendWith(Patience.class)
class PatienceTest {
    private final AtomicInteger polls = new AtomicInteger();

    static List<Callable<Object>> notThereYet() {
        return List.of(
                () -> {
                    throw new ConnectException("refused");
                },
                () -> new NodeProcess.Answer(78, "", "not loaded").ok(),
                () -> List.of().getFirst(),
                () -> new JSONObject("{}").getString("state"),
                () -> new JSONObject("{\"state\":null}").getString("state"));
    }

    static List<Callable<Object>> broken() {
        return List.of(
                () -> Integer.parseInt("many"),
                () -> new JSONObject("no JSON"),
                () -> new JSONObject("{\"state\":1}").getString("state"),
                () -> assertThat(List.of("one", "other")).as("holders").hasSize(1));
    }

    private void awaitAfter(Callable<Object> firstPoll) {
        await().until(() -> polls.incrementAndGet() > 1 || firstPoll.call() == null);
    }

    @ParameterizedTest
    @MethodSource("notThereYet")
    void what_is_not_there_yet_is_polled_again(Callable<Object> firstPoll) {
        awaitAfter(firstPoll);

        assertThat(polls).hasValue(2);
    }

    @ParameterizedTest
    @MethodSource("broken")
    void any_other_failure_ends_the_wait_at_once(Callable<Object> firstPoll) {
        assertThatThrownBy(() -> awaitAfter(firstPoll)).isNotNull();

        assertThat(polls).hasValue(1);
    }

    @Test
    void a_failed_command_reports_its_exit_code_and_output() {
        assertThatThrownBy(() -> new NodeProcess.Answer(1, "out", "why ").ok()).hasMessage("exit 1: why out");
    }
}
