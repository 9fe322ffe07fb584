package network.mycelium.shell.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Readiness;
import network.mycelium.shell.provider.command.CommandFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleListener;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.FrameworkListener;
import org.osgi.framework.startlevel.FrameworkStartLevel;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BootGateTest {
    private final AtomicReference<FrameworkListener> listener = new AtomicReference<>();

    private final AtomicReference<BundleListener> bundles = new AtomicReference<>();

    private BootGate gate(int level) {
        return gate(level, Duration.ofHours(1));
    }

    private BootGate gate(int level, Duration patience) {
        return gate(level, patience, System::nanoTime);
    }

    private BootGate gate(int level, Duration patience, LongSupplier nanos) {
        var levels = Fakes.of(FrameworkStartLevel.class, Map.of("getStartLevel", a -> level));
        var system = Fakes.of(Bundle.class, Map.of("adapt", a -> levels));
        return new BootGate(
                Fakes.of(
                        BundleContext.class,
                        Map.of(
                                "getBundle",
                                a -> system,
                                "getProperty",
                                a -> "35",
                                "addBundleListener",
                                Fakes.doing(a -> bundles.set((BundleListener) a.getFirst())),
                                "addFrameworkListener",
                                Fakes.doing(a -> listener.set((FrameworkListener) a.getFirst())))),
                patience,
                nanos);
    }

    private void started() {
        listener.get()
                .frameworkEvent(new FrameworkEvent(FrameworkEvent.STARTED, Fakes.of(Bundle.class, Map.of()), null));
    }

    private static Thread waits(BootGate gate) {
        return Thread.ofVirtual().start(() -> {
            try {
                gate.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    @Test
    void a_command_waits_for_those_of_the_core_and_no_longer() throws Exception {
        BootGate gate = gate(15);
        Thread waiting = waits(gate);
        assertThat(waiting.join(Duration.ofMillis(100))).isFalse();
        gate.bind(null);
        waiting.join();
    }

    @Test
    void a_missing_command_is_worth_a_retry_until_all_bundles_have_started() throws Exception {
        BootGate gate = gate(15, Duration.ZERO);
        gate.awaitAll();
        assertThatThrownBy(gate::requireStarted)
                .hasMessageContaining("still starting")
                .satisfies(e -> assertThat(((CommandFailure) e).exit()).isEqualTo(69));
        started();
        gate.requireStarted();
    }

    private static Readiness need(String scope, BooleanSupplier ready) {
        return Fakes.of(
                Readiness.class,
                Map.of(
                        "isNeededBy", a -> a.getFirst().equals(scope),
                        "isReady", a -> ready.getAsBoolean(),
                        "problem", a -> scope + " is broken. Mend it."));
    }

    @Test
    void a_command_waits_for_what_it_needs_and_for_nothing_else() throws Exception {
        BootGate gate = gate(35, Duration.ofHours(1));
        var looks = new AtomicInteger();
        gate.needs = List.of(need("other", () -> false), need("network", () -> looks.incrementAndGet() > 3));
        gate.awaitNeeds("network", "members");
        assertThat(looks).hasValue(4);
        gate.awaitNeeds("component", "load");
    }

    @Test
    void a_command_of_a_component_waits_for_the_network_and_runs_also_without_it() throws Exception {
        BootGate patient = gate(35, Duration.ofHours(1));
        var looks = new AtomicInteger();
        patient.needs = List.of(need("network", () -> looks.incrementAndGet() > 3));
        patient.awaitReadiness();
        assertThat(looks).hasValue(4);

        BootGate late = gate(35, Duration.ZERO);
        late.needs = List.of(need("network", () -> false));
        late.awaitReadiness();
    }

    @Test
    void what_does_not_come_in_time_is_told_with_what_to_do() {
        BootGate gate = gate(35, Duration.ZERO);
        gate.needs = List.of(need("network", () -> false));
        assertThatThrownBy(() -> gate.awaitNeeds("network", "members"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("network is broken. Mend it.");
    }

    @Test
    void a_command_waits_also_after_a_boot_that_took_long() throws Exception {
        var now = new AtomicLong();
        BootGate gate = gate(15, BootGate.TIMEOUT, now::get);
        var looks = new AtomicInteger();
        gate.needs = List.of(need("network", () -> looks.incrementAndGet() > 3));
        now.set(BootGate.TIMEOUT.multipliedBy(2).toNanos());
        started();
        gate.awaitNeeds("network", "members");
        assertThat(looks).hasValue(4);
    }

    @Test
    void a_command_waits_for_as_long_as_bundles_start() throws Exception {
        var now = new AtomicLong();
        BootGate gate = gate(15, BootGate.TIMEOUT, now::get);
        var looks = new AtomicInteger();
        gate.needs = List.of(need("network", () -> {
            now.addAndGet(BootGate.TIMEOUT.toNanos() / 2);
            bundles.get().bundleChanged(new BundleEvent(BundleEvent.STARTED, Fakes.of(Bundle.class, Map.of())));
            return looks.incrementAndGet() > 5;
        }));
        gate.awaitNeeds("network", "members");
    }

    @Test
    void what_is_missing_during_the_boot_is_not_reported_as_broken() {
        BootGate gate = gate(15, Duration.ZERO);
        gate.needs = List.of(need("network", () -> false));
        assertThatThrownBy(() -> gate.awaitNeeds("network", "init"))
                .hasMessageContaining("still starting")
                .satisfies(e -> assertThat(((CommandFailure) e).exit()).isEqualTo(69));
    }

    @Test
    void a_need_that_fails_stands_before_no_command() throws Exception {
        BootGate gate = gate(35, Duration.ofHours(1));
        gate.needs = List.of(Fakes.of(Readiness.class, Map.of()), need("network", () -> {
            throw new IllegalStateException("broken");
        }));
        gate.awaitNeeds("network", "members");
    }

    @Test
    void a_node_that_is_up_without_its_commands_has_a_shell() throws Exception {
        Thread waiting = waits(gate(15));
        started();
        waiting.join();
        gate(35).await();
    }
}
