package network.mycelium.shell.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.shell.Shell;
import network.mycelium.shell.Shell.Origin;
import network.mycelium.shell.Shell.User;
import network.mycelium.shell.provider.TestShell.Answer;
import network.mycelium.shell.provider.command.Help;
import network.mycelium.shell.provider.script.GogoCommands;
import network.mycelium.shell.provider.script.ScriptSession.State;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Gogo's language and commands, and who may use them.
@Timeout(60)
class ScriptTest {
    @TempDir
    Path here;

    private final List<String> loaded = new CopyOnWriteArrayList<>();
    private final CountDownLatch waiting = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private TestShell test;
    private User operator;

    /// Returns its text, as the commands of gogo.command do.
    public static final class Bundles {
        public String lb() {
            return "1|Active|alpha\n2|Resolved|beta\n3|Active|größe\n";
        }
    }

    @BeforeEach
    void register() throws IOException {
        test = new TestShell(here);
        operator = new User("operator", "somebody", Access.FULL, Origin.CONTROL_SOCKET, here);
        var _ = new GogoCommands(test.context);
        test.add(new Help(test.context));
        test.foreign("felix", "lb", new Bundles());
        new TestGroup(
                        "test",
                        (name, a, out) -> switch (name) {
                            case "say" -> String.join("\n", a.words());
                            case "read" -> "read " + a.firstLineOf(a.word(0));
                            case "load" -> loaded.add(a.word(0)) ? null : "";
                            case "wait" -> waitForInterrupt();
                            default -> throw new IllegalStateException("it broke");
                        },
                        List.of(
                                Command.of("say", "TEXT...", "Print text", 0, 100),
                                Command.of("read", "FILE", "", 1, 1),
                                Command.of("load", "NAME", "", 1, 2),
                                Command.of("wait", "", "", 0, 0),
                                Command.of("fail", "", "", 0, 0)))
                .allow(Access.RESTRICTED, "say")
                .register(test);
        Files.writeString(here.resolve("notes"), "one\ntwo\nthree\n");
    }

    private Object waitForInterrupt() throws InterruptedException {
        waiting.countDown();
        try {
            new CountDownLatch(1).await();
            return null;
        } finally {
            interrupted.countDown();
        }
    }

    private Answer eval(String script) {
        return test.run(operator, "eval", script);
    }

    private void prints(String script, String... lines) {
        Answer answer = eval(script);
        assertThat(answer.err()).as(script).isEmpty();
        assertThat(answer.out().lines().map(String::strip)).as(script).containsExactly(lines);
        assertThat(answer.exit()).as(script).isZero();
    }

    @Test
    void pipes_carry_the_output_and_input_of_all_commands() {
        prints("lb | grep Active", "1|Active|alpha", "3|Active|größe");
        prints("test say b a c | sort | head -n 2", "a", "b");
        prints("test:say a b c | tail -n 1", "c");
        prints("echo hello | test read -", "read hello");
        prints("x = (test say a); echo got $x", "got a");
        prints("cat notes | tac", "one two three");
        assertThat(eval("cat notes | wc -l").out()).contains("3");
    }

    @Test
    void grep_selects_as_the_unix_tool_does() {
        prints("grep 'ne|hr' notes", "one", "three");
        prints("grep -c e notes", "2");
        prints("grep -v -n e notes", "2:two");
        prints("grep -i -B 1 TWO notes", "one", "two");
        prints("grep -A 1 -x two notes", "two", "three");
        prints("grep -w one notes notes", "notes:one", "notes:one");
        assertThat(eval("grep four notes")).isEqualTo(new Answer(1, "", ""));
        assertThat(eval("grep '(' notes").exit()).isEqualTo(2);
        assertThat(eval("grep").err()).contains("PATTERN");
    }

    @Test
    void redirection_writes_what_is_printed_and_what_is_returned() throws IOException {
        prints("lb > list; test say x >> list; echo y>>list");
        assertThat(here.resolve("list")).hasContent(new Bundles().lb() + "x\ny");
        prints("each [a b] { test say $it > $it }; test read - < b", "read b");
        prints("echo in | test read - > out; cat out", "read in");
        assertThat(eval("cat nosuch > out").exit()).isEqualTo(1);
        assertThat(eval("lb > no/such/directory").err()).contains("no/such/directory");
    }

    @Test
    void scripts_have_loops_conditions_functions_and_arguments() throws IOException {
        prints("each [a b c] { if { $it equals b } then { continue }; echo $it }", "a", "c");
        prints("if { lb | grep -q beta } { echo yes } else { echo no }", "yes");
        prints("if { lb | grep -q delta } { echo yes } else { echo no }", "no");
        prints("try { test fail } catch { echo caught }", "caught");
        prints("grep four notes || echo none", "none");
        prints("l = new ArrayList; $l add x; $l size", "1");
        Files.writeString(here.resolve("s.gosh"), "# Greets.\ngreet = { echo hello $1 }\ngreet $1\ntest say $2\n");
        prints("source s.gosh you 007", "hello you", "007");
        assertThat(test.run(operator, "gosh", "-c", "echo a").out()).isEqualTo("a\n");
    }

