package network.mycelium.containers.provider.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import network.mycelium.component.Director;
import network.mycelium.component.InstanceHealth;
import network.mycelium.component.fence.Fencing;
import network.mycelium.containers.TaskStatus;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.driver.Task;
import network.mycelium.containers.driver.TaskContext;
import network.mycelium.containers.driver.TaskDriver;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.provider.driver.Claims;
import network.mycelium.containers.provider.driver.ExternalDrivers;
import network.mycelium.containers.provider.driver.TaskReport;
import network.mycelium.node.Fakes;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A task driver of another bundle, as the reconciler sees it.
class ExternalDriverTest {
    private static final String DOCUMENT = """
            {"name": "sum", "image": "sum.wasm", "driver": "wasm", "driverOptions": {"fuel": "9"}, "restart": "%s"}""";

    private final List<String> events = new ArrayList<>();
    private final ExternalDrivers drivers = new ExternalDrivers(new Claims(
            Fakes.of(Resources.class, Map.of("reserve", _ -> reservation())),
            Fakes.of(Grants.class, Map.of()),
            Fakes.of(Director.class, Map.of()),
            Fakes.of(Fencing.class, Map.of())));
    private final TaskDriver wasm = driver("wasm");
    private Supplier<TaskStatus> status = () -> TaskStatus.of(TaskStatus.State.READY, "");
    private Runnable duringStart = () -> {};

    private Reservation reservation() {
        events.add("reserved");
        return Fakes.of(Reservation.class, Map.of("close", Fakes.doing(_ -> events.add("released"))));
    }

    private TaskDriver driver(String name) {
        return new TaskDriver() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Task start(TaskContext context) {
                duringStart.run();
                events.add("%s starts %s/%d %s"
                        .formatted(name, context.deployment(), context.replica(), context.options()));
                return new Task() {
                    @Override
                    public TaskStatus status() {
                        return status.get();
                    }

                    @Override
                    public void close() {
                        events.add("closed");
                    }
                };
            }
        };
    }

    private Running start(String restart) throws Exception {
        String document = DOCUMENT.formatted(restart);
        Deployment deployment = Document.parse(document).deployment();
        var idle = new DeploymentReconciler("sum", document, null, null, null, null, () -> {});
        return new Running(drivers.start(deployment, new ReplicaContext(deployment, document, 2, idle)));
    }

    @Test
    void the_named_driver_runs_the_replica_within_a_reservation() throws Exception {
        drivers.add(driver("process"));
        drivers.add(wasm);

        Running running = start("never");
        assertThat(Verdict.isReady(running)).isTrue();
        running.close();

        assertThat(events).containsExactly("reserved", "wasm starts sum/2 {fuel=9}", "closed", "released");
    }

    @Test
    void a_replica_waits_with_a_reason_while_its_driver_is_absent() {
        drivers.add(driver("process"));

        assertThatThrownBy(() -> start("always")).isInstanceOfSatisfying(WaitingException.class, waiting -> {
            assertThat(waiting.health("").state()).isEqualTo(InstanceHealth.State.STARTING);
            assertThat(waiting.health("").problem()).startsWith("waiting for the task driver wasm");
        });
        assertThat(events).isEmpty();
    }

    @Test
    void the_tasks_of_a_removed_driver_are_closed_once() throws Exception {
        drivers.add(wasm);
        Running running = start("always");

        drivers.remove(wasm);
        assertThat(events).endsWith("closed");
        assertThat(Verdict.isOver(running)).isTrue();
        assertThat(Verdict.of(running, "").problem()).isEqualTo("the task driver wasm was unloaded");

        running.close();
        assertThat(events).containsOnlyOnce("closed", "released");
    }

    @Test
    void a_task_whose_driver_is_removed_during_its_start_is_closed() {
        drivers.add(wasm);
        duringStart = () -> drivers.remove(wasm);

        assertThatThrownBy(() -> start("always")).isInstanceOf(WaitingException.class);
        assertThat(events).endsWith("closed", "released");
    }

    @ParameterizedTest
    @CsvSource({"always,0,true", "on-failure,0,false", "on-failure,3,true", "never,3,false"})
    void the_node_applies_the_restart_policy(String policy, int exit, boolean restarts) throws Exception {
        drivers.add(wasm);
        Running running = start(policy);
        status = () -> TaskStatus.exited(exit);

        assertThat(Verdict.isOver(running)).isEqualTo(restarts);
        drivers.remove(wasm);
        assertThat(Verdict.isOver(running)).isEqualTo(restarts);
        assertThat(TaskReport.of(running.container()).status()).isEqualTo(TaskStatus.exited(exit));
    }

    @Test
    void a_driver_that_throws_fails_its_replica() throws Exception {
        drivers.add(wasm);
        Running running = start("never");
        status = () -> {
            throw new IllegalStateException("out of fuel");
        };

        assertThat(Verdict.of(running, "").state()).isEqualTo(InstanceHealth.State.FAILED);
        assertThat(Verdict.of(running, "").problem()).contains("wasm", "out of fuel");
    }
}
