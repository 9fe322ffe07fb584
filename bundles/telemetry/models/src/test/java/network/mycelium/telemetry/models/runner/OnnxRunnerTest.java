package network.mycelium.telemetry.models.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.telemetry.models.MemoryCapsules.cid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ai.onnxruntime.OrtException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.Limit;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.capsules.runner.RunRequest;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.files.Sha256;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.node.Fakes;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.support.process.ProcessPool;
import network.mycelium.telemetry.models.OnnxFiles;
import network.mycelium.telemetry.models.worker.WorkerProtocol;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Real workers, with the runtime from the class path.
@Tag("slow")
class OnnxRunnerTest {
    private static final String ENDLESS = Long.toString(Long.MAX_VALUE);

    @TempDir
    static Path directory;

    private static RuntimeStore store;
    private static WorkerFiles files;

    private final AtomicInteger reservations = new AtomicInteger();
    private final OnnxRunner runner = runner(files);

    private record Run(RunResult result, String output) {}

    @BeforeAll
    static void findRuntime() throws Exception {
        Path jar = Path.of(OrtException.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        store = new RuntimeStore(
                RuntimeRelease.PINNED,
                Fakes.of(ContentStore.class, Map.of("pin", _ -> null, "open", _ -> Files.newInputStream(jar))),
                _ -> true,
                _ -> jar);
        try (Stream<Path> classes = Files.list(
                Path.of(WorkerProtocol.class.getResource("WorkerMain.class").toURI())
                        .getParent())) {
            List<String> names = Stream.concat(
                            classes.map(file -> "network/mycelium/telemetry/models/worker/" + file.getFileName()),
                            Stream.of("network/mycelium/wire/ProtoReader.class"))
                    .toList();
            String platform = WorkerFiles.platform(System.getProperty("os.name"), System.getProperty("os.arch"));
            files = new WorkerFiles(directory.resolve("workers"), store, names, platform);
        }
    }

    private OnnxRunner runner(WorkerFiles from) {
        Resources resources = Fakes.of(
                Resources.class,
                Map.of("usage", _ -> Map.of(Resource.MEMORY, new Resources.Usage(4L << 30, 0)), "reserve", _ -> {
                    reservations.incrementAndGet();
                    return Fakes.of(
                            Reservation.class, Map.of("close", Fakes.doing(_ -> reservations.decrementAndGet())));
                }));
        return new OnnxRunner(from, resources, new Metrics());
    }

    @AfterEach
    void nothing_is_left() {
        runner.close();
        assertThat(workers()).isEmpty();
        assertThat(reservations).hasValue(0);
    }

    @AfterAll
    static void the_files_are_deleted() throws IOException {
        files.close();
        assertThat(directory.resolve("workers")).doesNotExist();
    }

    private static List<ProcessHandle> workers() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains(directory.toString()))
                .toList();
    }

    private static Path file(byte[] content) throws IOException {
        return Files.write(Files.createTempFile(directory, "file", ""), content);
    }

    private Run run(byte[] model, String input) throws Exception {
        return run(model, input, RunLimits.DEFAULT);
    }

    private Run run(byte[] model, String input, RunLimits limits) throws Exception {
        var program = new Program.Content(OnnxRunner.ONNX, OnnxRunner.PROFILE, cid("model"), file(model));
        Map<String, Path> inputs = Map.of("input", file(input.getBytes(UTF_8)));
        var out = new ByteArrayOutputStream();
        RunResult result = runner.run(
                new RunRequest(
                        program, List.of(), Map.of(), inputs, directory.resolve("out"), limits, "", Sha256.of(model)),
                out,
                out);
        return new Run(result, out.toString(UTF_8).strip());
    }

    private void assertStillRuns() throws Exception {
        assertThat(run(OnnxFiles.scale(2), "[1,2]").output()).isEqualTo("{\"y\":[[2.0,4.0]]}");
    }

    @Test
    void one_worker_serves_valid_and_invalid_inputs() throws Exception {
        assertStillRuns();
        List<ProcessHandle> worker = workers();
        RunResult refused = run(OnnxFiles.scale(2), "[1,2,3]").result();
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.reason()).isEqualTo("The input \"x\" has the shape [3], and the model expects [?,2].");
        assertThat(run(OnnxFiles.scale(2), "[NaN,3e38]").output()).isEqualTo("{\"y\":[[\"NaN\",\"Infinity\"]]}");
        assertThat(workers()).hasSize(1).isEqualTo(worker);
        assertThat(runner.workers()).isEqualTo(new ProcessPool.Counts(0, 1));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_worker_is_confined() throws Exception {
        assertStillRuns();
        Path status = Path.of("/proc/" + workers().getFirst().pid(), "status");
        assertThat(Files.readAllLines(status)).contains("Seccomp:\t2", "NoNewPrivs:\t1", "CapEff:\t0000000000000000");
        assertThat(runner.sandbox().applied()).contains("system call filter");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_confined_worker_still_has_its_locale() throws Exception {
        Run run = run(OnnxFiles.lowerCase("C.UTF-8"), "[\"Oak\"]");
        assertThat(run.output()).as(run.result().reason()).isEqualTo("{\"y\":[\"oak\"]}");
    }

    @Test
    void earlier_runs_do_not_count_against_the_memory_limit_of_a_worker() throws Exception {
        String large = "[" + "[1,2],".repeat(300_000) + "[1,2]]";
        for (int i = 0; i < 20; i++) {
            RunResult result = run(OnnxFiles.scale(2), large, RunLimits.DEFAULT.withMemoryBytes(100 << 20))
                    .result();
            assertThat(result.reason()).as("run %d", i).isEmpty();
        }
    }

    @Test
    void each_type_passes_through_unchanged() throws Exception {
        Map<Integer, String> values = Map.of(
                2, "[0,255]",
                3, "[-128,127]",
                5, "[-32768,1]",
                6, "[-2147483648,1]",
                7, "[9223372036854775807,-1]",
                8, "[\"é\\u0022\",\"\"]",
                9, "[true,false]",
                10, "[0.5,-2.0]",
                11, "[0.1,1.0E300]");
        for (var type : values.entrySet()) {
            Run run = run(OnnxFiles.identity(type.getKey()), type.getValue());
            assertThat(run.output()).as(run.result().reason()).isEqualTo("{\"y\":" + type.getValue() + "}");
        }
    }

    @Test
    void a_model_is_described_or_refused_with_the_reason() throws Exception {
        LoadedModel loaded = runner.inspect(file(OnnxFiles.scale(2)));
        assertThat(loaded.inputs()).containsExactly("x: float32[?,2]");
        assertThat(loaded.outputs()).containsExactly("y: float32[?,2]");
        assertThat(loaded.memoryMib()).isEqualTo(256);
        Map<String, byte[]> refused = Map.of(
                "The file is damaged", Arrays.copyOf(OnnxFiles.scale(2), 40),
                "external data", OnnxFiles.external("weights.bin"),
                "Levitate", OnnxFiles.unknownOperator(),
                "unsupported type uint64", OnnxFiles.identity(13));
        for (var model : refused.entrySet()) {
            assertThatThrownBy(() -> runner.inspect(file(model.getValue())))
                    .isInstanceOf(ProgramException.class)
                    .hasMessageContaining(model.getKey());
        }
        assertThat(run(OnnxFiles.external("weights.bin"), "[1,2]").result().reason())
                .contains("external data");
        assertThat(workers()).isEmpty();
        assertThat(runner.startFailure()).isEmpty();
    }

    @Test
    void the_default_memory_limit_covers_a_model_that_is_much_larger_than_its_file() throws Exception {
        byte[] model = OnnxFiles.table(50_000_000);
        int limit = runner.inspect(file(model)).memoryMib();
        assertThat(limit).isGreaterThan(256 + 128);
        assertThat(run(model, "[7]", RunLimits.DEFAULT.withMemoryBytes((long) limit << 20))
                        .output())
                .isEqualTo("{\"y\":[0.0]}");
    }

    @Test
    void each_limit_ends_a_run_and_is_named() throws Exception {
        RunResult slow = run(OnnxFiles.loop(), ENDLESS, RunLimits.DEFAULT.withTime(Duration.ofMillis(500)))
                .result();
        assertThat(slow.limit()).contains(Limit.TIME);
        assertThat(slow.reason()).startsWith("The model exceeded the time limit of 500 ms.");
        assertThat(run(OnnxFiles.zeros(), "[50000000]", RunLimits.DEFAULT.withMemoryBytes(64 << 20))
                        .result()
                        .reason())
                .startsWith("The model exceeded the memory limit of 64 MiB.");
        assertThat(workers()).isEmpty();

        RunLimits brief = RunLimits.DEFAULT.withOutputBytes(100);
        assertThat(run(OnnxFiles.zeros(), "[1000]", brief).result().limit()).contains(Limit.OUTPUT);
        assertThat(run(OnnxFiles.zeros(), "[-1]", brief).result().reason())
                .startsWith("The model failed on this input");
        assertThat(run(OnnxFiles.zeros(), "[0]", brief).output()).isEqualTo("{\"y\":[]}");
    }

    /// Returns once the worker of the run is busy.
    private Thread startEndless(FutureTask<Run> run) throws Exception {
        assertThat(run(OnnxFiles.loop(), "3").output()).isEqualTo("{\"y\":3}");
        Thread thread = Thread.ofPlatform().start(run);
        await().until(() -> runner.workers().busy() == 1);
        return thread;
    }

    private FutureTask<Run> endless() {
        return new FutureTask<>(() -> run(OnnxFiles.loop(), ENDLESS));
    }

    @Test
    void a_crash_fails_only_its_run() throws Exception {
        FutureTask<Run> run = endless();
        startEndless(run);
        new ProcessBuilder("sh", "-c", "kill -ABRT " + workers().getFirst().pid())
                .start()
                .waitFor();
        assertThat(run.get().result().exitCode()).isEqualTo(RunResult.TRAPPED);
        assertThat(run.get().result().reason()).startsWith("The model crashed its worker.");
        assertStillRuns();
    }

    @Test
    void a_killed_worker_is_a_failure_of_the_node_which_the_job_retries() throws Exception {
        FutureTask<Run> run = endless();
        startEndless(run);
        workers().getFirst().destroyForcibly();
        assertThatThrownBy(run::get).hasCauseInstanceOf(IOException.class);
    }

    @Test
    void an_interrupt_kills_the_worker() throws Exception {
        FutureTask<Run> run = endless();
        startEndless(run).interrupt();
        assertThatThrownBy(run::get).hasCauseInstanceOf(InterruptedException.class);
        assertThat(workers()).isEmpty();
    }

    @Test
    void damaged_files_of_the_runtime_are_reported_and_replaced() throws Exception {
        runner.prepare();
        Files.writeString(directory.resolve("workers/runtime/classes.jar"), "damaged");
        assertThatThrownBy(runner::prepare).hasMessageContaining("ended unexpectedly");
        assertThat(runner.startFailure()).isPresent();
        assertStillRuns();
        assertThat(runner.startFailure()).isEmpty();
    }

    @Test
    void an_unknown_profile_or_platform_is_refused() throws Exception {
        assertThatThrownBy(() -> runner.check(new Program.Content("onnx", "later", cid("model"), directory)))
                .isInstanceOf(ProgramException.class);
        String platform = WorkerFiles.platform("Linux", "riscv64");
        try (var other = new WorkerFiles(directory.resolve("riscv"), store, List.of(), platform);
                OnnxRunner elsewhere = runner(other)) {
            assertThatThrownBy(elsewhere::prepare).hasMessageContaining("no library for linux-riscv64");
        }
    }
}
