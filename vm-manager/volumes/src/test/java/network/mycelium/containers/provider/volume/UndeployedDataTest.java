package network.mycelium.containers.provider.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.provider.volume.UndeployedData.Move;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What has to move together when data without a deployment continues on another node. Only oak and birch are members.
class UndeployedDataTest {
    private static final String SHARED = "shop.shared.volumes_files";

    private final List<Located> copies = new ArrayList<>();
    private final List<StateBinding> bindings = new ArrayList<>();
    /// `KEY REPLICA NODE EMPTY` of each decision.
    private final List<String> assigned = new ArrayList<>();

    private final UndeployedData data = new UndeployedData(
            Fakes.of(
                    InstanceStates.class,
                    Map.of(
                            "copies", _ -> copies,
                            "bindings",
                                    given -> bindings.stream()
                                            .filter(one -> one.key().equals(given.getFirst()))
                                            .toList(),
                            "assign",
                                    Fakes.doing(given -> assigned.add(
                                            given.stream().map(String::valueOf).collect(Collectors.joining(" ")))))),
            Fakes.of(Director.class, Map.of("nodes", _ -> List.of(member("oak", true), member("birch", false)))));

    private static NodeReport member(String name, boolean isAlive) {
        return new NodeReport(name, name, isAlive, Optional.empty(), Set.of(), List.of());
    }

    /// The next replica of an instance has left volumes and host paths on a node.
    private void wrote(String instance, String node, String... names) {
        String key = "containers/" + instance;
        int replica =
                (int) bindings.stream().filter(one -> one.key().equals(key)).count();
        bindings.add(new StateBinding(key, replica, node, List.of(), "", StateBinding.Start.EXISTING));
        for (String name : names) {
            String kind = name.startsWith("/") ? PinnedPaths.KIND : PinnedVolumes.KIND;
            var copy = new StateCopy(key, kind, name, 1, 1, Instant.EPOCH, StateCopy.Use.PRIMARY);
            copies.add(new Located(node, node, false, copy, InstanceStates.Role.CURRENT));
        }
    }

    private Move find(String name) {
        return data.find(name, OptionalInt.empty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"db", "db_data", "/srv/db"})
    void any_name_finds_all_data_of_its_deployment_and_of_no_other(String name) {
        wrote("db", "elm", "db_data", "db_log", "/srv/db");
        wrote("web", "elm", "web_data", "/srv/db2");

        Move move = find(name);

        assertThat(move.volumes()).containsExactly("db_data", "db_log");
        assertThat(move.paths()).containsExactly("/srv/db");
    }

    @Test
    void deployments_move_together_along_overlapping_paths() {
        wrote("app", "elm", "/srv/a");
        wrote("sync", "elm", "/srv/a/files", "/srv/b");
        wrote("backup", "elm", "/srv/b", "backup_data");
        wrote("elsewhere", "oak", "/srv/a");

        assertThat(find("app").replicas()).map(UndeployedData::instance).containsExactly("app", "sync", "backup");
    }

    @Test
    void a_path_means_that_of_the_unreachable_node() {
        wrote("here", "oak", "/srv");
        wrote("there", "birch", "/srv");

        assertThat(find("/srv").from()).containsExactly("birch");
    }

    @Test
    void a_path_of_two_unreachable_nodes_requires_the_name_of_a_deployment() {
        wrote("one", "birch", "/srv");
        wrote("other", "elm", "/srv");

        assertThatThrownBy(() -> find("/srv")).hasMessageEndingWith("that wrote it: one, other.");
    }

    @Test
    void of_several_replicas_the_operator_has_to_name_one() {
        wrote("db", "birch", "db_data");
        wrote("db", "elm", "db_data");

        assertThatThrownBy(() -> find("db")).hasMessageContaining("--replica");
        assertThat(data.find("db", OptionalInt.of(1)).from()).containsExactly("elm");
    }

    @ParameterizedTest
    @CsvSource({"'', false", "db_data, false", "db_data db_log, true"})
    void a_replica_starts_empty_only_if_all_its_volumes_do(String empty, boolean startsEmpty) throws IOException {
        wrote("db", "elm", "db_data", "db_log");

        data.apply(find("db"), "oak", empty::contains);

        assertThat(assigned).containsExactly("containers/db 0 oak " + startsEmpty);
    }

    @Test
    void a_shared_volume_moves_without_the_deployments_that_mounted_it() throws IOException {
        wrote("web.shop", "elm", SHARED, "web.shop_own");

        data.apply(find(SHARED), "oak", _ -> false);

        assertThat(assigned).containsExactly(SHARED + " 0 oak false");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            elm   | db_data        | db_data        | true
            elm   | db_data db_log | db_data db_log | true
            elm   | db_data db_log | db_data        | false
            elm   | db_data /srv   | db_data        | false
            birch | db_data        | db_data        | false
            oak   | db_data        | db_data        | false
            """)
    void a_restored_volume_becomes_current_only_if_all_data_of_a_lost_node_is_restored(
            String node, String written, String restored, boolean isAdopted) throws IOException {
        wrote("db", node, written.split(" "));

        assertThat(data.adopt("db_data", OptionalInt.empty(), "oak", List.of(restored.split(" "))))
                .isEqualTo(isAdopted);
        assertThat(assigned).hasSize(isAdopted ? 1 : 0);
    }

    @Test
    void a_restored_volume_does_not_put_two_replicas_on_one_node() throws IOException {
        wrote("db", "oak", "db_data");
        wrote("db", "elm", "db_data");

        assertThat(data.adopt("db_data", OptionalInt.of(1), "oak", List.of("db_data")))
                .isFalse();
    }
}
