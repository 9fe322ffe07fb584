package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Directive.State;
import network.mycelium.component.Directive.State.Home;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.state.Binding;
import network.mycelium.component.director.state.Inventory;
import network.mycelium.component.director.state.StateLedger;
import network.mycelium.component.director.state.StateView;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateCopy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Instances run where their shared volumes and host paths are, and those without any in common run anywhere.
class SharedDataTest {
    private final List<Directive> directives = new ArrayList<>();
    private final List<Inventory> inventories = new ArrayList<>();
    private final List<LiveMember> nodes = IntStream.range(0, 3)
            .mapToObj(number -> Members.heard(number, 0))
            .map(one -> new LiveMember(
                    one.member(), one.state().with(SimulatedInstances.OFFER).withLedger(1), one.roles(), false, 0))
            .toList();

    /// @param mounts separated by spaces; each may end in `:ro`
    private static Directive instance(String name, String mounts, Home... homes) {
        List<SharedData> shared = Stream.of(mounts.split(" "))
                .map(one -> new SharedData(one.replace(":ro", ""), !one.endsWith(":ro")))
                .toList();
        State.Kind kind = homes.length > 0 || shared.stream().anyMatch(SharedData::pins)
                ? State.Kind.PER_REPLICA
                : State.Kind.NONE;
        Spread spread = mounts.startsWith("/") ? Spread.NODES : new Spread("shop", 0, 9, ReplicaLayout.TOGETHER);
        return SimulatedInstances.instance(name, 1, 0, 10, spread)
                .with(new State(kind, List.of(homes), Optional.of(shared)));
    }

    private static Home on(int node, Start start) {
        return new Home(0, Members.id(node), 0, start);
    }

    private void left(int node, String key, String name, long second) {
        var copy = new StateCopy(key, "any", name, 0, 0, Instant.ofEpochSecond(second), StateCopy.Use.PRIMARY);
        inventories.add(new Inventory(Members.id(node), "node" + node, 1, List.of(), Map.of("holder", List.of(copy))));
    }

    private StateView view() {
        return new StateLedger(Members.id(0), inventories, _ -> {}).view();
    }

    /// The nodes that could take a new instance, each if it were the only one.
    private String possible(Directive directive) {
        return IntStream.range(0, 3)
                .filter(node -> !Explanation.of(directive, directives, List.of(nodes.get(node)), view())
                        .placed()
                        .isEmpty())
                .mapToObj(Integer::toString)
                .reduce("", String::concat);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /srv/db      | /srv/logs | /srv/db           | 1
            /srv/db      | /srv/logs | /srv/db/dumps     | 1
            /srv/db      | /srv/logs | /srv/db:ro        | 1
            /srv/db      | /srv/logs | /srv/db2          | 012
            /srv/db      | /srv/logs | /srv:ro           | 12
            /srv/db      | /srv/logs | /:ro              | 12
            /srv/db      | /srv/logs | /srv/db /srv/logs | ''
            /srv/db:ro   | /srv/logs | /srv/db           | 1
            /srv/db:ro   | /srv/logs | /srv/db:ro        | 012
            /srv/db:ro   | /srv/db   | /srv/db           | 2
            shop_a       | shop_b    | shop_a            | 1
            shop_a       | shop_b    | shop_c            | 012
            shop_a       | shop_b    | shop_b shop_c     | 2
            shop_a       | shop_b    | shop_a shop_b     | ''
            shop_a       | shop_a    | shop_a            | ''
            """)
    void a_new_instance_goes_to_the_nodes_of_what_it_mounts(
            String onOne, String onTwo, String mounts, String expected) {
        directives.add(instance("one", onOne, on(1, Start.EXISTING)));
        directives.add(instance("two", onTwo, on(2, Start.NEW)));
        assertThat(possible(instance("new", mounts))).isEqualTo(expected);
    }

    @Test
    void data_that_an_undeployed_instance_left_is_found_under_any_name() {
        left(0, "containers/older", "/srv/db", 1);
        left(1, "containers/old", "/srv/db", 2);
        left(2, "containers/shop.shared.volumes", "shop_a", 1);
        assertThat(possible(instance("new", "/srv"))).isEqualTo("1");
        assertThat(possible(instance("new", "shop_a"))).isEqualTo("2");
        assertThat(possible(instance("new", "shop_b"))).isEqualTo("012");
    }

    private static Binding bound(String key, int node, long generation) {
        return new Binding(key, 0, generation, 0, 0, Members.id(node), List.of(), "", Start.EXISTING, false, false);
    }

    /// Node 7 is lost, and lists the data under the instance `old`.
    private void lost(String name, Binding... chosen) {
        var copy = new StateCopy("containers/old", "any", name, 0, 0, Instant.EPOCH, StateCopy.Use.PRIMARY);
        List<Binding> frozen = List.of(bound("containers/old", 7, 0), bound("containers/peer", 7, 0));
        inventories.add(new Inventory(Members.id(7), "node7", 1, frozen, Map.of("holder", List.of(copy))));
        inventories.add(new Inventory(Members.id(0), "node0", 1, List.of(chosen), Map.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop_a  | false | import the data and run `volume choose shop_a node1`, or add --empty
            shop_a  | true  | `volume choose shop_a node1` continues with its copy
            /srv/db | false | copy the files, and run `volume choose /srv/db node1`
            """)
    void a_refusal_for_data_on_a_lost_node_names_the_command(String name, boolean isRestored, String remedy) {
        lost(name);
        if (isRestored) {
            left(1, "containers/shop.shared.volumes", name, 1);
        }
        assertThat(Explanation.of(instance("new", name), directives, nodes, view())
                        .objections())
                .anyMatch(one -> one.startsWith("node1") && one.contains(remedy));
    }

