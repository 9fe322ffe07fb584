package network.mycelium.shell.provider.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.ValueType;
import network.mycelium.shell.provider.TestGroup;
import network.mycelium.shell.provider.TestShell;
import network.mycelium.shell.provider.command.Commands;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NextWordsTest {
    @TempDir
    Path home;

    private TestShell shell;

    @BeforeEach
    void start() {
        shell = new TestShell(home);
        new TestGroup(
                        "component",
                        (name, a, out) -> null,
                        List.of(
                                Command.of("load", "NAME [--force]", "", 1, 1).flags("--force"),
                                Command.of("list", "", "", 0, 0)))
                .has("NAME", "greeter", "ssh")
                .register(shell);
        shell.add(new NextWords(new Commands(shell.context), () -> shell.groups));
    }

    /// What may stand in place of the last of these words.
    private List<String> next(String... typed) {
        List<String> words = new ArrayList<>(List.of("words", "--"));
        words.addAll(List.of(typed));
        TestShell.Answer answer = shell.run(TestShell.OPERATOR, words.toArray(String[]::new));
        assertThat(answer.exit()).as(answer.err()).isZero();
        return answer.out().lines().toList();
    }

    @Test
    void other_shells_learn_what_tab_offers_in_this_one() {
        assertThat(next("comp")).containsExactly("component");
        assertThat(next("component", "")).containsExactly("list", "load");
        assertThat(next("component", "load", "g")).containsExactly("greeter");
        assertThat(next("component", "load", "greeter", "--f")).containsExactly("--force");
        assertThat(next("nothing", "")).isEmpty();
        assertThat(shell.run(TestShell.OPERATOR, "words", "--json").out()).contains("\"component\"", "\"words\"");
    }

    @Test
    void a_declaration_completes_subcommands_keywords_and_options() {
        shell.add(() -> CommandList.of(
                "ipfs",
                Command.named("pin", "Manage pins")
                        .subcommand(Command.named("add", "Add a pin")
                                .argument("MODE", ValueType.keyword("direct", "recursive"), "The mode")
                                .option("--class CLASS", ValueType.keyword("hot", "cold"), "The class")
                                .runs(a -> ""))
                        .subcommand(Command.named("ls", "List pins").runs(a -> ""))
                        .build()));

        assertThat(next("ipfs", "pin", "")).containsExactly("--help", "--json", "add", "ls");
        assertThat(next("ipfs", "pin", "add", "--class", "")).containsExactly("cold", "hot");
        assertThat(next("ipfs", "pin", "add", "--class", "hot", ""))
                .containsExactly("--help", "--json", "direct", "recursive");
        assertThat(next("ipfs", "pin", "ls", "--c")).isEmpty();
    }

    @Test
    void nobody_elsewhere_learns_them() {
        assertThat(shell.run(TestShell.member(Access.STANDARD), "words").exit()).isNotZero();
    }
}
