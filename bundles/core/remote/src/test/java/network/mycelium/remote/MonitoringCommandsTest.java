package network.mycelium.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MonitoringCommandsTest {
    private static final List<CommandList> KNOWN = List.of(
            scope("container", "stats", Access.READ_ONLY),
            scope("network", "stats", Access.READ_ONLY),
            scope("vault", "stats", Access.FULL),
            scope("node", "status", Access.READ_ONLY));

    private static CommandList scope(String scope, String command, Access access) {
        return CommandList.of(
                scope, Command.named(command, "Show it").access(access).runs(a -> ""));
    }

    @Test
    void stats_runs_the_status_of_the_node_or_the_stats_of_a_scope() {
        assertThat(MonitoringCommands.stats(KNOWN, "", "")).containsExactly("node", "status");
        assertThat(MonitoringCommands.stats(KNOWN, "container", "")).containsExactly("container", "stats");
        assertThat(MonitoringCommands.stats(KNOWN, "container", "web")).containsExactly("container", "stats", "web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vault", "node", "network", "unknown", "node:stop"})
    void a_scope_without_a_read_only_stats_is_refused(String scope) {
        assertThatThrownBy(() -> MonitoringCommands.stats(KNOWN, scope, ""))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("Invalid SCOPE");
    }

    @Test
    void an_option_is_not_passed_on() {
        assertThatThrownBy(() -> MonitoringCommands.stats(KNOWN, "container", "--yes"))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("Invalid NAME");
    }

    @Test
    void the_error_of_the_other_node_is_shown_as_text() {
        assertThat(MonitoringCommands.reason("{\"error\":\"No such container.\"}\n"))
                .isEqualTo("No such container.");
        assertThat(MonitoringCommands.reason("Too many commands.\n")).isEqualTo("Too many commands.");
    }
}
