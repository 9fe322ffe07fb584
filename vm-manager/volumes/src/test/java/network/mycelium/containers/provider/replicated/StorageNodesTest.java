package network.mycelium.containers.provider.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.containers.core.mirror.CopyNodes;
import network.mycelium.containers.provider.replicated.VolumeCluster.Node;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which nodes may get a copy.
class StorageNodesTest {
    private static final VolumeName NAME =
            VolumeName.parse(VolumeCluster.VOLUME).orElseThrow();

    @TempDir
    Path temp;

    private VolumeCluster cluster;
    private StorageNodes nodes;

    @BeforeEach
    void start() throws Exception {
        cluster = new VolumeCluster(temp, "\"sizeGiB\": 1", "oak", "birch", "cedar");
        nodes = cluster.nodes.getFirst().copies.nodes;
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private static Arguments when(String state, Consumer<Node> change, boolean keepsCopy) {
        return Arguments.argumentSet(state, change, keepsCopy);
    }

    static Stream<Arguments> unfitNodes() {
        return Stream.of(
                when("unreachable", node -> node.isUp = false, true),
                when("drained", node -> node.isDrained = true, true),
                when("outside the placement", node -> node.labels = Map.of(), false),
                when("with limited access", node -> node.access = Access.LIMITED, false));
    }

    @ParameterizedTest
    @MethodSource("unfitNodes")
    void a_node_that_cannot_take_over_gets_no_new_copy(Consumer<Node> change, boolean keepsCopy) {
        Node birch = cluster.nodes.get(1);
        change.accept(birch);

        CopyNodes found = nodes.of(NAME, Set.of());

        assertThat(found.eligible()).map(nodes::name).containsExactlyInAnyOrder("oak", "cedar");
        assertThat(found.selected().contains(birch.id.toString())).isEqualTo(keepsCopy);
    }

    @Test
    void no_node_gets_a_copy_of_a_volume_without_a_deployment() {
        cluster.isDeployed = false;

        assertThat(nodes.of(NAME, Set.of()).eligible()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void the_node_with_the_other_volumes_of_the_deployment_comes_first(int index) {
        String holder = cluster.nodes.get(index).id.toString();

        assertThat(nodes.of(NAME, Set.of(holder)).eligible()).startsWith(holder);
    }
}
