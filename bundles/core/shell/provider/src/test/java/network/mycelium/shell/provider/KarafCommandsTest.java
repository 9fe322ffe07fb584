package network.mycelium.shell.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.UsageException;
import network.mycelium.shell.provider.TestShell.Answer;
import network.mycelium.shell.provider.script.GogoCommands;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KarafCommandsTest {
    private TestShell test;

    /// Commands that only Gogo knows.
    public static final class Foreign {
        public String lb() {
            return "alpha\nbeta";
        }

        public String tail() {
            return "its own";
        }
    }

    @BeforeEach
    void register(@TempDir Path home) {
        test = new TestShell(home);
        var _ = new GogoCommands(test.context);
        test.foreign("felix", "lb", new Foreign());
        for (String scope : List.of("component", "node", "repo")) {
            List<Command> commands = Stream.of("list", "load", "diag", "log", "config", "search")
                    .map(name -> Command.of(name, "[WORD...]", "", 0, 9).flags("--follow"))
                    .toList();
            new TestGroup(
                            scope,
                            (name, a, _) -> String.join(
                                    " ",
                                    scope,
                                    name,
                                    a.has("--follow") ? "follow" : a.words().toString()),
                            commands)
                    .register(test);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            la; alpha
            bundle:list; alpha
            bundle:list -t 0; alpha
            list; component list []
            bundle:diag 12; component diag [12]
            feature:list; repo search [feature.]
            feature:list -i; component list []
            feature:install shop/1.0.0; component load [karaf.feature.shop@1.0.0]
            log:tail; node log follow
            log:display; node log []
            config:list; node config []
            config:property-set -p a.b KEY x=y; node config [a.b, KEY=x=y]
            """)
    void a_command_runs_its_equivalent_directly_and_in_a_script(String line, String first) {
        for (Answer answer : List.of(
                test.run(TestShell.OPERATOR, line.split(" ")),
                test.run(TestShell.OPERATOR, "eval", line.replace("x=y", "'x=y'") + " | head -n 1"))) {
            assertThat(answer.out().lines()).as(answer.err()).startsWith(first);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            feature:install a b; `component load karaf.feature.NAME`
            feature:install -v; `component load karaf.feature.NAME`
            feature repo-add mvn:a/b/1; `network import SOURCE --feature NAME`
            system:shutdown; `node stop`
            """)
    void what_would_differ_is_only_named(String line, String equivalent) {
        Answer answer = test.run(TestShell.OPERATOR, line.split(" "));

        assertThat(answer.exit()).isEqualTo(UsageException.EXIT);
        assertThat(answer.err()).contains(equivalent);
        assertThat(answer.out()).isEmpty();
    }

    @Test
    void the_equivalent_requires_its_own_access_and_yields_to_a_real_command() {
        assertThat(test.run(TestShell.member(Access.READ_ONLY), "feature:install", "a")
                        .err())
                .contains("component:load requires");

        test.foreign("log", "tail", new Foreign());
        assertThat(test.run(TestShell.OPERATOR, "log:tail").out()).contains("its own");
    }
}
