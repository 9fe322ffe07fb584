package network.mycelium.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class TestGuestTest {
    @Test
    void the_directory_is_the_last_line_of_the_output() throws IOException {
        assertThat(TestGuest.build("sh", "-c", "echo warning >&2; echo /guest")).hasToString("/guest");
    }

    @Test
    void a_missing_program_skips_the_test() {
        String script = "echo 'gcc is missing; scripts/test-needs installs it' >&2; exit 1";
        assertThatThrownBy(() -> TestGuest.build("sh", "-c", script)).isInstanceOf(TestAbortedException.class);
    }

    @Test
    void any_other_failure_fails_it() {
        assertThatThrownBy(() -> TestGuest.build("sh", "-c", "echo 'guest.c:3: error' >&2; exit 1"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("guest.c:3: error");
    }
}
