package network.mycelium.shell.provider.command;

import static network.mycelium.shell.provider.TestShell.OPERATOR;
import static network.mycelium.shell.provider.TestShell.member;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.LoadableCommands;
import network.mycelium.node.command.LoadableCommands.Loadable;
import network.mycelium.shell.Shell.Origin;
import network.mycelium.shell.Shell.User;
import network.mycelium.shell.provider.TestGroup;
import network.mycelium.shell.provider.TestShell;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Commands whose component is not loaded.
class OnDemandTest {
    @TempDir
    Path home;

    private TestShell shell;
    private TestGroup weather;
    private final List<String> loaded = new ArrayList<>();

    /// A node that could load the component weather.
    @BeforeEach
    void begin() {
        shell = new TestShell(home);
        List<Command> commands = List.of(
                Command.of("today", "CITY", "The weather", 1, 1), Command.of("set", "CITY", "Say where we are", 1, 1));
        weather = new TestGroup("weather", (name, a, out) -> name + " in " + a.words(), commands)
                .allow(Access.READ_ONLY, "today")
                .localOnly("set");
        shell.loadable = (scope, name) -> weather.commands().commands().stream()
                .filter(one -> loaded.isEmpty())
                .filter(one ->
                        (scope.isEmpty() || scope.equals("weather")) && (name.isEmpty() || name.equals(one.name())))
                .map(one -> new Loadable("weather", one, "weather"))
                .toList();
        new TestGroup(
                        "component",
                        (name, a, out) -> {
                            if (a.word(0).equals("broken")) {
                                throw new IllegalStateException("It cannot be fetched.");
                            }
                            loaded.add(a.word(0));
                            weather.register(shell);
                            return a.word(0) + " is loaded.";
                        },
                        List.of(Command.of("load", "NAME", "", 1, 1)))
                .allow(Access.STANDARD, "load")
                .register(shell);
        shell.add(new Help(shell.context));
    }

    @Test
    void what_loads_a_component_stands_before_the_words_of_a_program() {
        assertThat(OnDemand.withYes("exec web -- ls -- x")).isEqualTo("exec web --yes -- ls -- x");
        assertThat(OnDemand.withYes("weather:today --json x")).isEqualTo("weather:today --json x --yes");
    }

    @Test
    void nothing_is_loaded_unless_its_user_says_so() {
        TestShell.Answer answer = shell.run(OPERATOR, "weather", "today", "Oslo");
        assertThat(answer.exit()).isEqualTo(78);
        assertThat(answer.out()).isEmpty();
        assertThat(answer.err())
                .contains("weather:today comes with the component weather, which is not loaded", "--yes");
        assertThat(shell.run(OPERATOR, "weather", "today", "Oslo", "--json").err())
                .startsWith("{\"error\":");
        assertThat(loaded).isEmpty();
    }

    @Test
    void who_says_so_has_the_component_loaded_and_then_the_answer() {
        TestShell.Answer answer = shell.run(OPERATOR, "weather", "today", "Oslo", "--yes");
        assertThat(answer).isEqualTo(new TestShell.Answer(0, "today in [Oslo]\n", "weather is loaded.\n"));
        assertThat(shell.record).anyMatch(line -> line.contains("component:load weather"));
        // A script says it each time.
        assertThat(shell.run(OPERATOR, "weather", "today", "Oslo", "--yes").out())
                .isEqualTo("today in [Oslo]\n");
        assertThat(loaded).containsExactly("weather");
    }

    private static LoadableCommands loading(Duration patience, Runnable comes) {
        return loading(patience, comes, new AtomicInteger());
    }

    /// The command comes at the shell's third look, and its component is ready at the sixth.
    private static LoadableCommands loading(Duration patience, Runnable comes, AtomicInteger looks) {
        return new LoadableCommands() {
            @Override
            public List<Loadable> find(String scope, String name) {
                return List.of();
            }

            @Override
            public Duration patience(String scope, String name) {
                if (looks.incrementAndGet() == 3) {
                    comes.run();
                }
                return looks.get() < 6 && scope.equals("weather") && name.equals("today") ? patience : Duration.ZERO;
            }
        };
    }

    @Test
    void a_command_whose_component_is_being_loaded_is_waited_for() {
        shell.loadable = loading(Duration.ofHours(1), () -> weather.register(shell));
        TestShell.Answer typo = shell.run(OPERATOR, "weather", "todai", "Oslo");
        assertThat(typo.exit()).isEqualTo(64);
        assertThat(typo.err()).startsWith("There is no command weather todai");
        TestShell.Answer answer = shell.run(OPERATOR, "weather", "today", "Oslo");
        assertThat(answer.exit()).as(answer.err()).isZero();
        assertThat(answer.out()).isEqualTo("today in [Oslo]\n");
        assertThat(answer.err()).contains("The component of weather:today is still being loaded");
    }

