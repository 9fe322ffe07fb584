package network.mycelium.capsules.provider.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import network.mycelium.capsules.provider.job.TestJobNetwork.Answer;
import network.mycelium.capsules.provider.job.TestJobNetwork.Caller;
import network.mycelium.capsules.provider.job.TestJobNetwork.Node;
import network.mycelium.libp2p.Connection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnreachableRunnerTest {
    private final Caller caller = new Caller();
    private TestJobNetwork network;
    private Node founder;
    private Node oak;
    private Node elm;
    private FutureTask<Answer> command;

    /// A task has run on oak for ten minutes.
    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        network = new TestJobNetwork(directory);
        founder = network.start("founder");
        oak = network.runner("oak");
        elm = network.runner("elm");
        elm.wasm.resume.countDown();
        command = new FutureTask<>(
                () -> founder.job(caller, List.of("run", "program.wasm", "print:a", "pause", "print:b")));
        Thread.ofVirtual().start(command);
        await().until(() -> caller.out.size() == 1);
        network.skip(Duration.ofMinutes(10));
        // Two more heartbeats, so that the submitter has read the first one.
        for (int i = 0; i < 2; i++) {
            long received = taskBytes();
            await().until(() -> taskBytes() > received);
        }
    }

    private long taskBytes() {
        return founder.host.connection(oak.id).orElseThrow().bytesIn();
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    private void cutOff(Duration silence) {
        network.unreachable.add(oak.id);
        network.links.side(oak.id, 1);
        await().until(() -> {
            network.skip(Duration.ofSeconds(4));
            return caller.error.toString(UTF_8).contains("oak is unreachable. The task waits");
        });
        network.skip(silence);
        founder.host.connection(oak.id).ifPresent(Connection::reset);
        oak.host.connection(founder.id).ifPresent(Connection::reset);
    }

    private void heal() {
        network.links.heal();
        network.unreachable.clear();
    }

    @Test
    void the_result_of_a_task_that_ended_in_a_partition_is_taken_afterwards() throws Exception {
        cutOff(Duration.ofMinutes(3));
        oak.wasm.resume.countDown();
        await().until(() -> oak.wasm.running.get() == 0);
        heal();
        Answer answer = command.get().ok();
        assertThat(answer.out()).isEqualTo("ab");
        assertThat(answer.error()).contains("oak responds again.");
        assertThat(oak.wasm.runs).hasValue(1);
        assertThat(elm.wasm.runs).hasValue(0);
        await().until(() -> oak.pins().isEmpty());
    }

    @Test
    void a_task_moves_when_the_silence_has_lasted_as_long_as_its_work() throws Exception {
        cutOff(Duration.ofMinutes(11));
        assertThat(command.get().ok().error()).contains("It was unreachable for");
        assertThat(elm.wasm.runs).hasValue(1);
    }

    @Test
    void a_task_moves_at_once_when_its_runner_has_ended() throws Exception {
        // Its grant stays, as that of a killed node does.
        network.unreachable.add(oak.id);
        oak.host.close();
        assertThat(command.get().ok().out()).isEqualTo("ab");
        assertThat(elm.wasm.runs).hasValue(1);
    }
}
