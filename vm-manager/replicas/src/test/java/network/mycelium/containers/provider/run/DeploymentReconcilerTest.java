package network.mycelium.containers.provider.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.nio.channels.ClosedByInterruptException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import network.mycelium.component.Director;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.component.state.StateUnavailableException;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.driver.TaskContext;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.provider.driver.CleanupStack;
import network.mycelium.containers.provider.driver.RuntimeTask;
import network.mycelium.containers.provider.driver.Specs;
import network.mycelium.containers.provider.driver.TaskLauncher;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Container.Condition;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What runs on a node becomes what should run there, and others know of it at the right moment.
@Timeout(300)
@Tag("slow")
class DeploymentReconcilerTest {
    private static final String WEB = "{\"name\": \"web\", \"image\": \"a\", \"ports\": [80], \"revision\": 1}";

    private final List<FakeContainer> made = new CopyOnWriteArrayList<>();
    /// What others are told, and what became of containers, in its order.
    private final List<String> happened = new CopyOnWriteArrayList<>();
    private final List<Container> found = new ArrayList<>();
    private volatile Exception refusal;
    private volatile Callable<Object> slowStep = () -> null;
    private DeploymentReconciler web;

    private final TaskLauncher launcher = new TaskLauncher() {
        @Override
        public List<Container> found(String instance) {
            return found;
        }

        @Override
        public RuntimeTask start(Deployment deployment, TaskContext context) throws Exception {
            if (refusal != null) {
                throw refusal;
            }
            context.interruptibly(slowStep);
            var container =
                    new FakeContainer("web-" + deployment.revision(), Map.of(Specs.DOCUMENT, context.document()));
            made.add(container);
            return adopt(container, deployment, context::restart);
        }

        @Override
        public RuntimeTask adopt(Container container, Deployment deployment, Runnable restart) {
            var ends = new CleanupStack();
            ends.add(() -> happened.add("removed " + container.id()));
            ends.add(container::remove);
            return new RuntimeTask(container, deployment, 1, InetAddress.getLoopbackAddress(), ends);
        }

        @Override
        public void left(String instance) {
            happened.add("left " + instance);
        }
    };

    private final class Told implements Registration {
        private final String revision;

        Told(Service service) {
            revision = service.attributes().get("revision");
            happened.add("serves " + revision);
        }

        @Override
        public void health(Health health) {
            happened.add(health + " " + revision);
        }

        @Override
        public void close() {
            happened.add("withdrawn " + revision);
        }
    }

