package network.mycelium.component.director.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.Stage;
import network.mycelium.component.Management.Standing;
import network.mycelium.component.Management.State;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;

class PhaseLineTest {
    private final PhaseLine line = new PhaseLine();

    private static NodeReport node(String name, boolean alive) {
        return new NodeReport(name, name, alive, Optional.empty(), Set.of(), Map.of(), List.of(), 0);
    }

    private String in(Stage stage) {
        List<NodeReport> nodes = List.of(node("me", true), node("two", true), node("three", false));
        line.director = Fakes.of(Director.class, Map.of("nodes", a -> nodes, "stage", a -> stage));
        return line.value().toString();
    }

    private String managed(State state) {
        line.management = () -> new Standing(state, "it is so");
        return in(Stage.SETTLED);
    }

    @Test
    void it_names_the_phase_and_what_the_node_waits_for() {
        assertThat(line.value().toString()).startsWith("bootstrap: in no network");
        assertThat(in(Stage.DISCOVERY)).isEqualTo("discovery: none of 2 other members is reachable yet");
        assertThat(in(Stage.REGISTRATION)).startsWith("registration: 1 of 2 other members are reachable");
        assertThat(in(Stage.SETTLED)).startsWith("monitoring: this node decides by itself");
    }

    @Test
    void managers_are_waited_for_heard_and_lost() {
        assertThat(managed(State.SOUGHT)).isEqualTo("handoff: waits for managers; it is so");
        assertThat(managed(State.HEARD)).isEqualTo("monitoring: it is so");
        assertThat(managed(State.LOST)).isEqualTo("fallback: this node decides by itself; it is so");
        assertThat(in(Stage.DISCOVERY)).as("first things first").startsWith("discovery");
    }
}
