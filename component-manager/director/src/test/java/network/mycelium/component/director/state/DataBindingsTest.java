package network.mycelium.component.director.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.State;
import network.mycelium.component.Directive.State.Home;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.component.state.StateCopy;
import org.junit.jupiter.api.Test;

/// An operator's choice for data that nothing mounts is kept for as long as it decides something.
class DataBindingsTest {
    private static final String SELF = Members.id(0);
    private static final String OTHER = Members.id(1);
    private static final String LOST = Members.id(2);
    private static final NetworkView NETWORK = new NetworkView(0, true, SELF, Map.of(), 2, Optional::of, _ -> "node");

    private final StateLedger ledger = new StateLedger(SELF, List.of(), _ -> {});
    private final Ownership ownership = new Ownership(ledger, List::of, _ -> Set.of());
    private long version;

    private static Map<String, List<StateCopy>> copy(String name) {
        return Map.of(
                "holder",
                List.of(new StateCopy("containers/db", "any", name, 0, 0, Instant.EPOCH, StateCopy.Use.PRIMARY)));
    }

    private void lists(String peer, String name, Binding... bindings) throws IOException {
        ledger.merge(new Inventory(peer, "node", ++version, List.of(bindings), copy(name)));
    }

    private List<String> owners(String key, Directive... directed) throws IOException {
        ownership.observe(List.of(directed), NETWORK, List.of(), Set.of());
        return ledger.view().recorded(key).stream().map(Binding::owner).toList();
    }

    @Test
    void that_of_an_instance_outranks_the_lost_owner_and_that_of_a_path_ends_when_its_node_lists_it() throws Exception {
        lists(
                LOST,
                "/srv",
                new Binding("containers/db", 0, 3, 9, 9, LOST, List.of(), "", Start.EXISTING, false, false));
        assertThat(owners("containers/db")).containsExactly(LOST);
        ownership.assign("containers/db", 0, OTHER, false);
        ownership.assign("/srv", 0, OTHER, false);
        assertThat(owners("containers/db")).containsExactly(OTHER);
        assertThat(owners("/srv")).containsExactly(OTHER);

        lists(OTHER, "/srv");
        assertThat(owners("/srv")).isEmpty();
        assertThat(owners("containers/db")).containsExactly(OTHER);
    }

    @Test
    void that_of_a_volume_follows_its_users() throws Exception {
        lists(LOST, "shop_a");
        ledger.writeOwn("node", List.of(), copy("shop_a"));
        assertThat(owners("shop_a")).isEmpty();
        ownership.assign("shop_a", 0, OTHER, true);
        assertThat(owners("shop_a", user("web", SELF), user("app", OTHER))).containsExactly(OTHER);
        assertThat(owners("shop_a", user("web", SELF), user("app", SELF))).containsExactly(SELF);
        assertThat(owners("shop_a")).containsExactly(SELF);
    }

    private static Directive user(String name, String peer) {
        return new Directive(
                        "containers", "", Directive.Selector.EVERY, 1, 0, Optional.empty(), Instant.MAX, 0, List.of())
                .of(name, new Directive.Needs(1, 0.1, Map.of()), Directive.Spread.NODES, List.of())
                .with(new State(
                        State.Kind.PER_REPLICA,
                        List.of(new Home(0, peer, 1, Start.EXISTING)),
                        Optional.of(List.of(new SharedData("shop_a", true)))));
    }
}