    @Test
    void the_other_usual_commands_work() throws IOException {
        Files.createDirectory(here.resolve("sub"));
        prints("cd sub; pwd", here.resolve("sub").toString());
        prints("cd sub; test read ../notes", "read one");
        prints("type grep", "grep is the command gogo:grep");
        prints("format [a]; sleep 0", "a");
        assertThat(eval("type lb").out()).contains("felix:lb");
        assertThat(eval("ls -l").out()).contains("notes", "sub").doesNotContain("u001b");
        assertThat(eval("x = 1; set x").out()).contains("x");
        assertThat(eval("date '+%Y'").out()).matches("\\d{4}\n");
        assertThat(test.run(operator, "head", "--help").out()).contains("Usage: head");
        assertThat(test.run(operator, "source", "--help").out()).contains("Usage: source FILE");
        assertThat(test.run(operator, "help", "test:say").out()).contains("Print text", "Usage: test say TEXT...");
    }

    @Test
    void a_failure_has_an_exit_status_and_a_message() {
        assertThat(eval("test fail; echo after")).isEqualTo(new Answer(1, "", "it broke\n"));
        assertThat(test.run(operator, "cat", "nosuch"))
                .matches(answer -> answer.exit() == 1 && answer.err().contains(here + "/nosuch"));
        for (String script : List.of("source nosuch", "type nosuch", "nosuch", "echo {", "echo )", "each", "throw x")) {
            Answer answer = eval(script);
            assertThat(answer.exit()).as(script).isNotZero();
            assertThat(answer.err()).as(script).isNotBlank();
        }
    }

    @Test
    void text_stays_text() {
        prints("echo 007 1.10 null 1e3", "007 1.10 null 1e3");
        prints("test say 1.10 1.1 | grep -x 1.10", "1.10");
        prints("echo 'test say > x' \"lb > y\"", "test say > x lb > y");
        prints("x = '$y; test load z'; test say $x | cat", "$y; test load z");
        assertThat(test.run(operator, "echo", "$x;", "(test:load z)", "*", ">", "f")
                        .out())
                .isEqualTo("$x; (test:load z) * > f\n");
        assertThat(loaded).isEmpty();
        assertThat(here.resolve("f")).doesNotExist();
    }

    @Test
    void what_a_script_does_is_on_record_without_secrets() throws IOException {
        Files.writeString(here.resolve("s.gosh"), "lb\neach [a] { test load $it password=s3cret }\n");
        prints("source s.gosh");
        assertThat(test.record)
                .anyMatch(entry -> entry.contains("lb, read from " + here))
                .anyMatch(entry -> entry.contains("test:load a password=..., done"))
                .anyMatch(entry -> entry.contains("gogo:eval 'source s.gosh', done"))
                .noneMatch(entry -> entry.contains("s3cret"));
    }

    @Test
    void a_cancelled_line_ends_its_commands_and_the_next_line_has_its_variables() throws Exception {
        var out = new ByteArrayOutputStream();
        InputStream none = InputStream.nullInputStream();
        try (var scripts = new ConsoleScripts(new State(here, new HashMap<>()))) {
            Shell.Call call = test.shell.beginLine("f = { cat notes }; test wait | cat", scripts, none, out, operator);
            waiting.await();
            call.cancel("Ctrl-C");
            assertThat(call.await()).isEqualTo(Shell.CANCELLED);
            interrupted.await();
            assertThat(test.shell
                            .beginLine("f | grep two", scripts, none, out, operator)
                            .await())
                    .isZero();
        }
        assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("two\n");
    }

    private static List<User> outsiders() {
        return List.of(
                new User("reader", "r", Access.RESTRICTED, Origin.SSH),
                new User("standard", "s", Access.STANDARD, Origin.SSH),
                new User("member", "m", Access.FULL, Origin.MEMBER),
                new User("order", "o", Access.FULL, Origin.ORDER),
                new User("program", "p", Access.FULL, Origin.HTTP_OPERATOR));
    }

    @Test
    void outsiders_cannot_call_a_command_of_gogo() {
        List<String> names = test.shell.commands().all().keySet().stream()
                .filter(name -> name.startsWith("gogo:"))
                .toList();
        assertThat(names).contains("gogo:cat", "gogo:source", "gogo:eval", "gogo:new");
        for (User user : outsiders()) {
            for (String name : names) {
                for (String form : List.of(name, name.substring("gogo:".length()))) {
                    Answer answer = test.run(user, form, here.resolve("notes").toString());
                    assertThat(answer.out()).isEmpty();
                    assertThat(answer.err()).as(form).containsPattern("requires full|own shell only");
                }
            }
        }
    }

    @Test
    void outsiders_at_a_terminal_get_no_language() throws Exception {
        Files.writeString(here.resolve("s.gosh"), "test load sourced\n");
        String lines = String.join(
                "\r",
                "cat %1$s/notes",
                "source %1$s/s.gosh",
                "test say x > %1$s/written",
                "test say < %1$s/notes",
                "test say x | test load piped",
                "test say (test load nested); test load next",
                "each [a] { test load $it }",
                "{ test load closure }",
                "(new java.io.File %1$s/written) createNewFile",
                "exit\r");
        for (User user : outsiders()) {
            var out = new ByteArrayOutputStream();
            try (var keys = new PipedOutputStream();
                    var in = new PipedInputStream(keys, 8192)) {
                keys.write(lines.replace("%1$s", here.toString()).getBytes(StandardCharsets.UTF_8));
                test.shell
                        .open(in, out, new Shell.Screen("dumb", 200, 24), user)
                        .run();
            }
            assertThat(out.toString(StandardCharsets.UTF_8))
                    .contains("no command (new")
                    .doesNotContain("three");
        }
        assertThat(loaded).isEmpty();
        assertThat(here.resolve("written")).doesNotExist();
    }
}
