package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.State;
import network.mycelium.component.Director;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.provider.Sealed;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.volume.network.ElsewhereException;
import network.mycelium.files.FileTrees;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A node remembers which deployments have written to its paths.
class HostPathRecordsTest {
    @TempDir
    Path temp;

    private final List<Directive> directives = new ArrayList<>();
    private final Director director =
            Fakes.of(Director.class, Map.of("directives", _ -> directives, "nodes", _ -> List.of()));
    private final List<Object> committed = new ArrayList<>();
    private Path data;

    @BeforeEach
    void permit() throws IOException {
        data = Files.createDirectories(temp.toRealPath().resolve("srv/my db"));
        Files.writeString(Files.createDirectories(temp.resolve("config")).resolve("container-paths"), data + "\n");
    }

    /// As after a restart of the node.
    private Volumes volumes() {
        return new Volumes(temp, 16 << 20, Duration.ofHours(1), new Sealed(), () -> "A oak");
    }

    private Directive deploy(String name, Path path, boolean readOnly) {
        var directing = new DeploymentDirectives(ServiceAddresses.of("10.96.0.0/16"), director);
        var mount = Map.of("kind", "host", "source", path.toString(), "target", "/d", "readOnly", readOnly);
        Directive directive = directing.directive(
                directing.changed(Map.of("name", name, "image", "a", "volumes", List.of(mount)), true));
        directives.removeIf(one -> one.instance().equals(name));
        directives.add(directive);
        return directive;
    }

    private void start(Directive directive) throws IOException {
        InstanceStates states = Fakes.of(
                InstanceStates.class,
                Map.of(
                        "acquire",
                        _ -> new StateBinding(directive.key(), 0, "A", List.of(), "", Start.NEW),
                        "commit",
                        Fakes.doing(_ -> committed.add(directive.key()))));
        new PinnedVolumes(volumes(), states, director)
                .hold(DeploymentDirectives.document(directive).deployment(), List.of())
                .close();
    }

    private List<String> listed() {
        return new PinnedPaths(volumes(), director)
                .copies().stream().map(one -> one.key() + " " + one.use()).toList();
    }

    @Test
    void a_writer_is_bound_before_it_starts_and_its_path_is_remembered() throws IOException {
        start(deploy("backup", data, true));
        start(deploy("db", data, false));
        assertThat(committed).containsExactly("containers/db");
        directives.clear();
        assertThat(listed()).containsExactly("containers/db PRIMARY");
        assertThat(new PinnedPaths(volumes(), director).copies())
                .extracting(StateCopy::name)
                .containsExactly(data.toString());

        deploy("db", temp, false);
        assertThat(listed()).containsExactly("containers/db RETAINED");
    }

    @Test
    void on_a_restored_node_a_writer_waits_until_an_operator_chooses_it() throws IOException {
        Directive db = deploy("db", data, false);
        start(db);
        start(db);
        for (int generation = 1; generation <= 2; generation++) {
            // No backup has this directory.
            Files.delete(temp.resolve("state/containers/host-paths"));
            assertThatThrownBy(() -> start(db)).hasMessageContaining("restored from a backup");

            directives.set(0, db.with(db.state().with(List.of(new State.Home(0, "A", generation, Start.EXISTING)))));
            start(db);
            assertThat(listed()).containsExactly("containers/db PRIMARY");
        }
    }

    @ParameterizedTest
    @CsvSource({"host, false, true", "host, true, false", "local, false, true"})
    void on_a_restored_node_a_deployment_for_all_nodes_waits_for_its_data(String kind, boolean readOnly, boolean waits)
            throws IOException {
        String source = kind.equals("host") ? data.toString() : "d";
        var directing = new DeploymentDirectives(ServiceAddresses.of("10.96.0.0/16"), director);
        var mount = Map.of("kind", kind, "source", source, "target", "/d", "readOnly", readOnly);
        Directive all = directing.directive(directing.changed(
                Map.of("name", "all", "image", "a", "replicas", "all", "volumes", List.of(mount)), true));
        directives.add(all);
        Deployment deployment = DeploymentDirectives.document(all).deployment();
        if (kind.equals("host")) {
            start(all);
            start(all);
        } else {
            volumes().everywhere.accept(deployment);
        }
        // No backup has this directory.
        FileTrees.delete(temp.resolve("state/containers"));

        if (waits) {
            assertThatThrownBy(() -> start(all))
                    .hasMessageContaining("without " + (kind.equals("host") ? source : "all_d"));
            assertThat(new PinnedVolumes(volumes(), Fakes.of(InstanceStates.class, Map.of()), director)
                            .look()
                            .problems())
                    .hasSize(1);
            volumes().everywhere.accept(deployment);
        }
        assertThat(volumes().everywhere.lacking(deployment)).isEmpty();
        assertThat(listed()).isEmpty();
    }

    @Test
    void a_path_that_an_operator_has_removed_is_not_taken_for_a_restored_one() throws IOException {
        Directive db = deploy("db", data, false);
        start(db);
        volumes().paths().remove(_ -> true);
        start(db);
        assertThat(committed).hasSize(2);
    }

    @Test
    void a_node_that_does_not_permit_the_path_leaves_the_replica_to_another() throws IOException {
        Directive db = deploy("db", data.getParent(), false);
        assertThatThrownBy(() -> start(db))
                .isInstanceOf(ElsewhereException.class)
                .hasMessageContaining("container-paths");
        new PinnedPaths(volumes(), director).adopt(db);
        assertThat(committed).isEmpty();
        assertThat(listed()).isEmpty();
    }

    @Test
    void a_reader_of_an_earlier_release_is_pinned_only_beside_its_writer() throws IOException {
        var paths = new PinnedPaths(volumes(), director);
        Directive reader = deploy("backup", data, true).with(State.of(State.Kind.NONE));
        paths.adopt(reader);
        assertThat(listed()).isEmpty();
        paths.adopt(deploy("db", data, false).with(State.of(State.Kind.NONE)));
        paths.adopt(reader);
        assertThat(listed()).containsExactly("containers/db PRIMARY", "containers/backup PRIMARY");
    }
}
