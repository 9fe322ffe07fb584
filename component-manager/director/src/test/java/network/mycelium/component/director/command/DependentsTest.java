package network.mycelium.component.director.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import network.mycelium.component.Dependents;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.login.CallerStreams;
import network.mycelium.node.login.LoginPlace.Screen;
import org.junit.jupiter.api.Test;

class DependentsTest {
    private static final List<Dependents> SOURCES = List.of(
            component -> component.equals("spores") ? Map.of("containers/db", "it stops") : Map.of(),
            component -> component.equals("spores") ? Map.of("containers/db", "it cannot fail over") : Map.of());

    private static final class Caller extends ByteArrayInputStream implements CallerStreams {
        final ByteArrayOutputStream shown = new ByteArrayOutputStream();
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        private final boolean isTerminal;

        Caller(boolean isTerminal, String typed) {
            super(typed.getBytes(UTF_8));
            this.isTerminal = isTerminal;
        }

        @Override
        public OutputStream out() {
            return shown;
        }

        @Override
        public OutputStream error() {
            return errors;
        }

        @Override
        public Optional<Screen> takeTerminal(Consumer<Screen> resized) {
            return Optional.of(new Screen("xterm", 80, 24)).filter(_ -> isTerminal);
        }

        boolean continues(String component, Object... words) throws IOException {
            try {
                Arguments arguments = Arguments.parse(words, 0, 0, Set.of("--yes"), Set.of(), this);
                Dependents.confirm(SOURCES, component, arguments, new PrintStream(shown, true, UTF_8));
                return true;
            } catch (CommandException _) {
                return false;
            }
        }
    }

    @Test
    void at_a_terminal_only_yes_continues() throws IOException {
        for (var answer : Map.of("y\r", true, "YES\n", true, "\r", false, "n\r", false, "y\003", false, "", false)
                .entrySet()) {
            var caller = new Caller(true, answer.getKey());
            assertThat(caller.continues("spores")).as(answer.getKey()).isEqualTo(answer.getValue());
            assertThat(caller.errors.toString(UTF_8)).contains("containers/db: it stops; it cannot fail over");
        }
    }

    @Test
    void a_script_is_warned_and_continues_with_the_same_output() throws IOException {
        var script = new Caller(false, "n\n");
        assertThat(script.continues("spores")).isTrue();
        assertThat(script.errors.toString(UTF_8)).contains("depend on spores");
        assertThat(script.shown.size()).isZero();
    }

    @Test
    void nobody_is_asked_after_yes_or_without_dependents() throws IOException {
        assertThat(new Caller(true, "").continues("spores", "--yes")).isTrue();
        var caller = new Caller(true, "");
        assertThat(caller.continues("weather")).isTrue();
        assertThat(caller.errors.size()).isZero();
    }
}