    @ParameterizedTest
    @CsvSource({"new, shop_a, 2", "old, shop_a, 2", "peer, shop_a, 2", "new, shop_b, 012"})
    void all_users_of_a_volume_follow_the_choice_of_another_node(String user, String mounts, String expected) {
        lost("shop_a", bound("shop_a", 2, 1));
        assertThat(possible(instance(user, mounts))).isEqualTo(expected);
        assertThat(view().stored())
                .allMatch(one -> view().role(one.peer(), one.copy(), Optional.empty()) == Role.STALE);
    }

    @Test
    void a_user_with_other_data_on_the_lost_node_keeps_waiting_and_is_named() {
        lost("old_own", bound("shop_a", 2, 1));
        assertThat(possible(instance("old", "shop_a"))).isEmpty();
        directives.add(instance("old", "shop_a"));
        assertThat(Explanation.of(instance("new", "shop_a"), directives, nodes, view())
                        .objections())
                .anyMatch(one -> one.contains("`volume choose old node2`"));
    }

    @ParameterizedTest
    @CsvSource({"old, /srv/db", "new, /srv/db/dumps", "new, /srv:ro"})
    void all_users_of_a_path_follow_the_choice_of_another_node(String user, String mounts) {
        lost("/srv/db", bound("/srv/db", 2, 1), bound("containers/old", 2, 1));
        assertThat(possible(instance(user, mounts))).isEqualTo("2");
    }

    @Test
    void of_two_that_were_signed_at_once_one_follows_the_other() {
        directives.add(instance("a", "/srv/db", on(1, Start.NEW)));
        directives.add(instance("b", "/srv/db", on(2, Start.NEW)));
        var placement = new InstancePlacement(directives, nodes);
        assertThat(placement.of("containers/a")).containsExactly(Members.id(1));
        assertThat(placement.of("containers/b")).isEmpty();
        assertThat(placement.destination("containers/b")).contains(Members.id(1));
    }

    @Test
    void an_update_may_keep_a_path_that_it_has_written_but_not_add_one_of_another_node() {
        directives.add(instance("other", "/srv/db", on(1, Start.EXISTING)));
        Directive update = instance("db", "/srv/db", on(2, Start.EXISTING));
        assertThat(Explanation.of(update, directives, nodes, view()).objections())
                .singleElement()
                .asString()
                .contains("does not have the shared data /srv/db");
        left(2, "containers/db", "/srv/db", 1);
        assertThat(Explanation.of(update, directives, nodes, view()).objections())
                .isEmpty();
    }
}
