package network.mycelium.component.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.ComponentStatus.State;
import network.mycelium.component.Director;
import network.mycelium.component.provider.ManagerConfig;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.LoadableCommands.Loadable;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.RepositoryIndex.Provided;
import org.junit.jupiter.api.Test;

class IndexedCommandsTest {
    private final List<Provided> indexed = new ArrayList<>();
    private final List<String> loaded = new ArrayList<>();
    private State state = State.ACTIVE;
    private final IndexedCommands commands = new IndexedCommands(
            Fakes.of(
                    ManagerConfig.class, Map.of("command_patience_millis", a -> 1L, "command_wait_millis", a -> 5000L)),
            Fakes.of(
                    RepositoryIndex.class,
                    Map.of(
                            "provided",
                            a -> indexed.stream()
                                    .filter(one -> a.get(1).equals("")
                                            || a.get(1).equals(one.attributes().get("mycelium.command")))
                                    .toList())),
            Fakes.of(
                    ComponentManager.class,
                    Map.of("components", a -> loaded.stream().map(this::status).toList())));

    private ComponentStatus status(String name) {
        return new ComponentStatus(
                name, "1.0.0", state, "", List.of(), List.of(), List.of(), "", false, 0, 0, List.of());
    }

    private void index(String component, String command, Map<String, String> more) {
        Map<String, String> attributes = new java.util.HashMap<>(more);
        attributes.put("mycelium.command", command);
        indexed.add(new Provided(component, "1.0.0", attributes));
    }

    private List<String> names(String scope, String name) {
        return commands.find(scope, name).stream()
                .map(one -> one.scope() + ":" + one.command().name() + " of " + one.component())
                .toList();
    }

    @Test
    void they_are_found_by_scope_and_name_until_their_component_is_loaded() {
        index("weather", "weather:today", Map.of());
        index("climate", "weather:past", Map.of());
        index("ipfs", "ipfs:add", Map.of());
        assertThat(names("", ""))
                .containsExactly("ipfs:add of ipfs", "weather:past of climate", "weather:today of weather");
        assertThat(names("weather", "")).hasSize(2);
        assertThat(names("weather", "today")).containsExactly("weather:today of weather");
        assertThat(names("weather", "tomorrow")).isEmpty();
        loaded.add("weather");
        assertThat(names("weather", "")).containsExactly("weather:past of climate");
    }

    @Test
    void one_is_waited_for_while_its_component_is_being_loaded_and_no_other() {
        index("weather", "weather:today", Map.of());
        assertThat(commands.patience("weather", "today")).isZero();
        commands.director = Fakes.of(Director.class, Map.of("isDirectedHere", a -> a.contains("weather")));
        assertThat(commands.patience("weather", "today")).isEqualTo(Duration.ofSeconds(5));
        assertThat(commands.patience("weather", "")).isEqualTo(Duration.ofSeconds(5));
        assertThat(commands.patience("weather", "todai")).isZero();
        assertThat(commands.patience("whether", "")).isZero();

        loaded.add("weather");
        assertThat(commands.patience("weather", "today")).as("it is there").isZero();
        state = State.FAILED;
        assertThat(commands.patience("weather", "today")).as("it is not ready").isEqualTo(Duration.ofSeconds(5));
        state = State.QUARANTINED;
        assertThat(commands.patience("weather", "today")).isZero();
    }

    @Test
    void what_an_index_does_not_say_or_says_wrongly_takes_most() {
        index("a", "a:known", Map.of("access", "read-only", "remote", "true", "summary", "S", "usage", "U"));
        index("a", "a:unknown", Map.of("access", "whatever"));
        index("a", "no scope", Map.of());
        List<Loadable> found = commands.find("", "");
        assertThat(found).hasSize(2);
        assertThat(found.getFirst().command())
                .satisfies(command -> assertThat(command.access()).isEqualTo(Access.READ_ONLY))
                .satisfies(command -> assertThat(command.local()).isFalse())
                .satisfies(command ->
                        assertThat(command.usage() + command.summary()).isEqualTo("US"));
        assertThat(found.getLast().command().access()).isEqualTo(Access.FULL);
        assertThat(found.getLast().command().local()).isTrue();
    }

    @Test
    void an_alias_finds_the_command_with_its_topic_and_help() {
        index("a", "a:remove", Map.of("aliases", "rm delete", "topic", "Files", "help", "One%0A100%250A"));

        assertThat(commands.find("a", "rm")).singleElement().satisfies(found -> {
            assertThat(found.command().name()).isEqualTo("remove");
            assertThat(found.command().declaration().topic()).isEqualTo("Files");
            assertThat(found.help()).isEqualTo("One\n100%0A");
        });
        assertThat(commands.find("b", "rm")).isEmpty();
    }

    @Test
    void there_is_an_end_to_them() {
        IntStream.range(0, 1500).forEach(i -> index("c" + i, "scope:c" + i, Map.of()));
        assertThat(commands.find("", "")).hasSize(1000);
        assertThat(commands.find("scope", "c1499")).hasSize(1);
    }
}
