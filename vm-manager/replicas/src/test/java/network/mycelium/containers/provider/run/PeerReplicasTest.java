package network.mycelium.containers.provider.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Selector;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;
import network.mycelium.spores.service.Service;
import org.junit.jupiter.api.Test;

/// Replicas on different nodes agree about their numbers without asking each other.
class PeerReplicasTest {
    private static final String FIRST = "12D3KooWAYjxA62dWgahX1Sef6ruxhtoU2J1B7isUVrS6HNGJxKS";
    private static final String SECOND = "12D3KooWCuFDyKvvaiyLNavLUjVdRDMQ5LvVq9Qk2wjG83Tyf2k7";
    private static final String WEB = "{\"name\": \"web\", \"image\": \"a\", \"replicas\": 2, \"revision\": 1}";
    private static final String ONCE = "{\"name\": \"web\", \"image\": \"a\", \"singleton\": true, \"revision\": 1}";

    private static <T> T answering(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, given) -> answers.get(method.getName())));
    }

    /// @param placed as that node has heard it
    /// @param told of other nodes
    private static PeerReplicas on(String node, List<String> placed, List<Instance> told) {
        Directive directive = new Directive(
                        "containers",
                        "",
                        Selector.EVERY,
                        2,
                        0,
                        Optional.empty(),
                        Instant.MAX,
                        1,
                        Instant.EPOCH,
                        List.of())
                .of("web", Needs.NONE, Spread.NODES, List.of());
        return new PeerReplicas(
                answering(Directory.class, Map.of("find", told)),
                answering(
                        Director.class,
                        Map.of(
                                "directives",
                                List.of(directive),
                                "replicas",
                                placed.stream().collect(Collectors.toMap(peer -> peer, _ -> 1)))),
                key -> List.of(),
                node);
    }

    private static Instance replica(String node, int number) {
        var service = new Service("web", "/x", Map.of("number", Integer.toString(number), "revision", "1"));
        return new Instance(PeerId.parse(node), service, Health.PASSING);
    }

    private static Deployment deployment(String document) {
        return Document.parse(document).deployment();
    }

    @Test
    void two_that_begin_at_once_take_different_numbers_whoever_each_heard_of_first() {
        Deployment web = deployment(WEB);
        assertThat(on(FIRST, List.of(FIRST, SECOND), List.of()).number(web, 0, Set.of()))
                .isEqualTo(1);
        assertThat(on(SECOND, List.of(SECOND, FIRST), List.of()).number(web, 0, Set.of()))
                .isEqualTo(2);
    }

    @Test
    void a_replica_keeps_its_number_and_takes_none_of_its_own_node() {
        PeerReplicas here = on(SECOND, List.of(FIRST, SECOND), List.of(replica(FIRST, 1)));

        assertThat(here.number(deployment(WEB), 7, Set.of(2))).isEqualTo(7);
        assertThat(here.number(deployment(WEB), 1, Set.of(2))).isEqualTo(3);
    }

    @Test
    void of_two_with_the_same_number_one_gives_way() {
        Deployment web = deployment(WEB);
        assertThat(on(SECOND, List.of(SECOND), List.of(replica(FIRST, 1))).isDoubled(web, 1))
                .isTrue();
        assertThat(on(FIRST, List.of(FIRST), List.of(replica(SECOND, 1))).isDoubled(web, 1))
                .isFalse();
    }

    @Test
    void what_runs_once_goes_on_though_a_node_is_heard_again_that_had_it_before() {
        PeerReplicas here = on(SECOND, List.of(SECOND), List.of(replica(FIRST, 1)));
        assertThat(here.number(deployment(ONCE), 0, Set.of())).isEqualTo(1);
        assertThat(here.isDoubled(deployment(ONCE), 1)).isFalse();
    }
}
