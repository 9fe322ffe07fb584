package network.mycelium.component.director;

import static network.mycelium.component.director.StatefulNetwork.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.State;
import network.mycelium.component.Directive.State.Home;
import network.mycelium.component.director.StatefulNetwork.Node;
import network.mycelium.component.director.StatefulWorkload.Kind;
import network.mycelium.component.director.state.Homes;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Host paths pin their writers, also those that an earlier release started, and their readers follow.
class PinnedPathsTest {
    private static final String READER = "containers/backup";

    private StatefulNetwork network = new StatefulNetwork(Kind.UNDECLARED_HOST_PATH, Seeds.first(), 3);

    private Node other(Node node) {
        return network.nodes.get((node.number + 1) % network.nodes.size());
    }

    /// A node that has run the deployment under an earlier release, and is stopped for its update.
    private Node stoppedForUpdate(State state) {
        Node node = network.nodes.getLast();
        node.kill();
        Directive directive =
                StatefulNetwork.instance("db", 1, 1, 200, Map.of(), Once.NO).with(state);
        node.terms.put(KEY, new Terms(KEY, directive.settings(), false));
        node.workload.unrecorded = Set.of("kept");
        network.seconds(10);
        network.direct(directive);
        network.seconds(20);
        return node;
    }

    @Test
    void a_deployment_of_an_earlier_release_waits_for_the_update_of_its_node_and_stays_there() {
        Node node = stoppedForUpdate(State.of(State.Kind.NONE));
        assertThat(network.serving()).isEmpty();

        node.boot();
        network.seconds(20);
        assertThat(network.serving()).containsExactly(node);
        assertThat(node.workload.data).containsExactly("kept");

        node.kill();
        network.seconds(30);
        assertThat(network.serving()).isEmpty();
        assertThat(other(node).shortfall()).containsExactly("waits for node2, which has its data and is unreachable");

        network.direct(Homes.choose(network.directive(), other(node).ledger.view(), 0, other(node).peer, false));
        node.boot();
        network.seconds(20);
        assertThat(network.serving()).containsExactly(other(node));
    }

    @Test
    void the_home_of_a_volume_that_it_once_had_does_not_take_it_from_its_path() {
        Node gone = network.nodes.getFirst();
        gone.maintained = true;
        Home former = new Home(0, gone.peer, 3, Start.EXISTING);
        Node node = stoppedForUpdate(new State(State.Kind.NONE, List.of(former)));

        node.boot();
        network.seconds(20);
        assertThat(network.serving()).containsExactly(node);
    }

    @Test
    void without_its_path_it_leaves_a_dead_node() {
        network.deploy(1);
        network.seconds(15);
        Node owner = network.serving().getFirst();
        owner.kill();
        var stateless = new State(State.Kind.NONE, List.of(), Optional.of(List.of()));
        network.direct(network.directive().with(stateless));
        network.seconds(20);
        assertThat(network.nodes).anyMatch(node -> node.alive && node.terms.containsKey(KEY));
    }

    private List<Node> readers() {
        return network.nodes.stream()
                .filter(node -> node.alive && node.terms.containsKey(READER))
                .toList();
    }

    @Test
    void a_reader_follows_its_writer_and_runs_nowhere_else() {
        network = new StatefulNetwork(Kind.HOST_PATH, Seeds.first(), 3);
        network.direct(StatefulNetwork.instance("backup", 1, 1, 100, Map.of(), Once.NO)
                .with(new State(State.Kind.NONE, List.of(), Optional.of(List.of(new SharedData("/srv", false))))));
        network.seconds(10);
        network.deploy(1);
        network.seconds(20);
        Node owner = network.serving().getFirst();
        assertThat(readers()).containsExactly(owner);

        owner.maintained = true;
        network.seconds(20);
        assertThat(readers()).containsExactly(owner);

        owner.kill();
        network.seconds(20);
        assertThat(readers()).isEmpty();

        network.direct(Homes.choose(network.directive(), other(owner).ledger.view(), 0, other(owner).peer, false));
        network.seconds(20);
        assertThat(readers()).containsExactly(other(owner));
    }
}
