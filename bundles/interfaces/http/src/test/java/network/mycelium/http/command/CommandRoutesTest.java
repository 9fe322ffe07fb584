package network.mycelium.http.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandList;
import org.junit.jupiter.api.Test;

/// Which command a path calls, and with which words.
class CommandRoutesTest {
    private final List<CommandList> commands = List.of(CommandList.of(
                    "node",
                    List.of(
                            Command.of("status", "", "", 0, 0),
                            Command.of("log", "[WORD] [--lines N] [--all]", "", 0, 1)
                                    .flags("--all")
                                    .valued("--lines")))
            .allow(Access.READ_ONLY, "status")
            .localOnly("log"));
    private final CommandRoutes routes =
            new CommandRoutes(Map.of("/status", "node status", "/members", "network members"));
    private final CommandRoutes.Route log = routes.find(commands, "/node/log").orElseThrow();

    @Test
    void a_command_has_a_path_and_maybe_that_of_a_resource() {
        assertThat(routes.find(commands, "/status").orElseThrow().command().name())
                .isEqualTo("status");
        assertThat(routes.find(commands, "/node/status").orElseThrow().reads()).isTrue();
        assertThat(log.reads()).isFalse();
        assertThat(log.isOffered()).isFalse();
        assertThat(routes.find(commands, "/members")).isEmpty();
        assertThat(routes.find(commands, "/node/status/")).isEmpty();
    }

    @Test
    void words_come_from_a_query_or_a_body() {
        List<String> words =
                CommandRoutes.fromQuery(log, Map.of("word", new String[] {"a b"}, "all", new String[] {"true"}));
        assertThat(words).containsExactly("node", "log", "--all", "a b");
        assertThat(CommandRoutes.fromBody(log, "{\"words\": [\"a\"], \"options\": {\"lines\": 5, \"all\": false}}"))
                .containsExactly("node", "log", "--lines", "5", "a");
        assertThat(CommandRoutes.fromBody(log, "")).containsExactly("node", "log");
    }

    @Test
    void a_repeatable_option_takes_a_list_and_no_other_does() {
        Command deploy = Command.named("deploy", "Deploy")
                .option("--env|-e NAME=VALUE...", "A variable")
                .option("--image IMAGE", "The image")
                .runs(_ -> "");
        var route = routes.find(List.of(CommandList.of("container", deploy)), "/container/deploy")
                .orElseThrow();

        assertThat(CommandRoutes.fromBody(route, "{\"options\": {\"env\": [\"A=1\", \"B=2\"]}}"))
                .containsExactly("container", "deploy", "--env", "A=1", "--env", "B=2");
        assertThatThrownBy(() -> CommandRoutes.fromBody(route, "{\"options\": {\"image\": [\"a\", \"b\"]}}"))
                .hasMessage("Invalid image: only a repeatable option takes a list.");
    }

    @Test
    void what_the_command_does_not_take_is_named() {
        assertThatThrownBy(() -> CommandRoutes.fromQuery(log, Map.of("json", new String[] {""})))
                .hasMessageContaining("has no option json");
        assertThatThrownBy(() -> CommandRoutes.fromQuery(log, Map.of("word", new String[] {"--all"})))
                .hasMessageContaining("is an option");
        assertThatThrownBy(() -> CommandRoutes.fromQuery(log, Map.of("lines", new String[] {"1", "2"})))
                .hasMessageContaining("2 times");
        for (String body :
                List.of("[]", "{\"words\": {}}", "{\"words\": [null]}", "{\"more\": 1}", "{", "{\"options\": 1}")) {
            assertThatThrownBy(() -> CommandRoutes.fromBody(log, body)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
