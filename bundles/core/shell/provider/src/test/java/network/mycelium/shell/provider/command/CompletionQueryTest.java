package network.mycelium.shell.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class CompletionQueryTest {
    /// Is there when the machine goes on, and the time of who waits is over then.
    private static final class Late extends CompletableFuture<String> {
        @Override
        public String get(long time, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            if (complete("greeter")) {
                throw new TimeoutException();
            }
            return super.get(time, unit);
        }
    }

    @Test
    void who_types_while_the_machine_stands_still_has_his_answer_when_it_goes_on() throws Exception {
        assertThat(CompletionQuery.await(new Late())).isEqualTo("greeter");
    }

    @Test
    void a_question_that_fails_ends_no_typing() {
        assertThat(CompletionQuery.<String>ask(
                        "names",
                        () -> {
                            throw new IllegalStateException("broken");
                        },
                        "none"))
                .isEqualTo("none");
    }
}
