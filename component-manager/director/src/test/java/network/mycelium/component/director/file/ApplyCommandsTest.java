package network.mycelium.component.director.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.DesiredKind;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Lifecycle;
import network.mycelium.component.UpdateOrder;
import network.mycelium.component.director.FakeDirected;
import network.mycelium.component.director.statement.DesiredState;
import network.mycelium.component.director.statement.DirectiveCodec;
import network.mycelium.component.director.statement.Signing;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.node.TestCommands.Answer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A file is compared with what the network says, and what is different is said anew.
class ApplyCommandsTest {
    private static final String FILE = """
            {
              "name": "home",
              "policies": {"weather": {"set": {"quota": "9"}, "rollback": {"quota": "3"}, "reason": "too many"}},
              "roles": {"keeper": {"components": ["weather"], "auto": true, "uptime": 5}},
              "tasks": {"forecast": {"components": ["weather@[1,2)"]}},
              "directives": {
                "weather": {"on": 2, "set": {"quota": "5"}, "labels": {"zone": "a"}, "hours": 48},
                "greeter": {}
              }
            }
            """;

    @TempDir
    Path temp;

    private final MemoryStatements network = new MemoryStatements();
    private final DesiredState desired = new DesiredState(network.statements);
    private final Director director = Fakes.of(
            Director.class,
            Map.of(
                    "directives", given -> desired.directives().given(),
                    "replace", this::replace,
                    "withdraw", this::withdraw));
    private TestCommands commands;

    @BeforeEach
    void begin() {
        var group = new ApplyCommands(
                Fakes.of(NetworkIdentity.class, Map.of("network", given -> Optional.empty())), new FakeDirected());
        group.director = director;
        group.statements = network.statements;
        commands = new TestCommands(group);
    }

    private Optional<Statement> now(String key) {
        return network.statements.find(DirectiveCodec.KIND, key);
    }

    private Object replace(List<Object> given) throws Exception {
        var next = (Directive) given.get(1);
        Statement signed = Signing.replace(
                network.statements,
                DirectiveCodec.KIND,
                next.key(),
                () -> DirectiveCodec.body(next),
                Duration.between(Instant.now(), next.expires()),
                now(next.key()));
        return DirectiveCodec.directive(signed).orElseThrow();
    }

    private Object withdraw(List<Object> given) {
        network.said.remove("directive/" + ((Directive) given.getFirst()).key());
        return null;
    }

    private Answer apply(String text, String... options) throws IOException {
        Path file = Files.writeString(temp.resolve("home.json"), text);
        String[] words = new String[options.length + 3];
        System.arraycopy(options, 0, words, 3, options.length);
        System.arraycopy(new String[] {"network", "apply", file.toString()}, 0, words, 0, 3);
        return commands.run(words);
    }

    private Map<String, Statement> said() {
        return Map.copyOf(network.said);
    }

    @Test
    void a_file_is_applied_once_and_changes_nothing_the_second_time() throws Exception {
        Answer plan = apply(FILE, "--plan");
        assertThat(plan.err()).isEmpty();
        assertThat(plan.out()).contains("+ directives weather", "set.weather.pid/quota: 5", "+ roles keeper");
        assertThat(network.said).isEmpty();

        assertThat(apply(FILE, "--yes").err()).isEmpty();
        assertThat(network.said)
                .containsOnlyKeys(
                        "applied/home",
                        "directive/greeter",
                        "directive/weather",
                        "policy/weather",
                        "role/keeper",
                        "task/forecast");
        Map<String, Statement> before = said();
        assertThat(apply(FILE, "--yes").out()).contains("5 parts are unchanged.");
        assertThat(said()).isEqualTo(before);
    }

    @Test
    void what_is_exported_changes_nothing() throws Exception {
        apply(FILE, "--yes");
        network.said.remove("applied/home");
        Answer exported = commands.run("network", "export");
        assertThat(exported.err()).isEmpty();
        assertThat(exported.out()).contains("\"greeter\": {}", "\"hours\": 48");
        Answer again = apply(exported.out().replace("\"name\": \"\"", "\"name\": \"copy\""), "--plan");
        assertThat(again.err()).isEmpty();
        assertThat(again.out()).isEqualToIgnoringNewLines("5 parts are unchanged.");
    }

