package network.mycelium.capsules.wasm;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.RunRequest;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.capsules.runner.SharedCapacity;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.BackupMarks;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.resources.Resources;
import network.mycelium.support.loop.LoopClock;
import network.mycelium.support.process.ProcessPool;
import network.mycelium.support.sandbox.Sandbox;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// The runner for Wasm modules, with its commands, metrics and health.
@Component(configurationPid = WasmComponent.PID, immediate = true, property = JobRunner.KIND + "=" + Program.WASM)
@Designate(ocd = WasmConfig.class)
public final class WasmComponent implements JobRunner, CommandGroup, HealthCheck, MetricSource {
    static final String PID = "network.mycelium.wasm";

    private final Metrics metrics = new Metrics();
    private final Sandbox sandbox = new Sandbox("Wasm");
    private final ModuleCache cache;
    private final WorkerPool pool;
    private final SharedWorkers shared;
    private final WasmRunner runner;

    /// Starts no process until the first run.
    @Activate
    public WasmComponent(BundleContext context, @Reference Resources resources) throws IOException {
        this(
                dataArea(context),
                Engine.extract(context.getBundle(), dataArea(context)),
                resources,
                LoopClock.SYSTEM,
                AtomicFiles::write);
    }

    WasmComponent(Path directory, Engine engine, Resources resources, LoopClock clock, ModuleCache.Disk disk)
            throws IOException {
        cache = new ModuleCache(directory.resolve("modules"), engine, sandbox, resources, disk, metrics);
        BackupMarks.cache(directory);
        pool = new WorkerPool(engine, sandbox, resources, clock);
        shared = new SharedWorkers(sandbox, pool);
        runner = new WasmRunner(cache, pool, shared, metrics);
        metrics.gauge(
                "mycelium_wasm_busy_workers",
                "Workers that run a program",
                () -> pool.counts().busy());
        metrics.gauge(
                "mycelium_wasm_idle_workers",
                "Workers that wait for a run",
                () -> pool.counts().idle());
    }

    private static Path dataArea(BundleContext context) {
        return context.getDataFile("cache").toPath().toAbsolutePath();
    }

    @Activate
    @Modified
    void configure(WasmConfig config) {
        pool.configure(Duration.ofSeconds(config.idle_seconds()), config.max_idle_workers());
        cache.setMaxBytes((long) config.cache_mib() << 20);
    }

    @Deactivate
    void close() {
        shared.close();
        pool.close();
        cache.close();
        sandbox.close();
    }

    @Override
    public String kind() {
        return runner.kind();
    }

    @Override
    public boolean reproducible() {
        return runner.reproducible();
    }

    @Override
    public Program check(Program program) throws ProgramException, IOException {
        return runner.check(program);
    }

    @Override
    public RunResult run(RunRequest request, OutputStream standardOutput, OutputStream standardError)
            throws ProgramException, IOException, InterruptedException {
        return runner.run(request, standardOutput, standardError);
    }

    @Override
    public RunResult runShared(
            RunRequest request, Supplier<SharedCapacity> terms, OutputStream standardOutput, OutputStream standardError)
            throws ProgramException, IOException, InterruptedException {
        return runner.runShared(request, terms, standardOutput, standardError);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "wasm",
                Command.named("status", "Show the Wasm workers and the compiled modules of this node")
                        .access(Access.READ_ONLY)
                        .answers("{busyWorkers:integer, idleWorkers:integer, modules:integer, cacheBytes:integer, "
                                + Sandbox.Status.FIELDS + "}")
                        .runs(_ -> status()),
                Command.named("sample", "Write a sample module that counts words")
                        .details("The module counts the words in the files and directories that its arguments name,"
                                + " or in /in. It prints the total, and writes /out/counts.json.")
                        .argument("FILE", ValueType.PATH, "The file to create")
                        .access(Access.STANDARD)
                        .answers("{file, bytes:integer}")
                        .example("count.wasm")
                        .runs(WasmComponent::sample));
    }

    private Shown status() throws IOException {
        ProcessPool.Counts workers = pool.counts();
        List<ModuleCache.Entry> modules = cache.entries();
        long bytes = modules.stream().mapToLong(ModuleCache.Entry::bytes).sum();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("busyWorkers", workers.busy());
        data.put("idleWorkers", workers.idle());
        data.put("modules", modules.size());
        data.put("cacheBytes", bytes);
        Sandbox.Status confined = sandbox.status();
        confined.addTo(data);
        String compiled = "Compiled modules: " + modules.size() + " (" + Sizes.text(bytes) + ")";
        return new Shown("Workers: " + describe(workers) + "\n" + compiled + "\n" + confined.text(), data);
    }

    private static String describe(ProcessPool.Counts workers) {
        return workers.busy() + " busy, " + workers.idle() + " idle";
    }

    private static Shown sample(Arguments arguments) throws IOException {
        Path file = arguments.file("FILE");
        if (Files.exists(file) || !Files.isDirectory(file.getParent())) {
            throw new UsageException("Cannot create " + file + ": name a new file in an existing directory.");
        }
        try (InputStream sample = WasmComponent.class.getResourceAsStream("/samples/count.wasm")) {
            long bytes = Files.copy(sample, file);
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("file", file.toString());
            data.put("bytes", bytes);
            return new Shown("Wrote " + file.getFileName() + ".", data);
        }
    }

    @Override
    public String name() {
        return "wasm";
    }

    @Override
    public Finding look() {
        String remedy = "Check the free memory and disk space of this node. The next worker that starts clears this.";
        List<Problem> problems = runner.startFailure().stream()
                .map(failure -> new Problem(failure, remedy))
                .toList();
        return new Finding("workers: " + describe(pool.counts()), problems);
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }
}
