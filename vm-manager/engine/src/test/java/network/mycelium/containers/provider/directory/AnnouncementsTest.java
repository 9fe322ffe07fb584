package network.mycelium.containers.provider.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.directory.compat.PackedReplica;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;
import org.junit.jupiter.api.Test;

/// Nodes share a directory that has the limits of the real one.
class AnnouncementsTest {
    private final List<Instance> records = new ArrayList<>();

    private StableDirectory node(int number) {
        PeerId peer = PeerId.ofPublicKey(new byte[20 + number]);
        var directory = new StableDirectory();
        directory.attach(Fakes.of(
                Directory.class,
                Map.of(
                        "register", given -> register(peer, (Service) given.getFirst()),
                        "find", given -> registered((String) given.getFirst()))));
        return directory;
    }

    /// What an earlier version finds.
    private List<Instance> registered(String name) {
        return records.stream().filter(one -> one.service().name().equals(name)).toList();
    }

    private Registration register(PeerId peer, Service service) {
        var instance = new Instance(peer, service, Health.PASSING);
        records.add(instance);
        List<Service> own = records.stream()
                .filter(one -> one.node().equals(peer))
                .map(Instance::service)
                .toList();
        assertThat(own.size()).isLessThanOrEqualTo(Directory.MAX_SERVICES);
        assertThat(own.stream().mapToInt(AnnouncementsTest::bytes).sum()).isLessThanOrEqualTo(Directory.MAX_BYTES);
        return Fakes.of(Registration.class, Map.of("close", Fakes.doing(_ -> records.remove(instance))));
    }

    /// No less than its encoding.
    private static int bytes(Service service) {
        return 8
                + (service.name() + service.endpoint() + service.attributes()).length()
                + 6 * service.attributes().size();
    }

    private static Deployment deployment(int number) {
        return Document.of(Map.of(
                        "name",
                        "application-" + number,
                        "image",
                        "a",
                        "uid",
                        "%08x".formatted(number * 7919),
                        "revision",
                        1 + number,
                        "update",
                        Map.of("strategy", number % 3 == 0 ? "blue-green" : "rolling")))
                .deployment();
    }

    @Test
    void every_node_finds_1100_deployments_on_ten_nodes() {
        List<StableDirectory> nodes =
                IntStream.range(0, 10).mapToObj(this::node).toList();
        List<Service> services = IntStream.range(0, 1100)
                .mapToObj(i -> AnnouncedReplica.service(deployment(i), 1 + i % 1000))
                .toList();
        List<Registration> registrations = IntStream.range(0, 1100)
                .mapToObj(i -> nodes.get(i % 10).register(services.get(i)))
                .toList();

        for (Service service : services) {
            assertThat(nodes.getLast().find(service.name()))
                    .extracting(Instance::service)
                    .containsExactly(service);
        }
        registrations.forEach(Registration::close);
        assertThat(records).isEmpty();
    }

    @Test
    void earlier_versions_see_the_replicas_that_fit() {
        StableDirectory node = node(0);
        IntStream.rangeClosed(1, 30).forEach(i -> node.register(AnnouncedReplica.service(deployment(1), i)));

        assertThat(registered("application-1.default")).hasSize(30).isEqualTo(records);
    }

    @Test
    void a_full_record_refuses_a_replica_and_keeps_the_others() {
        StableDirectory node = node(0);

        assertThatIllegalStateException()
                .isThrownBy(() -> IntStream.rangeClosed(1, 1000)
                        .forEach(i -> node.register(AnnouncedReplica.service(deployment(1), i))))
                .withMessageContaining("record is full");
        assertThat(node.find("application-1.default")).hasSizeGreaterThan(200).doesNotHaveDuplicates();
    }

    @Test
    void a_replica_that_is_not_ready_is_found_only_by_the_proxy() {
        StableDirectory node = node(0);
        Service service = AnnouncedReplica.service(deployment(1), 1);
        Registration unready = node.registerUnready(service);

        assertThat(node.find(service.name())).isEmpty();
        assertThat(node.replicas().apply(service.name()))
                .extracting(Instance::health)
                .containsExactly(Health.CRITICAL);
        unready.health(Health.PASSING);
        assertThat(node.find(service.name())).hasSize(1);
    }

    @Test
    void a_malformed_page_hides_no_other_replica() {
        StableDirectory node = node(0);
        Service service = AnnouncedReplica.service(deployment(1), 1);
        node.registerUnready(service);
        for (String text : List.of("not Base64", "AAAA", "////////////////////////")) {
            node(1).register(new Service(PackedReplica.SERVICE, "/x", Map.of("a", text)));
        }

        assertThat(node.replicas().apply(service.name())).hasSize(1);
    }
}