    private static <T> T answering(Class<T> type, java.util.function.Function<Object[], Object> register) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, given) -> method.getName().equals("register") ? register.apply(given) : List.of()));
    }

    private void begin(String document) {
        var directory = answering(Directory.class, given -> new Told((Service) given[0]));
        var replicas = new PeerReplicas(directory, answering(Director.class, given -> null), key -> List.of(), "this");
        web = new DeploymentReconciler("web", document, null, launcher, replicas, new Siblings(), () -> {});
        web.start();
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(50);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(happened.toString()).isLessThan(until);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    private void healthy(int container) throws InterruptedException {
        await(() -> made.size() > container);
        made.get(container).condition = Condition.HEALTHY;
        web.look();
        String revision = made.get(container).id.substring("web-".length());
        await(() -> happened.contains("serves " + revision) && web.health().state() == State.HEALTHY);
    }

    @Test
    void a_start_that_a_new_revision_interrupts_is_no_failure() throws Exception {
        String next = WEB.replace("\"revision\": 1", "\"revision\": 2");
        var seen = new CopyOnWriteArrayList<State>();
        slowStep = () -> {
            slowStep = () -> seen.add(web.health().state());
            web.want(next);
            throw new ClosedByInterruptException();
        };
        begin(WEB);

        healthy(0);

        assertThat(made.getFirst().id).isEqualTo("web-2");
        assertThat(seen).containsExactly(State.STARTING);
    }

    @AfterEach
    void end() throws InterruptedException {
        web.close();
        assertThat(made).allMatch(container -> container.state == Container.State.REMOVED);
    }

    @Test
    void others_hear_of_a_container_when_it_serves() throws InterruptedException {
        begin(WEB);
        await(() -> made.size() == 1);
        assertThat(web.health().state()).isEqualTo(State.STARTING);
        assertThat(happened).isEmpty();
        healthy(0);
        assertThat(happened).containsExactly("serves 1");
        assertThat(web.health().runs()).isEqualTo(WEB);
        made.getFirst().condition = Condition.UNHEALTHY;
        web.look();
        await(() -> happened.contains("CRITICAL 1"));
    }

    @Test
    void a_new_revision_serves_before_the_old_one_goes() throws InterruptedException {
        begin(WEB);
        healthy(0);
        web.want(WEB.replace("\"revision\": 1", "\"revision\": 2"));
        healthy(1);
        await(() -> happened.contains("removed web-1"));
        assertThat(happened).containsExactly("serves 1", "serves 2", "withdrawn 1", "removed web-1");
    }

    @Test
    void a_node_that_stands_by_is_well_and_takes_over_by_itself() throws InterruptedException {
        refusal = new WaitingException(State.STARTING, "it has no copy yet");
        begin(WEB);
        await(() -> web.health().problem().contains("no copy yet"));
        refusal = new WaitingException(State.HEALTHY, "");
        await(() -> web.health().state() == State.HEALTHY);
        assertThat(web.running()).isEmpty();
        refusal = null;
        healthy(0);
        web.want(null);
        await(() -> happened.contains("left web"));
        assertThat(happened).containsExactly("serves 1", "withdrawn 1", "removed web-1", "left web");
    }

    @Test
    void two_never_write_the_same_files() throws InterruptedException {
        String written = WEB.replace("[80]", "[80], \"volumes\": [{\"source\": \"data\", \"target\": \"/data\"}]");
        begin(written);
        healthy(0);
        web.want(written.replace("\"revision\": 1", "\"revision\": 2"));
        healthy(1);
        await(() -> happened.contains("serves 2"));
        assertThat(happened).containsExactly("serves 1", "withdrawn 1", "removed web-1", "serves 2");
    }

    @Test
    void a_change_of_the_service_alone_leaves_the_container_as_it_is() throws InterruptedException {
        begin(WEB);
        healthy(0);
        String scaled = WEB.replace("[80]", "[80, 81], \"replicas\": 5");
        web.want(scaled);
        await(() -> web.health().runs().equals(scaled) && web.health().state() == State.HEALTHY);
        assertThat(made).hasSize(1);
    }

    @Test
    void what_cannot_start_is_told_and_tried_again() throws InterruptedException {
        refusal = new UnfitException("no room", null);
        begin(WEB);
        await(() -> web.health().state() == State.UNFIT);
        assertThat(web.health().problem()).isEqualTo("no room");
        refusal = new IllegalStateException("no such image");
        await(() -> web.health().state() == State.FAILED);
        refusal = null;
        healthy(0);
    }

    @Test
    void a_program_that_ends_again_and_again_has_failed() throws InterruptedException {
        begin(WEB);
        await(() -> made.size() == 1);
        made.getFirst().state = Container.State.WAITING;
        made.getFirst().condition = Condition.UNHEALTHY;
        web.look();
        await(() -> !web.health().problem().isEmpty());
        assertThat(web.health().state()).isEqualTo(State.STARTING);
        made.getFirst().restarts = 3;
        await(() -> web.health().state() == State.FAILED);
    }

    @Test
    void what_ran_before_goes_on() throws InterruptedException {
        var before = new FakeContainer(
                "before", Map.of(Specs.DOCUMENT, Document.parse(WEB).text()));
        before.condition = Condition.HEALTHY;
        found.add(before);
        begin(WEB);
        await(() -> web.health().state() == State.HEALTHY);
        assertThat(made).isEmpty();
        made.add(before);
    }

    @Test
    void undeployed_it_is_withdrawn_and_ends_a_moment_later() throws InterruptedException {
        begin(WEB);
        healthy(0);
        long begun = System.nanoTime();
        web.want(null);
        await(() -> !web.isThere());
        assertThat(happened).containsSubsequence("withdrawn 1", "removed web-1");
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofSeconds(2));
        assertThat(web.want(WEB)).isFalse();
    }

    @Test
    void one_that_waits_for_its_data_is_stalled_until_it_starts() throws InterruptedException {
        refusal = new StateUnavailableException("its data may be on elm");
        begin(WEB);
        await(() -> web.stalled(Duration.ZERO).isPresent());
        assertThat(web.stalled(Duration.ZERO)).contains("its data may be on elm");
        assertThat(web.stalled(Duration.ofHours(1))).isEmpty();
        // Retries are no progress.
        await(() -> web.stalled(Duration.ofSeconds(2)).isPresent());
        refusal = null;
        healthy(0);
        assertThat(web.stalled(Duration.ZERO)).isEmpty();
    }
}
