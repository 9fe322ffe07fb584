package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Director;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.deploy.ReplicaLocator.Place;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;

/// A name leads to the containers that somebody means.
class ReplicaLocatorTest {
    private final List<Replica> replicas = new ArrayList<>(
            List.of(Replica.elsewhere("web-1", "A", 1).serving(false), Replica.elsewhere("web-2", "B", 1)));
    private final Director director = director();
    private final ReplicaLocator places = new ReplicaLocator(
            () -> List.of(new ServiceView(
                    "web",
                    "default",
                    InetAddress.getLoopbackAddress(),
                    List.of(),
                    EndpointPolicy.DEFAULT,
                    Access.ALL,
                    3,
                    replicas)),
            director,
            name -> name.equals("db-1234") ? Optional.of(new Place("db-1234", "A", "db-1234")) : Optional.empty());

    private static Director director() {
        var directing = new DeploymentDirectives(
                ServiceAddresses.of("10.96.0.0/16"),
                Fakes.of(Director.class, Map.of("directives", given -> List.of())));
        var directive =
                directing.directive(directing.changed(Map.of("name", "web", "image", "a", "replicas", 3), false));
        return Fakes.of(
                Director.class,
                Map.of(
                        "directives", given -> List.of(directive),
                        "placement", given -> List.of("A", "B", "C"),
                        "nodes", given -> List.of(node("A", "oak"), node("B", "elm"), node("C", "ash"))));
    }

    private static Director.NodeReport node(String peer, String name) {
        return new Director.NodeReport(peer, name, true, Optional.empty(), Set.of(), Map.of(), List.of(), 0);
    }

    @Test
    void who_serves_comes_first_and_who_never_did_is_found_where_it_should_run() {
        assertThat(places.of("web")).extracting(Place::name).containsExactly("web-2", "web-1", "web@ash");
    }

    @Test
    void the_standby_of_a_vm_is_no_place_to_read_a_log() {
        assertThat(new KnownMachine(true).places.of("web"))
                .extracting(Place::node)
                .containsExactly("A");
    }

    @Test
    void one_is_named_by_its_number_its_name_or_its_node() {
        for (String one : List.of("web/1", "web/web-1", "web/oak", "web.default/1")) {
            assertThat(places.of(one)).as(one).extracting(Place::node).containsExactly("A");
        }
        assertThat(places.of("web/ash")).containsExactly(new Place("web@ash", "C", "web"));
        assertThat(places.of("db-1234")).extracting(Place::node).containsExactly("A");
    }

    @Test
    void replicas_on_one_node_are_told_apart_by_their_numbers() {
        replicas.add(Replica.elsewhere("web-12", "B", 1));

        assertThat(places.of("web/2")).containsExactly(new Place("web-2", "B", "web/2"));
        assertThat(places.of("web/elm")).extracting(Place::container).containsExactly("web/2", "web/12");
        assertThat(places.of("web/1")).containsExactly(new Place("web-1", "A", "web"));
    }

    @Test
    void what_is_not_there_is_said_with_what_is() {
        assertThatThrownBy(() -> places.of("web/7")).hasMessageContaining("there are: web-2, web-1, web@ash");
        assertThatThrownBy(() -> places.of("shop")).hasMessageContaining("There is no deployment shop");
    }
}
