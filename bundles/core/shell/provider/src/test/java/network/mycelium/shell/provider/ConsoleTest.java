package network.mycelium.shell.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.LoadableCommands.Loadable;
import network.mycelium.shell.Shell;
import network.mycelium.shell.Shell.Origin;
import network.mycelium.shell.Shell.User;
import network.mycelium.shell.provider.command.CoreCommands;
import network.mycelium.shell.provider.terminal.CommandCompleter;
import org.jline.reader.Candidate;
import org.jline.reader.Parser;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.impl.ExternalTerminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Sessions of people at terminals.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConsoleTest {
    private static final User OWNER = new User("owner", "SHA256:ab/c+d", Access.FULL, Origin.SSH);
    private static final User OTHER = new User("other", "SHA256:other", Access.FULL, Origin.SSH);
    private static final User READER = new User("reader", "SHA256:r", Access.READ_ONLY, Origin.SSH);

    private static final String CTRL_C = "\u0003";

    @TempDir
    Path home;

    private TestShell test;

    @BeforeEach
    void register() {
        test = new TestShell(home);
        new TestGroup(
                        "test",
                        (name, a, out) -> name + " " + a.words(),
                        List.of(Command.of("echo", "", "", 0, 100), Command.of("load", "", "", 0, 100)))
                .allow(Access.READ_ONLY, "echo")
                .register(test);
        test.foreign("felix", "lb", new GogoShellTest.Listing());
    }

    /// Commands as there are, and something that they are about.
    private void node() {
        new TestGroup(
                        "component",
                        (name, a, out) -> name + " " + a.words() + (a.has("--dry-run") ? " dry" : ""),
                        List.of(Command.of("load", "NAME[@VERSIONS] [--dry-run] [--force]", "", 1, 1)
                                .flags("--dry-run", "--force")))
                .allow(Access.STANDARD, "load")
                .has("NAME", "greeter")
                .register(test);
        new TestGroup(
                        "network",
                        (name, a, out) -> name + " " + a.words() + " " + a.option("--access", ""),
                        List.of(
                                Command.of("promote", "NODE ROLE", "", 2, 2),
                                Command.of("invite", "[--access LEVEL]", "", 0, 0)
                                        .valued("--access")))
                .has("NODE", "cellar", "\u001b[2J")
                .has("--access", "read-only", "full")
                .register(test);
    }

    @Test
    void tab_ends_commands_options_and_the_names_of_what_there_is() throws Exception {
        node();
        assertThat(session(OWNER, "comp\tlo\tgr\t--dr\t\r\u0004")).contains("load [greeter] dry");
        assertThat(session(OWNER, "network promote cel\tx\r\u0004")).contains("promote [cellar, x]");
        assertThat(session(OWNER, "network invite --acc\tread\t\r\u0004")).contains("invite [] read-only");
        assertThat(session(OWNER, "test:ec\tx\r\u0004")).contains("echo [x]");
    }

    @Test
    void the_prompt_appears_while_the_node_starts_and_what_is_typed_waits_for_the_commands() throws Exception {
        test = new TestShell(home, 0);
        var out = new ByteArrayOutputStream();
        var typed = new PipedOutputStream();
        try (var terminal =
                new ExternalTerminal("early", "xterm", new PipedInputStream(typed), out, StandardCharsets.UTF_8)) {
            typed.write("component lo\tgreeter\nexit\n".getBytes(StandardCharsets.UTF_8));
            Thread session = Thread.ofPlatform().start(() -> test.shell.interact(terminal, OWNER, _ -> {}));
            await().until(() -> out.toString(StandardCharsets.UTF_8).contains("mycelium> component lo"));

            node();
            test.boot.bind(new CoreCommands() {});
            session.join();
        }
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("load [greeter]");
    }

    @Test
    void tab_tells_nobody_what_he_may_not_do_and_no_name_that_steers_a_terminal() throws Exception {
        node();
        assertThat(candidates(READER, "component load ")).isEmpty();
        assertThat(candidates(READER, "network ")).isEmpty();
        assertThat(candidates(READER, "")).contains("test").doesNotContain("network");
        assertThat(candidates(OWNER, "network promote ")).contains("cellar").noneMatch(name -> name.contains("\u001b"));
        assertThat(candidates(OWNER, "component load greeter ")).contains("--dry-run", "--force", "--json", "--help");
        assertThat(candidates(OWNER, "component load greeter --force ")).doesNotContain("--force");
        assertThat(candidates(OWNER, "felix lb ")).isEmpty();
    }

    private List<String> candidates(User user, String line) {
        List<Candidate> all = new ArrayList<>();
        var parser = new DefaultParser();
        parser.setEscapeChars(null);
        new CommandCompleter(test.shell.commands(), test.groups, user)
                .complete(null, parser.parse(line, line.length(), Parser.ParseContext.COMPLETE), all);
        return all.stream().map(Candidate::value).toList();
    }

    @Test
    void ctrl_c_ends_a_command_that_gets_it_as_soon_as_it_has_begun() throws Exception {
        var pressed = new CountDownLatch(1);
        var out = new ByteArrayOutputStream();
        var typed = new PipedOutputStream();
        try (var terminal = new LateTerminal(new PipedInputStream(typed), out, pressed)) {
            new TestGroup(
                            "slow",
                            (name, a, printed) -> {
                                terminal.raise(Signal.INT);
                                pressed.countDown();
                                return new CountDownLatch(1).await(1, TimeUnit.MINUTES);
                            },
                            List.of(Command.of("wait", "", "", 0, 0)))
                    .register(test);
            typed.write("slow wait\nexit\n".getBytes(StandardCharsets.UTF_8));
            test.shell.interact(terminal, OWNER, _ -> {});
        }
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("Cancelled.");
    }

    /// As on a busy machine: a command that has begun comes to Ctrl-C before a handler is set.
    private static final class LateTerminal extends ExternalTerminal {
        private final CountDownLatch pressed;

        LateTerminal(InputStream in, OutputStream out, CountDownLatch pressed) throws IOException {
            super("late", "xterm", in, out, StandardCharsets.UTF_8);
            this.pressed = pressed;
        }

        @Override
        public SignalHandler handle(Signal signal, SignalHandler handler) {
            try {
                if (signal == Signal.INT) {
                    var _ = pressed.await(200, TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return super.handle(signal, handler);
        }
    }

    /// What is shown after these keys and the end of the input.
    private String session(User user, String keys) throws Exception {
        var out = new ByteArrayOutputStream();
        var typed = new PipedOutputStream();
        try (var in = new PipedInputStream(typed, 4096)) {
            Shell.Session session = test.shell.open(in, out, new Shell.Screen("xterm", 80, 24), user);
            Thread thread = Thread.ofVirtual().start(() -> {
                try {
                    session.run();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            await().until(() -> out.toString(StandardCharsets.UTF_8).contains("mycelium> "));
            for (String key : keys.split("(?<=\u0003)|(?=\u0003)")) {
                if (key.equals(CTRL_C)) {
                    // It was all read, for its end is shown.
                    await().until(() -> out.toString(StandardCharsets.UTF_8).contains("dropped"));
                }
                typed.write(key.getBytes(StandardCharsets.UTF_8));
                typed.flush();
            }
            thread.join();
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void who_has_full_access_has_the_language_and_all_others_have_commands() throws Exception {
        assertThat(session(OWNER, "x = 6; test:echo $x\r\u0004")).contains("echo [6]");
        assertThat(session(READER, "test echo $x 'a b'\rtest:load y\rfelix:lb\rx = 6\r\u0004"))
                .contains("echo [$x, a b]", "test:load requires full", "felix:lb requires full", "no command x =")
                .doesNotContain("load [y]", "all bundles");
    }

    @Test
    void a_command_is_given_with_the_words_that_were_typed() throws Exception {
        assertThat(session(OWNER, "test echo a@[1,2) # k=v c:\\d\rtest echo it's\r\u0004"))
                .contains("echo [a@[1,2), #, k=v, c:\\d]", "A quote does not end");
    }

    @Test
    void what_is_typed_is_on_record_and_typos_are_not() throws Exception {
        session(OWNER, "test load password=s3cret\rtest lode\rfelix:lb | test:load\rloda\rtest echo\r\u0004");
        assertThat(test.record).hasSize(3);
        assertThat(test.record.get(0))
                .contains("test:load password=...", "owner", "SHA256:ab/c+d", "done")
                .doesNotContain("s3cret");
        assertThat(test.record.get(1)).contains("test:load, done", "owner");
        assertThat(test.record.get(2)).contains("felix:lb | test:load", "owner");
    }

    @Test
    void each_user_has_a_history_of_his_own_without_secrets() throws Exception {
        session(OWNER, "test load password=s3cret mine\r\u0004");
        session(READER, "test echo readers\r\u0004");
        Path file = home.resolve("data/history/ssh-SHA256.ab_c-d");
        assertThat(Files.readString(file))
                .contains("test load password=... mine")
                .doesNotContain("s3cret", "readers");
        try (var files = Files.list(file.getParent())) {
            assertThat(files).containsExactly(file);
        }
        // Up shows what one typed before, and nothing of others.
        assertThat(session(OTHER, "\u001bOA\r\u0004")).doesNotContain("mine");
        assertThat(session(READER, "\u001bOA\r\u0004")).doesNotContain("mine", "readers");
        assertThat(session(OWNER, "\u001bOA\r\u0004")).contains("mine");
    }

    @Test
    void ctrl_c_drops_the_line_and_ctrl_d_leaves() throws Exception {
        assertThat(session(OWNER, "test echo dropped\u0003test echo kept\r\u0004"))
                .contains("echo [kept]")
                .doesNotContain("echo [dropped]");
    }

    @Test
    void clear_empties_the_screen_and_is_no_command() throws Exception {
        String shown = session(READER, "test echo before\rclear\rtest echo after\r\u0004");
        assertThat(shown).doesNotContain("no command");
        assertThat(shown.substring(shown.indexOf("echo [before]"), shown.indexOf("echo [after]")))
                .contains("\u001b[H\u001b[2J");
    }

    /// A component that is not loaded, with one command.
    private void loadable() {
        var commands = List.of(Command.of("today", "CITY", "", 1, 1));
        var weather = new TestGroup("weather", (name, a, out) -> name + " in " + a.words(), commands);
        List<String> loaded = new ArrayList<>();
        test.loadable = (scope, name) -> loaded.isEmpty() && "weather".startsWith(scope) && "today".startsWith(name)
                ? List.of(new Loadable("weather", commands.getFirst(), "weather"))
                : List.of();
        new TestGroup(
                        "component",
                        (name, a, out) -> {
                            loaded.add(a.word(0));
                            weather.register(test);
                            return "weather is loaded.";
                        },
                        List.of(Command.of("load", "NAME", "", 1, 1)))
                .register(test);
    }

    @Test
    void a_terminal_asks_before_a_component_is_loaded_for_its_command() throws Exception {
        loadable();
        assertThat(session(OWNER, "weather today Oslo\rn\r\u0004"))
                .contains("not loaded", "Load it now? [y/N]")
                .doesNotContain("in [Oslo]");
        assertThat(session(OWNER, "wea\ttod\tOslo\ry\r\u0004")).contains("weather is loaded.", "today in [Oslo]");
        // The answer is no line that was typed before.
        assertThat(Files.readString(home.resolve("data/history/ssh-SHA256.ab_c-d")))
                .contains("weather today Oslo")
                .doesNotContain(":y\n", ":n\n");
    }

    @Test
    void a_line_in_the_language_loads_a_component_when_it_says_so() throws Exception {
        loadable();
        assertThat(session(OWNER, "x = Oslo; weather:today $x\r\u0004"))
                .contains("not loaded", "--yes")
                .doesNotContain("in [Oslo]", "Load it now");
        assertThat(session(OWNER, "x = Oslo; weather:today $x --yes\r\u0004"))
                .contains("weather is loaded.", "today in [Oslo]");
        assertThat(session(OWNER, "x = 1; nosuch:thing\r\u0004")).contains("Command not found: nosuch:thing");
    }
}
