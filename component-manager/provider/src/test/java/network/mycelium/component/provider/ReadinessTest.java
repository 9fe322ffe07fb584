package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.provider.framework.WorkDeadline;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;

class ReadinessTest {
    private static final String RUNNABLE = "java.lang.Runnable";

    @TempDir
    Path temp;

    private Workbench bench;

    @BeforeEach
    void start() throws Exception {
        bench = new Workbench(temp);
    }

    @AfterEach
    void stop() throws Exception {
        bench.close();
    }

    private Bundle started(TestBundle bundle) throws Exception {
        Bundle installed = bench.install(bundle);
        installed.start();
        return installed;
    }

    private String problem(Bundle bundle) {
        return bench.readiness.problem(List.of(bundle));
    }

    @Test
    void a_bundle_that_is_active_and_declares_nothing_is_up() throws Exception {
        assertThat(problem(started(TestBundle.named("a", "1.0.0")))).isEmpty();
    }

    @Test
    void one_that_is_not_active_says_why() throws Exception {
        assertThat(problem(bench.install(TestBundle.named("a", "1.0.0")))).isEqualTo("a 1.0.0 is not active");
        Bundle failing = bench.install(TestBundle.named("b", "1.0.0").activator(Activators.Fails.class));
        try {
            bench.installed.start(failing);
        } catch (BundleException e) {
            assertThat(e).hasRootCauseMessage("no disk");
        }
        assertThat(problem(failing)).isEqualTo("b 1.0.0 did not start: no disk");
    }

    @Test
    void a_lazy_bundle_is_activated_so_that_its_failure_shows() throws Exception {
        bench.publish(
                TestBundle.named("a", "1.0.0")
                        .header("Bundle-ActivationPolicy", "lazy")
                        .activator(Activators.Registers.class),
                TestBundle.named("a", "2.0.0")
                        .header("Bundle-ActivationPolicy", "lazy")
                        .activator(Activators.Fails.class));

        bench.load("a@1.0.0");
        assertThat(bench.context.getServiceReference(Runnable.class)).isNotNull();
        assertThatThrownBy(() -> bench.change(Change.Kind.UPDATE, "a")).hasMessageContaining("no disk");
    }

    /// A node has 15 seconds to stop in, and what a component lacks then does not come any more.
    @Test
    void nobody_waits_while_the_node_stops() throws Exception {
        System.clearProperty("test.stops");
        started(TestBundle.named("slow", "1.0.0").activator(Activators.StopsLate.class));
        Bundle lacking = started(TestBundle.component("a", "1.0.0").offers(RUNNABLE));
        var waiting = new FutureTask<>(
                () -> bench.readiness.await(List.of(lacking), new WorkDeadline(Duration.ofMinutes(1))));
        Thread.ofVirtual().start(waiting);
        bench.framework.stop();
        try {
            assertThat(waiting.get(20, TimeUnit.SECONDS)).endsWith("; the node stops");
        } finally {
            System.setProperty("test.stops", "");
        }
    }

    /// Else it would be taken for a bad version, and not be tried again after the next start.
    @Test
    void what_is_not_ready_because_the_node_stops_may_come_later() throws Exception {
        bench.ready = Duration.ofMinutes(1);
        System.clearProperty("test.stops");
        started(TestBundle.named("slow", "1.0.0").activator(Activators.StopsLate.class));
        bench.publish(TestBundle.component("a", "1.0.0").offers(RUNNABLE).activator(Activators.StopsFramework.class));
        try {
            assertThatThrownBy(() -> bench.load("a"))
                    .isInstanceOfSatisfying(
                            ComponentException.class,
                            e -> assertThat(e.kind()).isEqualTo(ComponentException.Kind.UNAVAILABLE));
        } finally {
            System.setProperty("test.stops", "");
        }
    }

