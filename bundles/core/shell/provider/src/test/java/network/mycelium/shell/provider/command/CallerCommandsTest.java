package network.mycelium.shell.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.CommandRunner.Answer;
import network.mycelium.node.command.CommandRunner.Caller;
import network.mycelium.node.command.CommandRunner.End;
import network.mycelium.node.command.CommandRunner.Limits;
import network.mycelium.node.command.Table;
import network.mycelium.shell.provider.TestGroup;
import network.mycelium.shell.provider.TestShell;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What callers get who come by another way than a shell.
class CallerCommandsTest {
    private static final Limits LIMITS = new Limits(Duration.ofSeconds(30), 64 << 10);

    @TempDir
    Path home;

    private TestShell shell;
    private CallerCommands commands;

    @BeforeEach
    void begin() {
        shell = new TestShell(home);
        commands = new CallerCommands(shell.shell, shell.groups);
    }

    private static Caller caller(Access access) {
        return new Caller("dashboard", "token ab12", access);
    }

    private Answer run(Access access, String... words) {
        return commands.run(List.of(words), caller(access), LIMITS);
    }

    private TestGroup group(TestGroup.Runner runner, String... names) {
        return new TestGroup(
                        "test",
                        runner,
                        List.of(names).stream()
                                .map(name -> Command.of(name, "[WORD]", "", 0, 1))
                                .toList())
                .allow(Access.READ_ONLY, names)
                .register(shell);
    }

    @Test
    void the_answer_is_the_json_that_the_shell_gives() {
        group((name, a, out) -> Table.of("name", "of").row(name, a.word(0)), "list");
        assertThat(run(Access.READ_ONLY, "test", "list", "it"))
                .isEqualTo(new Answer(End.BY_ITSELF, 0, "[{\"name\":\"list\",\"of\":\"it\"}]", ""));
    }

    @Test
    void who_may_not_is_told_in_json_what_it_takes_and_nothing_is_done() {
        var done = new CountDownLatch(1);
        new TestGroup(
                        "test",
                        (name, a, out) -> {
                            done.countDown();
                            return "";
                        },
                        List.of(Command.of("harm", "", "", 0, 0)))
                .register(shell);
        Answer answer = run(Access.STANDARD, "test", "harm");
        assertThat(answer.exit()).isEqualTo(1);
        assertThat(answer.error())
                .isEqualTo(
                        "{\"error\":\"dashboard has standard access; test:harm requires full. `help` lists the access that each command requires.\"}");
        assertThat(done.getCount()).isOne();
    }

    @Test
    void the_key_of_the_node_and_its_machine_are_not_for_callers_whatever_their_access() {
        new TestGroup(
                        "strict",
                        (name, a, out) -> "",
                        List.of(Command.of("sign", "", "", 0, 0), Command.of("read", "", "", 0, 0)))
                .usesKey("sign")
                .localOnly("read")
                .register(shell);
        assertThat(run(Access.FULL, "strict", "sign").error()).contains("uses the key of this node");
        assertThat(run(Access.FULL, "strict", "read").error()).contains("own shell only");
    }

    @Test
    void what_changes_something_is_on_record_with_the_callers_key() {
        new TestGroup("test", (name, a, out) -> "done", List.of(Command.of("change", "", "", 0, 0))).register(shell);
        assertThat(run(Access.FULL, "test", "change").exit()).isZero();
        assertThat(shell.record)
                .anyMatch(line -> line.contains("token ab12") && line.contains("begun"))
                .anyMatch(line -> line.contains("token ab12") && line.contains("done"));
    }

    @Test
    void words_that_make_no_sense_and_failures_have_their_exit_codes() {
        group(
                (name, a, out) -> {
                    throw new IllegalStateException("It is broken.");
                },
                "fail");
        assertThat(run(Access.FULL, "test", "fail"))
                .isEqualTo(new Answer(End.BY_ITSELF, 1, "", "{\"error\":\"It is broken.\"}"));
        assertThat(run(Access.FULL, "test", "fail", "--more").exit()).isEqualTo(64);
        assertThat(run(Access.FULL, "none", "such").exit()).isEqualTo(64);
    }

    @Test
    void what_takes_too_long_is_cancelled_and_named() {
        group(
                (name, a, out) -> {
                    new CountDownLatch(1).await();
                    return "";
                },
                "wait");
        Answer answer =
                commands.run(List.of("test", "wait"), caller(Access.FULL), new Limits(Duration.ofMillis(50), 1 << 10));
        assertThat(answer.end()).isEqualTo(End.OUT_OF_TIME);
        assertThat(answer.error()).contains("test wait was cancelled");
    }

    @Test
    void an_answer_without_an_end_is_cut_off_and_never_held_in_memory() {
        var read = new int[1];
        group(
                (name, a, out) -> new AbstractList<Map<String, String>>() {
                    @Override
                    public Map<String, String> get(int row) {
                        read[0] = row;
                        return Map.of("text", "x".repeat(1000));
                    }

                    @Override
                    public int size() {
                        return Integer.MAX_VALUE;
                    }
                },
                "all");
        Answer answer = run(Access.FULL, "test", "all");
        assertThat(answer.end()).isEqualTo(End.TOO_LARGE);
        assertThat(answer.error()).contains("The output of test all has more than 65536 bytes");
        assertThat(read[0]).isLessThan(1000);
    }

    @Test
    void a_command_that_two_bundles_have_is_listed_once() {
        group((name, a, out) -> "first", "one", "two");
        group((name, a, out) -> "second", "two", "three");
        new TestGroup("another", (name, a, out) -> "", List.of(Command.of("one", "", "", 0, 0))).register(shell);
        assertThat(commands.commands()).extracting(CommandList::scope).containsExactly("another", "test");
        assertThat(commands.commands().getLast().commands())
                .extracting(Command::name)
                .containsExactly("one", "two", "three");
    }
}