    @Test
    void nobody_is_asked_without_an_answer() throws Exception {
        Answer answer = apply(FILE);
        assertThat(answer.out()).contains("+ directives greeter", "Apply these changes? [y/N] Nothing was changed.");
        assertThat(network.said).isEmpty();
        assertThat(apply(FILE, "--json").err()).contains("--plan", "--yes");
    }

    @Test
    void what_is_wrong_is_told_all_at_once_and_nothing_is_done() throws Exception {
        Answer answer = apply(
                FILE.replace("\"on\": 2", "\"on\": \"two\"")
                        .replace("\"greeter\": {}", "\"greeter\": {\"rolse\": [\"a\"]}")
                        .replace("\"tasks\"", "\"chores\""),
                "--yes");
        assertThat(answer.exit()).isEqualTo(1);
        assertThat(answer.err().lines())
                .anySatisfy(line ->
                        assertThat(line).startsWith("home.json line 7, directives.weather.on: Invalid --on \"two\""))
                .anySatisfy(line ->
                        assertThat(line).startsWith("home.json line 8, directives.greeter.rolse: unknown field"))
                .anySatisfy(line -> assertThat(line).startsWith("home.json line 5, chores: "));
        assertThat(network.said).isEmpty();
    }

    @Test
    void what_fails_stops_no_other_part_and_the_next_time_goes_on_from_there() throws Exception {
        network.refused = "task/forecast";
        Answer first = apply(FILE, "--yes");
        assertThat(first.exit()).isEqualTo(1);
        assertThat(first.out()).contains("! tasks forecast: nobody may say that", "+ directives greeter: done");
        assertThat(first.err()).isEqualTo("1 of these failed. Apply the file again to retry.");
        network.refused = "";
        Answer second = apply(FILE, "--yes");
        assertThat(second.out()).contains("+ tasks forecast: done", "4 parts are unchanged.");
    }

    @Test
    void only_what_came_by_the_file_and_was_not_changed_by_hand_goes() throws Exception {
        apply(FILE, "--yes");
        apply("{\"name\": \"other\", \"directives\": {\"by-hand\": {}}}", "--yes");
        network.said.remove("applied/other");
        // Directed by hand since.
        replace(List.of(Optional.empty(), desired.directives().given().getLast().set(Map.of())));
        String less = "{\"name\": \"home\", \"roles\": {}}";

        assertThat(apply(less, "--yes").out())
                .contains("! directives greeter: is no longer in the file; --prune removes it")
                .contains("! directives weather: was changed by hand");
        assertThat(network.said).containsKey("directive/greeter");
        Answer pruned = apply(less, "--prune", "--yes");
        assertThat(pruned.err()).isEmpty();
        assertThat(pruned.out()).contains("- directives greeter: done", "- tasks forecast: done");
        assertThat(desired.directives().given()).extracting(Directive::key).containsExactly("by-hand", "weather");
        assertThat(desired.tasks()).isEmpty();
        assertThat(desired.policies()).isEmpty();
        assertThat(apply(less, "--prune", "--plan").out()).isEqualToIgnoringNewLines("0 parts are unchanged.");
    }

    @Test
    void what_was_changed_between_plan_and_deed_is_left_alone() throws Exception {
        DesiredKind tasks =
                StatementParts.of(network.statements, new FakeDirected()).getLast();
        DesiredKind.Change change = tasks.change("forecast", Map.of("components", List.of("weather")));
        apply(FILE, "--yes");
        Map<String, Statement> before = said();
        assertThatThrownBy(() -> change.deed().run(false)).hasMessageContaining("changed meanwhile");
        assertThat(said()).isEqualTo(before);
    }

    @Test
    void how_versions_change_is_no_part_of_the_state() throws Exception {
        String rolled = "{\"name\": \"a\", \"directives\": {\"weather\": {\"versions\": \"%s\", \"from\": \"1.0.0\"}}}";
        apply(rolled.formatted("1.0.0"), "--yes");
        assertThat(desired.directives().given().getFirst().rollout()).isEmpty();
        apply(rolled.formatted("2.0.0"), "--yes");
        assertThat(desired.directives().given().getFirst().rollout())
                .hasValueSatisfying(rollout -> assertThat(rollout.from()).isEqualTo("1.0.0"));
        assertThat(apply(rolled.formatted("2.0.0"), "--plan").out()).contains("1 part is unchanged.");
    }

