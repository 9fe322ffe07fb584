package network.mycelium.node.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfirmationTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private void require(String input, Object... options) throws Exception {
        var in = new ByteArrayInputStream(input.getBytes(UTF_8));
        Arguments arguments = Arguments.parse(options, 0, 0, Set.of("--yes", "--json"), Set.of(), in);
        Confirmation.require("db is deleted.", arguments, new PrintStream(out, true, UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"y\n", " YES \r\n"})
    void the_caller_sees_the_loss_and_agrees(String answer) throws Exception {
        require(answer);
        assertThat(out.toString(UTF_8)).isEqualTo("db is deleted.\nContinue? [y/N] ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "n\n", "yesterday\n"})
    void any_other_answer_is_a_refusal(String answer) {
        assertThatThrownBy(() -> require(answer))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith("Nothing was changed. Add --yes");
    }

    @Test
    void yes_shows_the_loss_without_a_question() throws Exception {
        require("", "--yes");
        assertThat(out.toString(UTF_8)).isEqualTo("db is deleted.\n");
    }

    @Test
    void json_requires_yes_and_prints_nothing() throws Exception {
        assertThatThrownBy(() -> require("y\n", "--json")).hasMessageStartingWith("db is deleted.\nNothing was");
        require("", "--json", "--yes");
        assertThat(out.size()).isZero();
    }
}
