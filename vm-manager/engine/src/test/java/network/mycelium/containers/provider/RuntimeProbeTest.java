package network.mycelium.containers.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.containers.runtime.Probe;
import org.junit.jupiter.api.Test;

class RuntimeProbeTest {
    private final AtomicReference<Probe> machine = new AtomicReference<>(new Probe(true, ""));
    private final AtomicInteger tried = new AtomicInteger();
    private final RuntimeProbe runtimeProbe = new RuntimeProbe(() -> {
        tried.incrementAndGet();
        return machine.get();
    });

    @Test
    void a_container_that_started_is_proof_enough() throws Exception {
        runtimeProbe.shown();
        assertThat(runtimeProbe.ask()).isEmpty();
        assertThat(runtimeProbe.askLater()).isEmpty();
        assertThat(tried).hasValue(0);
    }

    @Test
    void without_one_it_is_tried_until_it_works() {
        machine.set(new Probe(false, "runc is missing"));
        assertThat(runtimeProbe.problem()).isEmpty();
        assertThat(runtimeProbe.ask()).contains("runc is missing");
        assertThat(runtimeProbe.problem()).contains("runc is missing");
        machine.set(new Probe(true, ""));
        assertThat(runtimeProbe.ask()).isEmpty();
        assertThat(runtimeProbe.problem()).isEmpty();
        runtimeProbe.ask();
        assertThat(tried).hasValue(2);
    }

    @Test
    void nobody_tries_once_the_component_goes() throws Exception {
        runtimeProbe.close();
        assertThat(runtimeProbe.askLater()).isEmpty();
        assertThat(tried).hasValue(0);
    }
}
