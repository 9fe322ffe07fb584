package network.mycelium.mycorrhiza.provider.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import network.mycelium.mycorrhiza.provider.simulate.SimulationRunner.Outcome;
import network.mycelium.mycorrhiza.provider.simulate.SimulationRunner.Run;
import network.mycelium.node.metrics.Metrics;
import org.junit.jupiter.api.Test;

class SimulationRunnerTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final SimulationRunner runner = new SimulationRunner(new Metrics());
    private final CompletableFuture<Thread> worker = new CompletableFuture<>();
    private final FutureTask<Report> call = new FutureTask<>(() -> runner.run("stress", 1, LONG, this::endless));

    private Report endless() throws InterruptedException {
        worker.complete(Thread.currentThread());
        new CountDownLatch(1).await();
        throw new AssertionError("Nothing opens the latch");
    }

    @Test
    void a_caller_that_leaves_cancels_its_simulation() throws Exception {
        Thread caller = Thread.ofVirtual().start(call);
        Thread simulation = worker.get();
        caller.interrupt();
        assertThatThrownBy(call::get).hasCauseInstanceOf(InterruptedException.class);
        assertThat(simulation.isAlive()).isFalse();
        assertThat(runner.runs()).extracting(Run::outcome).containsExactly(Outcome.CANCELLED);
    }

    @Test
    void a_second_simulation_is_refused_and_closing_ends_the_first() throws Exception {
        Thread.ofVirtual().start(call);
        Thread simulation = worker.get();
        assertThatThrownBy(() -> runner.run("growth", 1, LONG, this::endless))
                .hasMessageContaining("Another simulation is running");
        runner.close();
        assertThat(simulation.isAlive()).isFalse();
        assertThatThrownBy(call::get).hasMessageContaining("cancelled");
        assertThatThrownBy(() -> runner.run("growth", 1, LONG, this::endless)).hasMessageContaining("stopping");
    }

    @Test
    void a_simulation_that_exceeds_the_timeout_is_cancelled() {
        assertThatThrownBy(() -> runner.run("stress", 1, Duration.ofMillis(1), this::endless))
                .hasMessageContaining("timeout.seconds");
        assertThat(runner.isRunning()).isFalse();
    }

    @Test
    void a_failure_is_reported_with_its_cause() {
        assertThatThrownBy(() -> runner.run("stress", 1, LONG, () -> {
                    throw new AssertionError("granted twice");
                }))
                .hasMessageContaining("granted twice");
        assertThat(runner.runs()).extracting(Run::outcome).containsExactly(Outcome.FAILED);
    }
}
