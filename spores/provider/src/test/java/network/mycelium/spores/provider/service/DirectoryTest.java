package network.mycelium.spores.provider.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.provider.latent.SporeNetwork;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DirectoryTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Service WEATHER = new Service("weather", "/weather/1.0.0", Map.of("region", "north"));

    private final SporeNetwork network = new SporeNetwork();
    private final List<SporeNetwork.Node> nodes = new ArrayList<>();
    private final List<NodeServices> services = new ArrayList<>();
    private final List<BundleDirectory> directories = new ArrayList<>();

    @BeforeEach
    void threeNodes() throws IOException {
        for (int i = 0; i < 3; i++) {
            SporeNetwork.Node node = network.node();
            var its = new NodeServices(node.spore, node.host);
            its.start();
            nodes.add(node);
            services.add(its);
            directories.add(new BundleDirectory(its));
        }
    }

    @AfterEach
    void close() throws Exception {
        services.forEach(NodeServices::stop);
        network.close();
    }

    private PeerId id(int node) {
        return nodes.get(node).host.id();
    }

    private void awaitNodes(int at, String service, PeerId... expected) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(directories.get(at).find(service))
                        .extracting(Instance::node)
                        .containsExactlyInAnyOrder(expected));
    }

    @Test
    void what_one_node_registers_others_find_until_it_is_closed() {
        Registration registration = directories.get(0).register(WEATHER);
        assertThat(directories.get(0).find("weather")).containsExactly(new Instance(id(0), WEATHER, Health.PASSING));
        awaitNodes(1, "weather", id(0));
        awaitNodes(2, "weather", id(0));
        assertThat(directories.get(2).names()).containsExactly("weather");
        registration.close();
        assertThat(directories.get(0).find("weather")).isEmpty();
        awaitNodes(1, "weather");
        awaitNodes(2, "weather");
    }

    @Test
    void entries_go_with_the_bundle_that_registered_them() {
        var other = new BundleDirectory(services.get(0));
        directories.get(0).register(WEATHER);
        other.register(new Service("maps", "/maps/1.0.0", Map.of()));
        awaitNodes(1, "maps", id(0));
        other.closeAll();
        awaitNodes(1, "maps");
        awaitNodes(1, "weather", id(0));
    }

    @Test
    void who_serves_no_more_is_skipped_everywhere() {
        Registration registration = directories.get(0).register(WEATHER);
        directories.get(1).register(WEATHER);
        awaitNodes(2, "weather", id(0), id(1));
        registration.health(Health.CRITICAL);
        awaitNodes(2, "weather", id(1));
        registration.health(Health.WARNING);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(directories.get(2).find("weather"))
                        .extracting(Instance::node)
                        .containsExactly(id(1), id(0)));
    }

    @Test
    void what_a_member_offered_is_known_after_its_death() throws Exception {
        directories.get(0).register(WEATHER);
        awaitNodes(2, "weather", id(0));
        assertThat(directories.get(2).lost("weather")).isEmpty();
        nodes.get(0).die();
        awaitNodes(2, "weather");
        assertThat(directories.get(2).lost("weather")).containsExactly(new Instance(id(0), WEATHER, Health.PASSING));
    }

    @Test
    void a_watcher_hears_of_each_change_and_one_that_fails_or_hangs_harms_no_other() throws Exception {
        BlockingQueue<List<PeerId>> heard = new LinkedBlockingQueue<>();
        directories.get(2).watch("weather", found -> {
            throw new IllegalStateException("this one always fails");
        });
        directories.get(2).watch("weather", found -> java.util.concurrent.locks.LockSupport.park());
        AutoCloseable watch = directories
                .get(2)
                .watch(
                        "weather",
                        found -> heard.add(found.stream().map(Instance::node).toList()));
        assertThat(heard.poll(30, TimeUnit.SECONDS)).isEmpty();
        directories.get(0).register(WEATHER);
        assertThat(heard.poll(30, TimeUnit.SECONDS)).containsExactly(id(0));
        nodes.get(0).die();
        assertThat(heard.poll(30, TimeUnit.SECONDS)).isEmpty();
        watch.close();
        directories.get(1).register(WEATHER);
        awaitNodes(2, "weather", id(1));
        assertThat(heard).isEmpty();
    }

    @Test
    void a_call_goes_to_the_next_instance_where_one_fails() throws IOException {
        directories.get(0).register(WEATHER);
        directories.get(1).register(WEATHER);
        awaitNodes(2, "weather", id(0), id(1));
        PeerId first = directories.get(2).find("weather").getFirst().node();
        PeerId answered = directories.get(2).call("weather", instance -> {
            if (instance.node().equals(first)) {
                throw new IOException("it just died");
            }
            return instance.node();
        });
        assertThat(answered).isNotEqualTo(first);
        assertThatThrownBy(() -> directories.get(2).call("weather", instance -> {
                    throw new IOException("no answer from " + instance.node());
                }))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no answer from")
                .satisfies(e -> assertThat(e.getSuppressed()).hasSize(1));
        assertThatThrownBy(() -> directories.get(2).call("maps", Instance::node))
                .hasMessageContaining("No member offers the service maps");
    }

    @Test
    void what_is_too_much_is_refused_by_name_and_the_rest_stays() {
        Directory directory = directories.get(0);
        directory.register(WEATHER);
        assertThatThrownBy(() -> new Service("Weather!", "/w", Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Weather!");
        assertThatThrownBy(() -> new Service("weather", "/w".repeat(200), Map.of()))
                .hasMessageContaining("endpoint of the service weather has 400");
        assertThatThrownBy(() -> new Service("weather", "/w", Map.of("key", "x".repeat(300))))
                .hasMessageContaining("attribute key of the service weather has 303");
        var large = new Service("large", "/l", Map.of("a", "x".repeat(250), "b", "x".repeat(250)));
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 20; i++) {
                        directory.register(large);
                    }
                })
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("large is not registered");
        awaitNodes(1, "weather", id(0));
    }

    @Test
    void a_node_that_unloads_its_spores_and_lives_on_offers_nothing_any_more() throws Exception {
        directories.get(0).register(WEATHER);
        awaitNodes(1, "weather", id(0));
        services.get(0).stop();
        nodes.get(0).unload();
        awaitNodes(1, "weather");
        awaitNodes(2, "weather");
    }

    @Test
    void a_client_finds_services_by_its_homes_and_no_question_fails_when_one_of_three_dies() throws Exception {
        directories.get(0).register(WEATHER);
        directories.get(1).register(WEATHER);
        // It asks any of them.
        for (int home = 0; home < nodes.size(); home++) {
            awaitNodes(home, "weather", id(0), id(1));
        }
        SporeNetwork.Node client = network.client();
        var its = new NodeServices(client.spore, client.host);
        its.start();
        var directory = new BundleDirectory(its);
        assertThat(directory.find("weather")).extracting(Instance::node).containsExactlyInAnyOrder(id(0), id(1));
        assertThat(client.spore.source().orElseThrow()).contains("answered by");
        nodes.get(0).die();
        assertThat(directory.find("weather")).extracting(Instance::node).containsExactly(id(1));
        assertThat(directory.find("maps")).isEmpty();

        // It offers something, too, though nobody can ask it.
        directory.register(new Service("maps", "/maps/1.0.0", Map.of()));
        awaitNodes(2, "maps", client.host.id());

        nodes.get(1).host.close();
        nodes.get(2).host.close();
        await().atMost(SOON).until(() -> {
            directory.find("weather");
            return client.spore.source().orElseThrow().contains("none of");
        });
        assertThat(directory.find("weather")).extracting(Instance::node).containsExactly(id(1));
        its.stop();
    }
}
