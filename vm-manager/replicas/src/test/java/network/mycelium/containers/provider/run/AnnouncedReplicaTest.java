package network.mycelium.containers.provider.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.driver.CleanupStack;
import network.mycelium.containers.provider.driver.RuntimeTask;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;
import org.junit.jupiter.api.Test;

/// What nodes tell each other of their replicas.
class AnnouncedReplicaTest {
    private static final Deployment WEB = Document.parse(
                    "{\"name\": \"web\", \"image\": \"a\", \"replicas\": 3, \"revision\": 2}")
            .deployment();

    /// What all nodes know.
    private final List<Instance> told = new ArrayList<>();
    private final List<PeerId> nodes = new ArrayList<>(List.of(peer(36), peer(37), peer(38)));

    AnnouncedReplicaTest() {
        nodes.sort(java.util.Comparator.comparing(PeerId::toString));
    }

    private static PeerId peer(int length) {
        return PeerId.ofPublicKey(new byte[length]);
    }

    private Directory directory(PeerId node) {
        return Fakes.of(
                Directory.class,
                Map.of(
                        "find",
                                given -> told.stream()
                                        .filter(one -> one.health() != Health.CRITICAL)
                                        .toList(),
                        "register", given -> register(node, (Service) given.getFirst())));
    }

    private Registration register(PeerId node, Service service) {
        told.add(new Instance(node, service, Health.PASSING));
        return Fakes.of(
                Registration.class,
                Map.of(
                        "health",
                        Fakes.doing(given ->
                                told.replaceAll(one -> one.service().equals(service)
                                        ? new Instance(node, service, (Health) given.getFirst())
                                        : one)),
                        "close",
                        Fakes.doing(given -> told.removeIf(one -> one.service().equals(service)))));
    }

    private PeerReplicas replicas(int node) {
        return new PeerReplicas(
                directory(nodes.get(node)),
                Fakes.of(Director.class, Map.of("directives", given -> List.of())),
                key -> List.of(),
                nodes.get(node).toString());
    }

    private Running runs(int node, Deployment deployment, int number) {
        var running = new Running(new RuntimeTask(
                new FakeContainer("web-" + number, Map.of()),
                deployment,
                number,
                InetAddress.getLoopbackAddress(),
                new CleanupStack()));
        running.serve(true, directory(nodes.get(node)));
        return running;
    }

    @Test
    void all_serve_when_as_many_of_the_new_revision_do_as_are_wanted() {
        runs(
                0,
                Document.parse("{\"name\": \"web\", \"image\": \"a\", \"revision\": 1}")
                        .deployment(),
                1);
        runs(0, WEB, 1);
        runs(1, WEB, 2);
        assertThat(replicas(0).allServe(WEB)).isFalse();
        Running last = runs(2, WEB, 3);
        assertThat(replicas(0).allServe(WEB)).isTrue();
        assertThat(last.serve(false, directory(nodes.get(2)))).isTrue();
        assertThat(replicas(0).allServe(WEB)).isFalse();
    }

    @Test
    void replicas_of_a_deployment_that_had_the_name_before_are_none_of_the_new_one() {
        Deployment before = named("0123abcd");
        Deployment now = named("4567cdef");
        Running old = runs(0, before, 1);
        assertThat(replicas(1).allServe(before)).isTrue();
        assertThat(replicas(1).allServe(now)).isFalse();
        assertThat(replicas(1).number(now, 0, Set.of()))
                .as("nobody has the first number")
                .isEqualTo(1);
        old.withdraw(0);
        runs(1, now, 1);
        assertThat(replicas(0).allServe(now)).isTrue();
    }

    private static Deployment named(String uid) {
        return Document.parse("{\"name\": \"web\", \"image\": \"a\", \"revision\": 1, \"uid\": \"%s\"}".formatted(uid))
                .deployment();
    }

    @Test
    void others_know_a_replica_by_name_number_and_revision_until_it_is_withdrawn() {
        Running running = runs(0, WEB, 1);
        assertThat(told).singleElement().satisfies(one -> {
            assertThat(one.service().name()).isEqualTo("web.default");
            assertThat(one.service().attributes())
                    .containsOnly(Map.entry("replica", "web-1"), Map.entry("number", "1"), Map.entry("revision", "2"));
        });
        assertThat(running.serve(true, directory(nodes.get(0))))
                .as("nothing new")
                .isFalse();
        running.withdraw(0);
        assertThat(told).isEmpty();
        assertThat(running.serve(true, directory(nodes.get(0))))
                .as("it never comes back")
                .isFalse();
        assertThat(told).isEmpty();
    }
}
