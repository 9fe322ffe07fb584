package network.mycelium.containers.provider.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Container.Condition;
import network.mycelium.containers.runtime.Container.State;
import network.mycelium.containers.runtime.Runtime;
import network.mycelium.containers.runtime.Settings;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Health;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.spec.Probes;
import network.mycelium.containers.runtime.spec.Restart;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pods of the host's shell, under runc.
@Tag("slow")
class PodContainerTest {
    @TempDir
    Path folder;

    private Runtime runtime;

    @BeforeEach
    void open() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "Containers need root");
        Files.createDirectory(folder.resolve("layer"));
        Files.createDirectory(folder.resolve("shared"));
        runtime = new Runtime(folder.resolve("home"), new Settings("runc", folder.resolve("run"), 1 << 20, 3, 5));
    }

    @AfterEach
    void close() throws Exception {
        if (runtime != null) {
            runtime.close();
        }
    }

    private Builder spec(String label, String name, String script) {
        var shared = new Mount(folder.resolve("shared"), "/shared", false, false);
        return ContainerSpec.of(name, List.of(folder.resolve("layer")), List.of("sh", "-c", script))
                .mounts(Stream.concat(Mount.programs().stream(), Stream.of(shared))
                        .toList())
                .directory("/shared")
                .labels(Map.of(label, name));
    }

    private static Optional<Health> exists(String file) {
        var command = new Health.Command(List.of("test", "-e", file));
        return Optional.of(
                new Health(command, Duration.ofHours(1), Duration.ofMillis(50), Duration.ofMinutes(1), 1, 1));
    }

    private static void await(BooleanSupplier condition) {
        long until = System.nanoTime() + Duration.ofMinutes(3).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(until - System.nanoTime()).as("time left").isPositive();
            LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
        }
    }

    private static String log(Container container) throws Exception {
        try (var log = container.logs(LogQuery.ALL)) {
            return new String(log.readAllBytes(), UTF_8);
        }
    }

    @Test
    void containers_start_in_order_and_sidecars_stop_when_the_main_one_has_exited() throws Exception {
        var pod = PodContainer.start(
                runtime::start,
                List.of(
                        spec(PodContainer.INIT, "one", "until [ -e go ]; do sleep 0.05; done; echo one >>order")
                                .build(),
                        spec(PodContainer.INIT, "two", "echo two >>order; echo done")
                                .build(),
                        spec(PodContainer.SIDECAR, "side", "echo side >>order; touch up; sleep 1000")
                                .probes(new Probes(exists("up"), exists("ready"), Optional.empty()))
                                .restart(Restart.ALWAYS)
                                .build()),
                spec("main", "main", "cat order; until [ -e end ]; do sleep 0.05; done")
                        .build());
        await(() -> pod.fault().equals("init container one: it is still running"));
        assertThat(pod.condition()).isEqualTo(Condition.STARTING);

        Files.createFile(folder.resolve("shared/go"));
        await(pod::hasStarted);
        assertThat(pod.fault()).isEqualTo("sidecar side: it is not ready yet");
        Files.createFile(folder.resolve("shared/ready"));
        await(() -> pod.condition() == Condition.HEALTHY);

        Files.createFile(folder.resolve("shared/end"));
        pod.await();
        assertThat(pod.exitCode()).isZero();
        assertThat(log(pod)).isEqualTo("one\ntwo\nside\n");
        assertThat(log(pod.companion("two").orElseThrow())).isEqualTo("done\n");
        pod.companion("side").orElseThrow().await();
        pod.remove();
        assertThat(runtime.containers()).isEmpty();
    }

    @Test
    void an_init_container_that_fails_for_good_ends_the_pod_with_its_exit_code() throws Exception {
        var pod = PodContainer.start(
                runtime::start,
                List.of(spec(PodContainer.INIT, "migrate", "exit 7").build()),
                spec("main", "main", "true").build());
        pod.await();
        assertThat(pod.state()).isEqualTo(State.ENDED);
        assertThat(pod.exitCode()).isEqualTo(7);
        assertThat(pod.fault()).isEqualTo("init container migrate: it exited with code 7");
        assertThat(runtime.containers()).extracting(Container::id).containsExactly("migrate");
    }

    @Test
    void a_pod_that_is_removed_while_an_init_container_retries_starts_nothing_more() throws Exception {
        var pod = PodContainer.start(
                runtime::start,
                List.of(spec(PodContainer.INIT, "wait", "exit 1")
                        .restart(Restart.ON_FAILURE)
                        .build()),
                spec("main", "main", "true").build());
        await(() -> pod.restarts() > 0);
        assertThat(pod.fault()).isEqualTo("init container wait: it exited with code 1");
        pod.remove();
        pod.await();
        assertThat(runtime.containers()).isEmpty();
    }
}