    @Test
    void so_may_what_the_framework_does_not_install_because_the_node_stops() throws Exception {
        System.clearProperty("test.stops");
        started(TestBundle.named("slow", "1.0.0").activator(Activators.StopsLate.class));
        bench.publish(TestBundle.component("a", "1.0.0"));
        try {
            bench.framework.stop();
            await().until(() -> bench.framework.getState() == Bundle.STOPPING);
            assertThatThrownBy(() -> bench.load("a"))
                    .hasMessageContaining("The framework refused a bundle")
                    .isInstanceOfSatisfying(
                            ComponentException.class,
                            e -> assertThat(e.kind()).isEqualTo(ComponentException.Kind.UNAVAILABLE));
        } finally {
            System.setProperty("test.stops", "");
        }
    }

    @Test
    void a_start_that_hangs_fails_with_its_place_and_stack_trace() throws Exception {
        System.clearProperty("test.started");
        bench.startTimeout = Duration.ofSeconds(1);
        bench.publish(TestBundle.component("a", "1.0.0").activator(Activators.Waits.class));
        assertThatThrownBy(() -> bench.load("a")).hasMessageContaining("it did not start within 1.0 s, at ");
        assertThat(bench.installed.failures().traces(List.of("a 1.0.0"), ""))
                .singleElement()
                .asString()
                .contains("Felix.startBundle");
    }

    @Test
    void a_start_that_hangs_does_not_delay_the_stop_of_the_node() throws Exception {
        System.clearProperty("test.started");
        System.clearProperty("test.stops");
        started(TestBundle.named("slow", "1.0.0").activator(Activators.StopsLate.class));
        bench.startTimeout = Duration.ofHours(1);
        bench.publish(TestBundle.component("a", "1.0.0").activator(Activators.Waits.class));
        var loading = new FutureTask<>(() -> bench.load("a"));
        Thread.ofVirtual().start(loading);
        await().until(() -> bench.installed.all().values().stream().anyMatch(one -> one.getState() == Bundle.STARTING));
        bench.framework.stop();
        try {
            assertThatThrownBy(() -> loading.get(1, TimeUnit.MINUTES)).hasMessageContaining("the node stops");
        } finally {
            System.setProperty("test.stops", "");
        }
    }

    @Test
    void a_fragment_is_up_when_it_is_attached() throws Exception {
        Bundle fragment = bench.install(TestBundle.named("f", "1.0.0").header("Fragment-Host", "host"));
        assertThat(problem(fragment)).contains("is not attached");
        started(TestBundle.named("host", "1.0.0"));
        assertThat(problem(fragment)).isEmpty();
    }

    @Test
    void a_declared_service_must_be_registered() throws Exception {
        assertThat(problem(started(TestBundle.component("a", "1.0.0").offers(RUNNABLE))))
                .contains("has not registered its service " + RUNNABLE);
        assertThat(problem(started(
                        TestBundle.component("b", "1.0.0").offers(RUNNABLE).activator(Activators.Registers.class))))
                .isEmpty();
    }

    @Test
    void the_service_capability_of_a_foreign_bundle_is_no_guarantee() throws Exception {
        assertThat(problem(started(TestBundle.named("a", "1.0.0").offers(RUNNABLE))))
                .isEmpty();
    }

    @Test
    void what_comes_up_while_it_is_waited_for_is_up() throws Exception {
        Bundle late = started(TestBundle.component("a", "1.0.0").offers(RUNNABLE));
        var waiting = new CountDownLatch(1);
        Thread.ofVirtual().start(() -> {
            waiting.countDown();
            late.getBundleContext().registerService(Runnable.class, () -> {}, null);
        });
        waiting.await();
        assertThat(bench.readiness.await(List.of(late), new WorkDeadline(Duration.ofSeconds(10))))
                .isEmpty();
        Bundle never = started(TestBundle.component("b", "1.0.0").offers(RUNNABLE));
        assertThat(bench.readiness.await(List.of(never), new WorkDeadline(Duration.ofMillis(50))))
                .contains("b 1.0.0");
    }
}
