package network.mycelium.containers.provider.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.provider.volume.UndeployedData;
import network.mycelium.node.Fakes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The node `lost` had all data of an undeployed project, and `oak` has what was restored.
class UndeployedChoiceTest {
    private static final NodeReport OAK = new NodeReport("oak", "oak", true, Optional.empty(), Set.of(), List.of());

    private final List<Located> copies = new ArrayList<>();
    private final List<NodeReport> members = new ArrayList<>(List.of(OAK));
    private final List<String> assigned = new ArrayList<>();

    private void has(String node, String instance, String name) {
        String kind = name.startsWith("/") ? "path" : "volume";
        var copy = new StateCopy("containers/" + instance, kind, name, 1, 1, Instant.EPOCH, StateCopy.Use.PRIMARY);
        copies.add(new Located(node, node, false, copy, Role.CURRENT));
    }

    private UndeployedData data(String restored) {
        List.of("db_a", "db_b", "app_c", "p.shared.volumes_s").forEach(name -> has("lost", name.split("_")[0], name));
        has("lost", "app", "/srv");
        has("lost", "cron", "/srv/in");
        Stream.of(restored.split(" "))
                .filter(name -> !name.isEmpty())
                .forEach(name -> has("oak", name.split("_")[0], name));
        var states = Fakes.of(
                InstanceStates.class,
                Map.of(
                        "copies",
                        _ -> copies,
                        "bindings",
                        a -> Stream.of("containers/db", "containers/app", "containers/cron")
                                .filter(a.getFirst()::equals)
                                .map(key ->
                                        new StateBinding(key, 0, "lost", List.of(), "", StateBinding.Start.EXISTING))
                                .toList(),
                        "assign",
                        Fakes.doing(a -> assigned.add(a.get(0).toString().replace("containers/", "")
                                + (a.get(3).equals(true) ? ":empty" : "")))));
        return new UndeployedData(states, Fakes.of(Director.class, Map.of("nodes", _ -> members)));
    }

    private String choose(String restored, String name, boolean empty, boolean yes) throws Exception {
        return new UndeployedChoice(data(restored), _ -> false).choose(name, OptionalInt.empty(), OAK, empty, yes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db_a db_b          | db                 | false | db                          | run from db_a
            db_a db_b          | db_b               | true  | db:empty                    | db_a starts empty
            db_a               | db_b               | true  | db                          | db_b starts empty
            ''                 | db_a               | true  | db:empty                    | db_b starts empty
            p.shared.volumes_s | p.shared.volumes_s | false | p.shared.volumes_s          | That copy is kept
            ''                 | p.shared.volumes_s | true  | p.shared.volumes_s:empty    | starts empty
            app_c              | /srv/in/a          | true  | /srv /srv/in app cron       | no files are copied
            ''                 | cron               | true  | /srv /srv/in cron app:empty | app_c starts empty
            """)
    void it_moves_all_that_belongs_together(String restored, String name, boolean empty, String keys, String told)
            throws Exception {
        assertThat(choose(restored, name, empty, true)).contains(told);
        assertThat(String.join(" ", assigned)).isEqualTo(keys);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db_a               | db_a               | false | true  | oak has no copy of db_b
            ''                 | /srv/in            | false | true  | oak has no copy of app_c
            ''                 | p.shared.volumes_s | false | true  | add --empty
            p.shared.volumes_s | p.shared.volumes_s | true  | true  | does not replace a shared volume
            ''                 | p.shared.volumes_t | true  | true  | There is no
            ''                 | /var               | false | true  | There is no
            ''                 | db                 | true  | false | would run on oak
            """)
    void nothing_starts_empty_without_the_operators_word(
            String restored, String name, boolean empty, boolean yes, String told) {
        assertThatThrownBy(() -> choose(restored, name, empty, yes)).hasMessageContaining(told);
        assertThat(assigned).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "p.shared.volumes_s, false, true",
        "p.shared.volumes_s, true, false",
        "db_a db_b, false, true",
        "db_a db_b, true, false",
        "db_a, false, false",
        "app_c, false, false"
    })
    void restored_data_takes_over_only_as_a_whole_and_from_a_revoked_node(
            String restored, boolean isMember, boolean expected) throws Exception {
        if (isMember) {
            members.add(new NodeReport("lost", "lost", false, Optional.empty(), Set.of(), List.of()));
        }
        List<String> here = List.of(restored.split(" "));
        assertThat(data(restored).adopt(here.getFirst(), OptionalInt.empty(), "oak", here))
                .isEqualTo(expected);
        assertThat(assigned).hasSize(expected ? 1 : 0);
    }
}
