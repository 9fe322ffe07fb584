package network.mycelium.containers.provider.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.network.Access.Source;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.directory.AnnouncedReplica;
import network.mycelium.containers.provider.run.LocalReplica;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;
import org.junit.jupiter.api.Test;

class ServiceCatalogTest {
    private static final PeerId OTHER = PeerId.ofPublicKey(new byte[36]);

    private final ServiceCatalog catalog = new ServiceCatalog();

    private static Deployment read(String name, String fields) {
        return Document.parse("{'name':'%s','namespace':'shop','address':'10.96.0.16',%s}"
                        .formatted(name, fields)
                        .replace('\'', '"'))
                .deployment();
    }

    /// With a replica on another node for each health.
    private static Views.Facts facts(Deployment deployment, Optional<Set<String>> tenant, Health... replicas) {
        List<Instance> told = IntStream.range(0, replicas.length)
                .mapToObj(i -> new Instance(OTHER, AnnouncedReplica.service(deployment, i + 1), replicas[i]))
                .toList();
        return new Views.Facts(deployment, replicas.length, "here", List.of(), told, Map.of(), true, tenant);
    }

    private static Source client(String service) {
        return new Source("here", service, false);
    }

    @Test
    void a_service_has_the_replicas_of_its_targets_and_their_access_rules() {
        Deployment open = read("a", "'image':'a','labels':{'app':'web'}");
        Deployment closed = read("b", "'image':'a','labels':{'app':'web'},'access':{'namespaces':['shop']}");
        Deployment service = read("web", "'kind':'service','ports':[80],'selector':{'app':'web'}");

        ServiceView view = catalog.update(List.of(
                        facts(service, Optional.empty()),
                        facts(open, Optional.empty(), Health.PASSING, Health.CRITICAL),
                        facts(closed, Optional.empty(), Health.PASSING),
                        facts(read("c", "'image':'a'"), Optional.empty(), Health.PASSING)))
                .get("web.shop")
                .view();

        assertThat(view.wanted()).isEqualTo(3);
        assertThat(view.replicas())
                .filteredOn(Replica::serving)
                .extracting(Replica::name)
                .containsExactly("a-1", "b-1");
        assertThat(view.replicas())
                .filteredOn(replica -> view.allows(client("x.other"), replica))
                .extracting(Replica::name)
                .containsExactly("a-1", "a-2");
    }

    @Test
    void a_tenant_admits_its_own_namespace_and_those_that_are_allowed() {
        Optional<Set<String>> tenant = Optional.of(Set.of("monitor"));
        var served = catalog.update(List.of(
                facts(read("a", "'image':'a'"), tenant),
                facts(read("b", "'image':'a','access':{'services':['x.other']}"), tenant)));
        List<String> clients = List.of("x.shop", "x.monitor", "x.other", "");

        assertThat(clients)
                .filteredOn(each -> served.get("a.shop").view().access().allows(client(each)))
                .containsExactly("x.shop", "x.monitor");
        assertThat(clients)
                .filteredOn(each -> served.get("b.shop").view().access().allows(client(each)))
                .containsExactly("x.other");
    }

    @Test
    void a_change_of_one_among_a_thousand_services_builds_one_view() {
        List<Views.Facts> all = new ArrayList<>(IntStream.range(0, 1000)
                .mapToObj(i -> facts(read("a" + i, "'image':'a'"), Optional.empty(), Health.PASSING))
                .toList());
        var before = catalog.update(all);
        all.set(7, facts(all.get(7).deployment(), Optional.empty(), Health.CRITICAL));

        catalog.update(all).forEach((key, now) -> {
            if (key.equals("a7.shop")) {
                assertThat(now).isNotEqualTo(before.get(key));
            } else {
                assertThat(now).isSameAs(before.get(key));
            }
        });
    }

    @Test
    void a_replica_is_announced_while_it_stays_unready() {
        List<Service> announced = new ArrayList<>();
        Deployment db = read("db", "'image':'a'");
        var starting = new LocalReplica(db, "db-1", 1, InetAddress.getLoopbackAddress(), false, "id");
        var ready = new LocalReplica(db, "db-1", 1, InetAddress.getLoopbackAddress(), true, "id");
        try (var unready = new UnreadyReplicas(service -> {
            announced.add(service);
            return Fakes.of(Registration.class, Map.of("close", Fakes.doing(_ -> announced.remove(service))));
        })) {
            unready.update(List.of(starting), 0);
            assertThat(announced).isEmpty();
            unready.update(List.of(starting), Duration.ofSeconds(2).toNanos());
            assertThat(announced).containsExactly(AnnouncedReplica.service(db, 1));
            unready.update(List.of(ready), Duration.ofSeconds(3).toNanos());
            assertThat(announced).isEmpty();
        }
    }
}