    @Test
    void a_command_that_comes_before_its_component_is_ready_waits_for_that() {
        var looks = new AtomicInteger();
        shell.loadable = loading(Duration.ofHours(1), () -> weather.register(shell), looks);
        assertThat(shell.run(OPERATOR, "weather", "today", "Oslo").out()).isEqualTo("today in [Oslo]\n");
        assertThat(looks).hasValue(6);
    }

    @Test
    void a_command_runs_as_soon_as_the_service_registry_has_it() {
        shell.gogoLags = true;
        shell.loadable = loading(Duration.ofHours(1), () -> weather.register(shell));
        TestShell.Answer answer = shell.run(OPERATOR, "weather", "today", "Oslo");
        assertThat(answer.out()).as(answer.err()).isEqualTo("today in [Oslo]\n");
    }

    @Test
    void a_component_that_does_not_come_is_not_waited_for_without_end() {
        shell.loadable = loading(Duration.ofMillis(1), () -> {});
        TestShell.Answer answer = shell.run(OPERATOR, "weather", "today", "Oslo");
        assertThat(answer.exit()).isEqualTo(64);
        assertThat(answer.err()).contains("still being loaded", "There is no command weather today");
    }

    @Test
    void access_holds_for_the_command_and_for_loading() {
        assertThat(shell.run(member(Access.RESTRICTED), "weather", "today", "Oslo", "--yes")
                        .err())
                .contains("weather:today requires read-only");
        assertThat(shell.run(member(Access.READ_ONLY), "weather", "today", "Oslo", "--yes")
                        .err())
                .contains("component weather, which is not loaded", "component:load requires standard");
        assertThat(shell.run(member(Access.FULL), "weather", "set", "Oslo", "--yes")
                        .err())
                .contains("own shell only");
        assertThat(loaded).isEmpty();
    }

    @Test
    void who_calls_from_elsewhere_loads_nothing_by_accident() {
        User member = member(Access.FULL);
        assertThat(shell.run(member, "weather", "today", "Oslo").exit()).isEqualTo(78);
        var http = new CallerCommands(shell.shell, shell.groups)
                .run(
                        List.of("weather", "today", "Oslo"),
                        new CommandRunner.Caller("dashboard", "token", Access.FULL),
                        new CommandRunner.Limits(Duration.ofSeconds(30), 1 << 10));
        assertThat(http.error()).contains("not loaded");
        assertThat(loaded).isEmpty();
        assertThat(shell.run(member, "weather", "today", "Oslo", "--yes").exit())
                .isZero();
    }

    @Test
    void help_shows_them_with_what_they_load() {
        assertThat(shell.run(OPERATOR, "help", "weather").out().lines().map(line -> line.replaceAll(" +", " ")))
                .contains(
                        "weather (loads the component weather)",
                        " weather:today read-only The weather",
                        " weather:set full Say where we are");
        assertThat(shell.run(OPERATOR, "weather").out()).contains("weather:today");
        assertThat(shell.run(OPERATOR, "help").out()).contains("weather:today", "component:load");
        TestShell.Answer one = shell.run(OPERATOR, "weather", "today", "--help");
        assertThat(one.exit()).isZero();
        assertThat(one.out()).contains("The weather", "Usage: weather today CITY", "component weather");
        assertThat(loaded).isEmpty();
    }

    @Test
    void a_component_that_cannot_be_loaded_fails_the_command_with_its_reason() {
        var broken = Command.of("mend", "", "", 0, 0);
        shell.loadable = (scope, name) -> List.of(new Loadable("broken", broken, "broken"));
        TestShell.Answer answer = shell.run(OPERATOR, "broken", "mend", "--yes");
        assertThat(answer.exit()).isEqualTo(1);
        assertThat(answer.err()).contains("It cannot be fetched.");
    }

    @Test
    void an_index_that_fails_hides_its_commands_alone() {
        shell.loadable = (scope, name) -> {
            throw new IllegalStateException("an index that fails, on purpose");
        };
        assertThat(shell.run(OPERATOR, "weather", "today").exit()).isEqualTo(64);
        assertThat(shell.run(OPERATOR, "help").out()).contains("component:load");
    }

    @Test
    void without_who_loads_there_is_nothing_to_load() {
        shell.loadable = null;
        assertThat(shell.run(new User("o", "o", Access.FULL, Origin.TERMINAL), "weather", "today")
                        .err())
                .contains("There is no command weather today");
        assertThat(Map.copyOf(new Commands(shell.context).known("weather"))).doesNotContainKey("weather:today");
    }
}