    @Test
    void a_fractional_number_is_taken_as_it_is_written() throws Exception {
        apply("""
                {"name": "a", "directives": {"weather": {"versions": 1.10, "set": {"quota": 2.50}}}}""", "--yes");

        assertThat(desired.directives().given()).singleElement().satisfies(directive -> {
            assertThat(directive.versions()).isEqualTo("1.10");
            assertThat(directive.settings()).containsValue("2.50");
        });
    }

    @Test
    void a_label_with_a_comma_is_refused_and_not_split() throws Exception {
        Answer answer = apply("""
                {"name": "a", "directives": {"weather": {"labels": {"site": "Bonn,room=2"}}}}""", "--yes");

        assertThat(answer.err()).contains("directives.weather.labels: an item must not contain a comma");
        assertThat(network.said).isEmpty();
    }

    @Test
    void yaml_as_windows_saves_it_gives_the_plan_of_the_clean_file() throws Exception {
        String yaml = "name: a\ndirectives:\n  weather:\n    versions: 1.10\n    labels: {city: Köln, gpu: no}\n";
        Answer clean = apply(yaml, "--plan");
        assertThat(clean.out()).contains("versions: 1.10", "labels.city: Köln", "labels.gpu: no");
        Path file = temp.resolve("home.yaml");
        for (byte[] saved : List.of(
                ("\uFEFF" + yaml.replace("\n", " \r\n")).getBytes(UTF_8),
                ("\uFEFF" + yaml.replace("\n", "\r\n")).getBytes(UTF_16LE),
                yaml.replace('\n', '\r').getBytes(UTF_8))) {
            Files.write(file, saved);
            assertThat(commands.run("network", "apply", file.toString(), "--plan"))
                    .isEqualTo(clean);
        }
        Files.write(file, yaml.getBytes(ISO_8859_1));
        assertThat(commands.run("network", "apply", file.toString(), "--plan").err())
                .contains("home.yaml, line 5: invalid UTF-8 at column 21");
    }

    @Test
    void fields_take_units_and_aliases_and_bare_numbers_keep_their_meaning() throws Exception {
        String bare =
                "name: a\ndirectives:\n  weather/a: {memory: 1536, processors: 2, hours: 48, needs: {memory: 512}}";
        String units = "name: a\ndirectives:\n  weather/a: {memory: 1.5g, cpus: 2, ttl: 2d, needs: {memory: 0.5Gi}}";
        Answer plan = apply(units, "--dry-run");
        assertThat(plan.out()).contains("memory: 1536", "processors: 2", "hours: 48", "needs.memory: 512");
        assertThat(apply(bare, "--plan")).isEqualTo(plan);
        assertThat(apply(units.replace("1.5g", "lots"), "--plan").err())
                .startsWith("home.json line 3, directives.weather/a.memory: Invalid --memory");
    }

    @Test
    void a_file_gives_a_directive_its_order_and_checks() throws IOException {
        String file = """
                {"name": "home", "directives": {"weather":
                  {"order": "stop-first", "check": ["http://localhost/a,b", "tcp:80"], "check-grace": "2m"}}}""";

        assertThat(apply(file, "--yes").out()).contains("done");

        assertThat(director.directives().getFirst().lifecycle())
                .isEqualTo(new Lifecycle(UpdateOrder.STOP_FIRST, List.of("http://localhost/a,b", "tcp:80"), 120));
        assertThat(apply(file, "--yes").out()).contains("unchanged");
    }

    @Test
    void a_key_gets_its_pid_also_in_a_directive_for_no_node() throws IOException {
        apply("""
                {"name": "home", "directives": {"weather": {"on": "none", "set": {"quota": "5"}}}}""", "--yes");

        assertThat(director.directives().getFirst().settings().keySet())
                .singleElement()
                .asString()
                .endsWith("/quota");
    }
}
