package network.mycelium.capsules.wasm;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.capsules.runner.RunRequest;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.capsules.runner.SharedCapacity;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;
import network.mycelium.support.loop.LoopClock;

/// The component with real child processes, a clock that tests advance, and a count of reservations.
final class TestNode implements AutoCloseable, Resources, LoopClock {
    final WasmComponent component;
    final AtomicInteger reservations = new AtomicInteger();
    final AtomicLong time = new AtomicLong();
    final AtomicLong compilerBytes = new AtomicLong();
    final Path directory;
    volatile long freeBytes = 8L << 30;
    volatile boolean full;
    volatile boolean diskFull;

    private final Set<Long> pids = ConcurrentHashMap.newKeySet();
    private final AtomicInteger runs = new AtomicInteger();

    /// What a run gave, without what may differ between runs.
    ///
    /// @param files the content of each file by its path; a directory's path ends in a slash
    record Outcome(int exitCode, String out, String err, Map<String, String> files) {}

    record Finished(RunResult result, Outcome outcome) {}

    /// A request under construction.
    final class Job {
        private final Path module;
        private final Map<String, Path> inputs = new HashMap<>();
        private List<String> arguments = List.of();
        private RunLimits limits = RunLimits.DEFAULT;
        private String seed = "seed";
        private String submitter = "";
        private Optional<Supplier<SharedCapacity>> shared = Optional.empty();

        private Job(Path module) {
            this.module = module;
        }

        Job input(String name, Path source) {
            inputs.put(name, source);
            return this;
        }

        Job arguments(String... words) {
            arguments = List.of(words);
            return this;
        }

        Job limits(RunLimits value) {
            limits = value;
            return this;
        }

        Job seed(String value) {
            seed = value;
            return this;
        }

        Job submitter(String name) {
            submitter = name;
            return this;
        }

        Job shared(Supplier<SharedCapacity> terms) {
            shared = Optional.of(terms);
            return this;
        }

        RunRequest request() {
            Path output = directory.resolve("out" + runs.incrementAndGet());
            var program = new Program.WasmModule(module);
            Map<String, String> environment = Map.of("GREETING", "hello");
            return new RunRequest(program, arguments, environment, inputs, output, limits, seed, submitter + module);
        }

        Finished run() throws Exception {
            var out = new ByteArrayOutputStream();
            var err = new ByteArrayOutputStream();
            RunRequest request = request();
            RunResult result = shared.isPresent()
                    ? component.runShared(request, shared.get(), out, err)
                    : component.run(request, out, err);
            return new Finished(
                    result,
                    new Outcome(
                            result.exitCode(),
                            out.toString(StandardCharsets.ISO_8859_1),
                            err.toString(StandardCharsets.ISO_8859_1),
                            files(request.output())));
        }
    }

    TestNode(Path directory) throws IOException {
        this(directory, TestEngine.JAR);
    }

    TestNode(Path directory, String classPath) throws IOException {
        this.directory = directory;
        component =
                new WasmComponent(directory.resolve("data"), new Engine(classPath, "test"), this, this, this::write);
    }

    private void write(Path file, AtomicFiles.Content content) throws IOException {
        var fullDisk = new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                throw new IOException("No space left on device");
            }
        };
        AtomicFiles.write(file, out -> content.writeTo(diskFull ? fullDisk : out));
    }

    Job job(Path module) {
        return new Job(module);
    }

    Job job(byte[] module) throws IOException {
        return job(Files.write(directory.resolve(Sha256.of(module) + ".wasm"), module));
    }

    /// The sum of a metric's samples.
    double metric(String name) {
        return component.read().stream()
                .filter(metric -> metric.name().equals("mycelium_wasm_" + name))
                .flatMap(metric -> metric.samples().stream())
                .mapToDouble(sample -> sample.value())
                .sum();
    }

    /// The living workers of this node.
    List<ProcessHandle> workers() {
        return ProcessHandle.current()
                .children()
                .filter(child -> pids.contains(child.pid()))
                .toList();
    }

    static Map<String, String> files(Path root) throws IOException {
        Map<String, String> files = new TreeMap<>();
        if (Files.exists(root)) {
            try (Stream<Path> walk = Files.walk(root)) {
                for (Path file : walk.skip(1).toList()) {
                    boolean isDirectory = Files.isDirectory(file);
                    files.put(
                            root.relativize(file) + (isDirectory ? "/" : ""),
                            isDirectory ? "" : Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            }
        }
        return files;
    }

    @Override
    public Reservation reserve(String purpose, Map<Resource, Long> amounts) throws ResourcesException {
        if (purpose.equals("Wasm compiler")) {
            compilerBytes.set(amounts.get(Resource.MEMORY));
        } else {
            pids.add(Long.parseLong(purpose.replace("Wasm worker ", "")));
        }
        if (full) {
            throw new ResourcesException(Resource.MEMORY, amounts.get(Resource.MEMORY), 0, "No memory is free.");
        }
        reservations.incrementAndGet();
        var closed = new AtomicBoolean();
        return (Reservation) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Reservation.class}, (_, method, _) -> {
                    if (method.getName().equals("close") && !closed.getAndSet(true)) {
                        reservations.decrementAndGet();
                    }
                    return null;
                });
    }

    @Override
    public Map<Resource, Usage> usage() {
        return Map.of(Resource.MEMORY, new Usage(full ? 0 : freeBytes, 0));
    }

    @Override
    public List<Reserved> reserved() {
        return List.of();
    }

    @Override
    public long nanos() {
        return time.get();
    }

    @Override
    public void park(long nanos) {
        LockSupport.parkNanos(Math.min(nanos, 20_000_000));
    }

    @Override
    public void close() {
        component.close();
    }
}
