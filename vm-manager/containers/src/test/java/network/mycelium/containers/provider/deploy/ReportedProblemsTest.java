package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.Running;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.node.Fakes;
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
        Director director = Fakes.of(
                Director.class,
                Map.of(
                        "nodes",
                        _ -> nodes,
                        "replicas",
                        _ -> Map.of("oak", 1, "birch", 1),
                        "directives",
                        _ -> List.of()));
        Directive web =
                new DeploymentDirectives(ServiceAddresses.of("10.96.0.0/16"), director).directive(Document.parse("""
                        {"name": "web", "image": "nginx", "replicas": 2}"""));

        assertThat(ReportedProblems.unreported(director, web, List.of("birch"))).isEqualTo(Map.of("oak", cause));
        assertThat(ReportedProblems.byNode(director, web, List.of("birch"))).isEqualTo(Map.of("oak", cause));
        assertThat(ReportedProblems.byNode(director, web, List.of("birch", "oak")))
                .isEmpty();
    }

    private static NodeReport node(String name, boolean alive, String state) {
        List<Running> running = List.of(new Running("containers", "1", state, ""));
        return new NodeReport(name, name, alive, Optional.empty(), Set.of(), Map.of(), running, 0);
    }
}
