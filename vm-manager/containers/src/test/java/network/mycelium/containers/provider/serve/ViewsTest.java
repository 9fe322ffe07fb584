package network.mycelium.containers.provider.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.run.LocalReplica;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;
import network.mycelium.spores.service.Service;
import org.junit.jupiter.api.Test;

/// A service is shown to its address with the containers of this node and what others tell of theirs.
class ViewsTest {
    private static final PeerId OTHER = PeerId.ofPublicKey(new byte[36]);
    private static final Deployment WEB = Document.parse(
                    "{\"name\": \"web\", \"image\": \"a\", \"ports\": [80], \"revision\": 2, \"address\": \"10.96.0.16\"}")
            .deployment();

    private static LocalReplica local(Deployment deployment, String address, boolean serving) {
        return new LocalReplica(deployment, "web-1", 1, InetAddress.ofLiteral(address), serving, "id");
    }

    private static ServiceView view(
            Deployment deployment,
            int wanted,
            String node,
            List<LocalReplica> local,
            List<Instance> told,
            Map<String, Double> loads) {
        return Views.of(
                new Views.Facts(deployment, wanted, node, local, told, loads, true, Optional.empty()), List.of());
    }

    @Test
    void replicas_have_the_weights_and_ports_that_their_deployment_gives_them() {
        Deployment db = Document.parse("""
                {"name": "web", "image": "a", "revision": 2, "address": "10.96.0.16",
                 "ports": [{"name": "read", "port": 80}, {"name": "write", "port": 81}],
                 "endpoint": {"selection": "operation-specific",
                              "replicas": [{"number": 1, "ports": ["write"]}, {"number": 2, "weight": 5}]}}""").deployment();
        var told = new Instance(
                OTHER,
                new Service(
                        "web.default", "/mycelium/tcp/1", Map.of("replica", "web-2", "number", "2", "revision", "2")),
                Health.PASSING);
        List<Replica> both = view(db, 2, "here", List.of(local(db, "10.97.0.2", true)), List.of(told), Map.of())
                .replicas();
        assertThat(both).extracting(Replica::weight).containsExactly(1, 5);
        assertThat(both.getFirst().operations()).contains("read", "write");
        assertThat(both.getLast().operations()).contains("read").doesNotContain("write");
    }

    @Test
    void containers_here_and_elsewhere_are_replicas_of_one_service() {
        var told = new Instance(
                OTHER,
                new Service(
                        "web.default", "/mycelium/tcp/1", Map.of("replica", "web-2", "number", "2", "revision", "2")),
                Health.PASSING);
        ServiceView view = view(WEB, 2, "here", List.of(local(WEB, "10.97.0.2", true)), List.of(told), Map.of());
        assertThat(view.replicas()).extracting(Replica::name).containsExactly("web-1", "web-2");
        assertThat(view.replicas().getFirst().container()).isPresent();
        assertThat(view.replicas().getLast().address()).contains(InetAddress.ofLiteral("10.96.0.18"));
        assertThat(view.replicas().getLast().node()).isEqualTo(OTHER.toString());
    }

    @Test
    void one_that_takes_anothers_place_is_not_reached_before_it_serves() {
        ServiceView view = view(
                WEB,
                1,
                "here",
                List.of(local(WEB, "10.97.0.3", false), local(WEB, "10.97.0.2", true)),
                List.of(),
                Map.of());
        assertThat(view.replicas())
                .singleElement()
                .satisfies(replica -> assertThat(replica.container()).contains(InetAddress.ofLiteral("10.97.0.2")));
    }

    @Test
    void a_container_of_a_deployment_that_had_the_name_before_is_no_replica() {
        Deployment next = Document.parse(
                        "{\"name\": \"web\", \"image\": \"a\", \"uid\": \"0123abcd\", \"address\": \"10.96.0.16\"}")
                .deployment();
        var told = new Instance(
                OTHER, new Service("web.default", "/x", Map.of("uid", "4567cdef", "revision", "1")), Health.PASSING);
        assertThat(view(next, 1, "here", List.of(local(WEB, "10.97.0.2", true)), List.of(told), Map.of())
                        .replicas())
                .isEmpty();
    }

    @Test
    void what_others_tell_need_make_no_sense() {
        var told = new Instance(
                OTHER, new Service("web.default", "/x", Map.of("number", "-1", "revision", "new")), Health.PASSING);
        assertThat(view(WEB, 1, "here", List.of(), List.of(told), Map.of()).replicas())
                .singleElement()
                .satisfies(replica -> assertThat(replica.address()).isEmpty());
    }

    @Test
    void replicas_have_the_load_that_their_nodes_told() {
        var told = new Instance(OTHER, new Service("web.default", "/x", Map.of()), Health.PASSING);
        Map<String, Double> loads = NodeLoad.of(List.of(node(OTHER.toString(), "0.7"), node("here", "much")));
        assertThat(view(WEB, 2, "here", List.of(local(WEB, "10.97.0.2", true)), List.of(told), loads)
                        .replicas())
                .extracting(Replica::node, Replica::load)
                .containsExactlyInAnyOrder(tuple(OTHER.toString(), 0.7), tuple("here", 0.0));
    }

    private static NodeReport node(String peer, String load) {
        return new NodeReport(
                peer, peer, true, Optional.empty(), Set.of(), Map.of(), List.of(), 0, Map.of("load", load));
    }

    @Test
    void a_load_that_hardly_changed_is_not_told_again() {
        assertThat(NodeLoad.told(0.3, 0.38)).isEqualTo(0.3);
        assertThat(NodeLoad.told(0.3, 0.44)).isEqualTo(0.4);
        assertThat(NodeLoad.told(0.3, 0)).isZero();
    }
}
