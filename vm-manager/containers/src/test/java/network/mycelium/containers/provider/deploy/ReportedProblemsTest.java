package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.Running;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportedProblemsTest {
    @ParameterizedTest
    @CsvSource({
        "true, STARTING, the component containers has not started",
        "true, ACTIVE, it announces no ready replica",
        "false, ACTIVE, the node is unreachable"
    })
    void a_missing_replica_has_a_cause_although_its_node_reports_none(boolean alive, String state, String cause) {
        List<NodeReport> nodes = List.of(node("oak", alive, state), node("birch", true, "ACTIVE"));

        assertThat(ReportedProblems.unreported(List.of("oak"), nodes)).containsExactly("oak: " + cause);
    }

    private static NodeReport node(String name, boolean alive, String state) {
        List<Running> running = List.of(new Running("containers", "1", state, ""));
        return new NodeReport(name, name, alive, Optional.empty(), Set.of(), Map.of(), running, 0);
    }
}
