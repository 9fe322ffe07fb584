package network.mycelium.containers.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.runtime.Container.Condition;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.spec.Health;
import network.mycelium.containers.runtime.spec.Probes;
import network.mycelium.containers.runtime.spec.Restart;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ProbesTest {
    @TempDir
    Path folder;

    private static Optional<Health> probe(String script, Duration start) {
        var command = new Health.Command(List.of("sh", "-c", script));
        return Optional.of(new Health(command, start, Duration.ofMillis(50), Duration.ofMinutes(1), 1, 1));
    }

    private static void run(Container container, String script) throws Exception {
        try (var exec = container.exec(ExecSpec.of("sh", "-c", script))) {
            exec.waitFor();
        }
    }

    @Test
    void startup_gates_the_other_probes_and_only_liveness_restarts() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            Container container = runtime.start(lab.spec("probed", "sleep 1000")
                    .probes(new Probes(
                            probe("[ -e /dev/shm/up ]", Duration.ofHours(1)),
                            probe("[ ! -e /dev/shm/busy ]", Duration.ZERO),
                            probe("[ -e /dev/shm/up ]", Duration.ZERO)))
                    .restart(Restart.ALWAYS)
                    .build());
            assertThat(container.hasStarted()).isFalse();
            run(container, "touch /dev/shm/busy /dev/shm/up");
            Lab.await("it is unready", () -> container.condition() == Condition.UNHEALTHY);
            assertThat(container.hasStarted()).isTrue();
            assertThat(container.fault()).startsWith("the readiness probe failed: `sh -c");

            run(container, "rm /dev/shm/busy");
            Lab.await("it is ready", () -> container.condition() == Condition.HEALTHY);
            assertThat(container.restarts()).isZero();
            assertThat(container.fault()).isEmpty();

            run(container, "rm /dev/shm/up");
            Lab.await("it has restarted", () -> container.restarts() == 1);
            assertThat(container.fault()).startsWith("the liveness probe failed");
            assertThat(container.condition()).isEqualTo(Condition.STARTING);
        }
    }

    @Test
    void a_failed_startup_probe_stops_a_program_that_never_restarts() throws Exception {
        var lab = new Lab(folder);
        try (var runtime = lab.runtime()) {
            Container container = runtime.start(lab.spec("late", "sleep 1000")
                    .probes(new Probes(probe("exit 3", Duration.ZERO), Optional.empty(), Optional.empty()))
                    .build());
            container.await();
            assertThat(container.fault()).isEqualTo("the startup probe failed: `sh -c exit 3` exited with code 3");
        }
    }
}
