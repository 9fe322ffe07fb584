package network.mycelium.capsules.wasm;

import static network.mycelium.capsules.runner.RunLimits.DEFAULT;
import static network.mycelium.capsules.wasm.Modules.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.Limit;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.RunRequest;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.capsules.wasm.wire.Frames;
import network.mycelium.capsules.wasm.wire.Task;
import network.mycelium.files.AtomicFiles;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.support.sandbox.Sandbox;
import network.mycelium.support.sandbox.SandboxedJvm.Limits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WorkersTest {
    /// Prints eight bytes, and then loops if it has an argument.
    private static final byte[] MODULE = command("""
            (call $show (i64.const 1))
            (drop (call $arguments (i32.const 32) (i32.const 36)))
            (loop (br_if 0 (i32.gt_u (i32.load (i32.const 32)) (i32.const 1))))""");

    @TempDir
    static Path temp;

    private TestNode node;
    private Thread caller;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode(temp);
    }

    @AfterEach
    void nothing_stays() {
        node.close();
        assertThat(node.workers()).isEmpty();
        assertThat(node.reservations).hasValue(0);
    }

    /// Starts the endless program, and returns once its output has arrived.
    private CompletableFuture<Throwable> endless() throws Exception {
        var printed = new CountDownLatch(1);
        var failure = new CompletableFuture<Throwable>();
        RunRequest request = node.job(MODULE)
                .arguments("loop")
                .limits(DEFAULT.withFuel(Long.MAX_VALUE))
                .request();
        var output = new OutputStream() {
            @Override
            public void write(int value) {
                printed.countDown();
            }
        };
        caller = Thread.ofVirtual().start(() -> {
            try {
                failure.complete(new AssertionError(node.component.run(request, output, output)));
            } catch (IOException | ProgramException | InterruptedException e) {
                failure.complete(e);
            }
        });
        assertThat(printed.await(2, TimeUnit.MINUTES)).isTrue();
        return failure;
    }

    private static List<Path> compiled() throws IOException {
        try (Stream<Path> files = Files.list(temp.resolve("data/modules"))) {
            return files.toList();
        }
    }

    @Test
    void a_worker_serves_one_submitter_and_ends_after_a_minute() throws Exception {
        node.job(MODULE).submitter("oak").run();
        node.time.addAndGet(Duration.ofSeconds(59).toNanos());
        node.job(MODULE).submitter("oak").run();
        assertThat(node.workers()).hasSize(1);

        node.time.addAndGet(Duration.ofSeconds(30).toNanos());
        node.job(MODULE).submitter("elm").run();
        assertThat(node.workers()).hasSize(2);
        assertThat(node.reservations).hasValue(2);

        node.time.addAndGet(Duration.ofSeconds(30).toNanos());
        await().until(() -> node.reservations.get() == 1);
        node.time.addAndGet(Duration.ofSeconds(30).toNanos());
        await().until(() -> node.workers().isEmpty());
    }

    @Test
    void a_node_without_free_memory_runs_the_job_and_keeps_no_worker() throws Exception {
        node.full = true;
        assertThat(node.job(MODULE).run().result().exitCode()).isZero();
        node.time.addAndGet(Duration.ofSeconds(1).toNanos());
        await().until(() -> node.workers().isEmpty());
    }

    @Test
    void interruption_kills_the_program() throws Exception {
        var failure = endless();
        caller.interrupt();
        assertThat(failure.get()).isInstanceOf(InterruptedException.class);
        assertThat(node.workers()).isEmpty();
    }

    @Test
    void a_killed_worker_fails_its_run_and_the_next_run_succeeds() throws Exception {
        var failure = endless();
        node.workers().getFirst().destroyForcibly();
        assertThat(failure.get()).isInstanceOf(IOException.class).hasMessageContaining("ended unexpectedly");
        assertThat(node.job(MODULE).run().outcome().out()).hasSize(8);
    }

    @Test
    void stopping_the_component_ends_its_runs() throws Exception {
        var failure = endless();
        node.close();
        assertThat(failure.get()).isInstanceOf(IOException.class);
    }

    @Test
    void the_time_limit_gives_a_result_that_is_not_reproducible() throws Exception {
        var limits = DEFAULT.withFuel(Long.MAX_VALUE).withTime(Duration.ofMillis(200));
        RunResult result =
                node.job(MODULE).arguments("loop").limits(limits).run().result();
        assertThat(result.limit()).contains(Limit.TIME);
        assertThat(result.reason()).isEqualTo("The program exceeded the time limit of 200 ms.");
        assertThat(result.reproducible()).isFalse();
        assertThat(node.workers()).isEmpty();
    }

    @Test
    void a_stream_that_fails_ends_the_run() throws Exception {
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();
        assertThatThrownBy(() ->
                        node.component.run(node.job(MODULE).arguments("loop").request(), closed, closed))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Stream closed");
        assertThat(node.workers()).isEmpty();
    }

    @Test
    void a_busy_worker_ends_when_its_pipe_closes() throws Exception {
        node.job(MODULE).run();
        var limits = new Limits(1 << 27, 1 << 29, 1000);
        try (var sandbox = new Sandbox("Wasm");
                var worker = ChildProcess.worker(
                        sandbox, TestEngine.JAR, limits, compiled().getFirst())) {
            int frame = worker.exchange(Duration.ofMinutes(2), (in, out) -> {
                worker.awaitConfinement(in);
                return startLoopAndHangUp(in, out);
            });
            assertThat(frame).isEqualTo(Frames.STANDARD_OUTPUT);
            await().until(() -> !worker.isAlive());
        }
    }

    private static int startLoopAndHangUp(DataInputStream in, DataOutputStream out) throws IOException {
        try (out) {
            new Task(List.of("program", "loop"), List.of(), "", 1 << 20, Long.MAX_VALUE, 100, 100).write(out);
            out.writeByte(Frames.END);
            out.flush();
            return in.readByte();
        }
    }

    @Test
    void a_compiled_module_outlives_the_component_and_a_damaged_one_is_compiled_again() throws Exception {
        node.job(MODULE).run();
        node.close();
        node = new TestNode(temp);
        node.job(MODULE).run();
        Path file = compiled().getFirst();
        byte[] intact = Files.readAllBytes(file);

        byte[] damaged = intact.clone();
        damaged[200] ^= 1;
        Files.write(file, damaged);
        assertThat(node.job(MODULE).submitter("elm").run().outcome().out()).hasSize(8);
        assertThat(node.metric("worker_starts_total")).isEqualTo(3);
        assertThat(Files.readAllBytes(file)[200]).isEqualTo(intact[200]);
    }

    @Test
    void a_full_cache_drops_the_oldest_module(@TempDir Path directory) throws Exception {
        var engine = new Engine(TestEngine.JAR, "test");
        try (var sandbox = new Sandbox("Wasm");
                var cache = new ModuleCache(directory, engine, sandbox, node, AtomicFiles::write, new Metrics())) {
            Path module = Files.write(directory.resolve("module.wasm"), MODULE);
            Path old = Files.write(directory.resolve("old.zip"), new byte[1 << 20]);
            cache.setMaxBytes(1 << 20);
            Path compiled = cache.compiled(module, 1, Optional.empty());
            assertThat(old).doesNotExist();
            Object inode = Files.getAttribute(compiled, "fileKey");
            assertThat(Files.getAttribute(cache.compiled(module, 1, Optional.empty()), "fileKey"))
                    .isEqualTo(inode);
        }
    }

    @Test
    void a_module_with_a_type_error_is_refused_by_the_compiler() {
        byte[] module = command("(drop (i32.clz (i32.const 1)))");
        // The code ends with i32.clz, drop and end. This makes the first i64.clz.
        module[module.length - 3] = 0x79;
        assertThatThrownBy(() -> node.job(module).run())
                .isInstanceOf(ProgramException.class)
                .hasMessageContaining("The module is not valid: type mismatch");
        assertThat(node.component.look().problems()).isEmpty();
    }

    @Test
    void a_process_that_cannot_start_is_a_health_problem(@TempDir Path directory) throws Exception {
        try (var broken = new TestNode(directory, directory.toString())) {
            assertThatThrownBy(() -> broken.job(MODULE).run()).isInstanceOf(IOException.class);
            assertThat(broken.component.look().problems().getFirst().problem()).contains("exit code 1", "ChildMain");
        }
    }

    @Test
    void a_full_disk_fails_the_run_and_leaves_nothing_until_space_is_free(@TempDir Path directory) throws Exception {
        try (var small = new TestNode(directory)) {
            Path modules = directory.resolve("data/modules");
            List<ProcessHandle> before = ProcessHandle.current().children().toList();
            small.diskFull = true;
            assertThatThrownBy(() -> small.job(MODULE).run())
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("No space left");
            assertThat(small.component.look().problems().getFirst().problem()).contains("No space left");
            assertThat(modules).isEmptyDirectory();
            assertThat(ProcessHandle.current().children()).isSubsetOf(before);

            Files.delete(modules);
            small.diskFull = false;
            assertThat(small.job(MODULE).run().outcome().out()).hasSize(8);
            assertThat(small.component.look().problems()).isEmpty();
        }
    }
}
