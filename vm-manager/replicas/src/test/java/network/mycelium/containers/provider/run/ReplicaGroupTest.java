package network.mycelium.containers.provider.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import network.mycelium.component.Director;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.driver.TaskContext;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.driver.CleanupStack;
import network.mycelium.containers.provider.driver.RuntimeTask;
import network.mycelium.containers.provider.driver.Specs;
import network.mycelium.containers.provider.driver.TaskLauncher;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Container.Condition;
import network.mycelium.node.Fakes;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Registration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Several replicas on one node have different numbers, and one of them serves at every moment of an update.
@Timeout(300)
@Tag("slow")
class ReplicaGroupTest {
    private static final String WEB = "{\"name\": \"web\", \"image\": \"a\", \"ports\": [80], \"revision\": 1}";
    private static final String NEXT = WEB.replace("1}", "2}");

    /// By ID, which is `INSTANCE-NUMBER-rREVISION`.
    private final Map<String, FakeContainer> containers = new ConcurrentSkipListMap<>();

    private final List<Container> found = new ArrayList<>();
    private final AtomicInteger announced = new AtomicInteger();
    private final AtomicInteger fewest = new AtomicInteger(Integer.MAX_VALUE);
    private volatile int capacity = Integer.MAX_VALUE;
    private volatile Condition born = Condition.HEALTHY;
    private ReplicaGroup group;

    private final TaskLauncher launcher = Fakes.of(
            TaskLauncher.class,
            Map.of(
                    "found", _ -> found,
                    "left", _ -> null,
                    "start", given -> start((Deployment) given.get(0), (TaskContext) given.get(1)),
                    "adopt", given -> task((FakeContainer) given.get(0), (Deployment) given.get(1))));

    private synchronized RuntimeTask start(Deployment deployment, TaskContext context) throws UnfitException {
        if (containers.size() >= capacity) {
            throw new UnfitException("no memory", null);
        }
        String id = "%s-%d-r%d".formatted(deployment.instance(), context.replica(), deployment.revision());
        return task(container(id, context.document(), context.replica()), deployment);
    }

    private FakeContainer container(String id, String document, int number) {
        var container =
                new FakeContainer(id, Map.of(Specs.DOCUMENT, document, "mycelium.number", Integer.toString(number)));
        container.condition = born;
        return container;
    }

    private RuntimeTask task(FakeContainer container, Deployment deployment) {
        containers.put(container.id, container);
        var ends = new CleanupStack();
        ends.add(() -> containers.remove(container.id));
        return new RuntimeTask(container, deployment, Specs.number(container), InetAddress.getLoopbackAddress(), ends);
    }

    private Registration announce() {
        announced.incrementAndGet();
        return Fakes.of(
                Registration.class,
                Map.of("close", Fakes.doing(_ -> fewest.accumulateAndGet(announced.decrementAndGet(), Math::min))));
    }

    private void begin(String instance, String document, int count) {
        var peers = new PeerReplicas(
                Fakes.of(Directory.class, Map.of("find", _ -> List.of(), "register", _ -> announce())),
                Fakes.of(Director.class, Map.of("directives", _ -> List.of())),
                _ -> List.of(),
                "this");
        group = new ReplicaGroup(instance, launcher, peers, () -> {});
        group.want(document, count);
    }

    private void awaitHealthy(String... ids) {
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            assertThat(containers.keySet()).containsExactlyInAnyOrder(ids);
            assertThat(group.health().state()).isEqualTo(State.HEALTHY);
        });
    }

    @AfterEach
    void end() throws InterruptedException {
        for (DeploymentReconciler one : group.reconcilers()) {
            one.close();
        }
        assertThat(containers).isEmpty();
    }

    @Test
    void scaling_adds_free_numbers_and_removes_the_highest() {
        begin("web", WEB, 3);
        awaitHealthy("web-1-r1", "web-2-r1", "web-3-r1");
        assertThat(group.select("web/2")
                        .getFirst()
                        .running()
                        .getFirst()
                        .container()
                        .id())
                .isEqualTo("web-2-r1");

        group.want(WEB, 1);
        awaitHealthy("web-1-r1");

        group.want(WEB, 110);
        awaitHealthy(
                IntStream.rangeClosed(1, 110).mapToObj("web-%d-r1"::formatted).toArray(String[]::new));

        group.drop();
        await().atMost(Duration.ofMinutes(2)).until(() -> !group.isThere());
    }

    @Test
    void an_update_that_does_not_become_healthy_stops_at_the_canary() {
        begin("web", WEB, 3);
        awaitHealthy("web-1-r1", "web-2-r1", "web-3-r1");
        born = Condition.UNHEALTHY;

        group.want(NEXT, 3);

        await().atMost(Duration.ofMinutes(2)).until(() -> group.health().state() == State.FAILED);
        assertThat(containers.keySet()).containsExactly("web-1-r1", "web-1-r2", "web-2-r1", "web-3-r1");
        assertThat(announced).hasValue(3);
    }

    @Test
    void an_update_on_a_full_node_drains_one_replica_at_a_time() {
        capacity = 2;
        begin("web", WEB, 2);
        awaitHealthy("web-1-r1", "web-2-r1");

        group.want(NEXT.replace("2}", "2, \"update\": {\"canaries\": 0, \"wavePercent\": 100}}"), 2);

        awaitHealthy("web-1-r2", "web-2-r2");
        assertThat(fewest).hasValue(1);
    }

    @Test
    void each_replica_adopts_one_of_the_containers_that_ran_before() {
        found.addAll(List.of(container("two", WEB, 2), container("five", WEB, 5)));

        begin("web", WEB, 2);

        awaitHealthy("two", "five");
    }

    @Test
    void a_stateful_replica_runs_as_its_ordinal_and_reports_the_directed_document() {
        String stateful = WEB.replace("1}", "1, \"stateful\": true, \"replicas\": 3}");

        begin("web.2", stateful, 1);

        awaitHealthy("web.2-3-r1");
        assertThat(group.health().runs()).isEqualTo(stateful);
    }

    @Test
    void a_document_with_a_local_volume_runs_once_whatever_the_count() {
        begin("web", WEB.replace("1}", "1, \"imageVolumes\": [\"/data\"]}"), 3);

        awaitHealthy("web-1-r1");
        assertThat(group.reconcilers()).hasSize(1);
    }
}
