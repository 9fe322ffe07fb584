package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.Running;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.run.LocalDeployments;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Who deploys something hears how that ends.
@Timeout(300)
class RolloutWaitTest {
    /// Goes on by a step each time that somebody looks, however slow the machine is.
    private final AtomicLong looks = new AtomicLong();

    private final List<Replica> replicas = new ArrayList<>();
    private final List<Running> running = new ArrayList<>();
    private final List<String> shortfall = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private boolean alive = true;
    private long step = 500_000_000;
    private final Director director = Fakes.of(
            Director.class,
            Map.of(
                    "shortfall",
                    given -> shortfall,
                    "placement",
                    given -> List.of("A"),
                    "directives",
                    given -> List.of(),
                    "nodes",
                    given -> List.of(new NodeReport(
                            "A", "oak", alive, Optional.empty(), Set.of(), Map.of(), List.copyOf(running), 0))));
    private final DeploymentDirectives directing =
            new DeploymentDirectives(ServiceAddresses.of("10.96.0.0/16"), director);
    private Document document =
            directing.changed(Map.of("name", "web", "image", "a", "replicas", 2, "revision", 1), false);

    private void until(Directive directive, int seconds) throws InterruptedException {
        Deployment web = document.deployment();
        var view = new ServiceView(
                web.name(),
                web.namespace(),
                InetAddress.ofLiteral(web.address()),
                List.of(),
                EndpointPolicy.DEFAULT,
                Access.ALL,
                2,
                replicas);
        new RolloutWait(
                        director,
                        any -> Optional.of(view),
                        (_, node) -> node.equals("excluded"),
                        told::add,
                        () -> looks.incrementAndGet() * step)
                .until(web, directive, seconds);
    }

    @Test
    void it_is_over_when_all_replicas_serve() throws InterruptedException {
        replicas.add(Replica.elsewhere("web-1", "A", 1));
        replicas.add(Replica.elsewhere("web-2", "B", 1));
        until(directing.directive(document), 50);
        assertThat(String.join("\n", told)).isEmpty();
    }

    @Test
    void a_replica_on_a_node_that_the_new_placement_excludes_does_not_count() {
        replicas.add(Replica.elsewhere("web-1", "A", 1));
        replicas.add(Replica.elsewhere("web-2", "excluded", 1));

        assertThatThrownBy(() -> until(directing.directive(document), 3)).hasMessageContaining("1 of 2 replicas");
    }

    @Test
    void a_replica_that_its_volume_pins_counts_on_any_node() throws InterruptedException {
        var volume = Map.of("source", "data", "target", "/data");
        document = document.with("replicas", 1).with("volumes", List.of(volume));
        replicas.add(Replica.elsewhere("web-1", "excluded", 1));

        until(directing.directive(document), 3);
    }

    @Test
    void who_waited_in_vain_hears_what_each_node_says() {
        replicas.add(Replica.elsewhere("web-1", "A", 1));
        replicas.add(Replica.elsewhere("web-2", "B", 1).serving(false));
        running.add(new Running("containers/web", "", "MISSING", "there is no room"));
        assertThatThrownBy(() -> until(directing.directive(document), 3))
                .hasMessageContaining("Timed out after 3 s: 1 of 2 replicas are ready. oak: there is no room")
                .hasMessageContaining("`container services web`");
        assertThat(String.join("\n", told)).startsWith("1 of 2 replicas are ready. oak: there is no room");
    }

    @Test
    void it_ends_early_when_replicas_have_no_node() {
        replicas.add(Replica.elsewhere("web-1", "A", 1));
        shortfall.add("1 of 2 replicas have no node: each node runs at most one");
        assertThatThrownBy(() -> until(directing.directive(document), 300))
                .hasMessageStartingWith(
                        "1 of 2 replicas are ready. 1 of 2 replicas have no node: each node runs at most one");
    }

    @Test
    void an_unreachable_member_gets_a_minute_to_return() {
        alive = false;
        step = 5_000_000_000L;
        replicas.add(Replica.elsewhere("web-1", "B", 1));
        shortfall.add("waits for oak, which has its data and is unreachable");
        assertThatThrownBy(() -> until(directing.directive(document), 50)).hasMessageStartingWith("Timed out after 50");
        assertThatThrownBy(() -> until(directing.directive(document), 70))
                .hasMessageEndingWith("The others start when a node can run them.");
    }

    @Test
    void a_replica_whose_program_has_completed_is_not_awaited() throws InterruptedException {
        replicas.add(Replica.elsewhere("web-1", "B", 1));
        running.add(new Running("containers/web", "", "ACTIVE", LocalDeployments.COMPLETED));
        until(directing.directive(document), 300);
        assertThat(told).containsExactly("1 of 2 replicas are ready. oak: completed");
    }

    @Test
    void it_ends_early_when_the_program_keeps_ending() {
        running.add(new Running("containers/web", "", "FAILED", LocalDeployments.CRASH_LOOP + "exit code 1"));
        assertThatThrownBy(() -> until(directing.directive(document), 300))
                .hasMessageStartingWith("web is in a crash loop. oak: the program keeps ending: exit code 1");
    }
}
