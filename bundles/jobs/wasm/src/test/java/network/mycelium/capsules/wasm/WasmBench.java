package network.mycelium.capsules.wasm;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import network.mycelium.capsules.wasm.TestNode.Finished;
import network.mycelium.testkit.Metric;

/// Measures the CPU time of warm programs beside Wasmtime with fuel, their first runs, and an empty task. It needs
/// Clang with wasi-libc, Go, and a `python3` with the package `wasmtime` on the `PATH`.
public final class WasmBench {
    private static final int RUNS = 5;

    private final List<Metric> metrics = new ArrayList<>();
    private final Path directory;
    private final Path books;
    private final Toolchains toolchains;

    private WasmBench(Path directory) throws IOException {
        this.directory = directory;
        books = Files.createDirectories(directory.resolve("in/books"));
        toolchains = new Toolchains(directory);
        var random = new Random(1);
        var text = new StringBuilder();
        while (text.length() < 4_000_000) {
            text.append(Integer.toString(1000 + random.nextInt(1 + random.nextInt(20_000)) * 97, 36))
                    .append(' ');
        }
        Files.writeString(books.resolve("text"), text);
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = Files.createTempDirectory("wasm-bench");
        try {
            var bench = new WasmBench(directory);
            bench.emptyTask();
            Path kernels = bench.build("kernels.c");
            bench.compare("SHA-256 of 64 MiB in C", kernels, 3, "sha256", "64");
            bench.compare("Product of 600 x 600 matrices in C", kernels, 3, "matrix", "600");
            bench.compare("Word count of 4 MB in Go", bench.build("words.go"), 5, "/in/books");
            Metric.print(bench.metrics, List.of(arguments).contains("--json"));
        } finally {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private Path build(String source) throws IOException, InterruptedException {
        return toolchains
                .build(source)
                .orElseThrow(() -> new IOException("No compiler for " + source + " is installed"));
    }

    private Metric metric(String name, String unit) {
        metrics.add(new Metric(name, unit));
        return metrics.getLast();
    }

    private void emptyTask() throws Exception {
        Metric metric = metric("Empty Wasm task in a warm worker", "ms");
        try (var node = new TestNode(Files.createTempDirectory(directory, "node"))) {
            TestNode.Job job = node.job(Modules.command(""));
            for (int round = -1; round < RUNS; round++) {
                long start = System.nanoTime();
                for (int i = 0; i < 1000; i++) {
                    node.component.run(job.request(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
                }
                if (round >= 0) {
                    metric.ours((System.nanoTime() - start) / 1e9);
                }
            }
        }
    }

    private void compare(String name, Path module, int warmUps, String... arguments) throws Exception {
        Path root = Files.createTempDirectory(directory, "reference");
        Files.createSymbolicLink(root.resolve("in"), books.getParent());
        Toolchains.Reference reference = toolchains.wasmtime(module, root, RUNS + 1, arguments);
        Metric warm = metric(name + ", CPU after " + warmUps + " runs", "ms");
        reference.cpuSeconds().stream().skip(1).forEach(seconds -> warm.peer("Wasmtime", 1000 * seconds));
        try (var node = new TestNode(Files.createTempDirectory(directory, "node"))) {
            TestNode.Job job = node.job(module).input("books", books).arguments(arguments);
            for (int run = -warmUps; run < RUNS; run++) {
                long start = System.nanoTime();
                Finished finished = job.run();
                double cpuMillis = finished.result().usage().cpuTime().toNanos() / 1e6;
                if (!finished.outcome().equals(reference.outcome())) {
                    throw new AssertionError(name + " differs from Wasmtime: " + finished.result());
                }
                if (run == -warmUps) {
                    metric(name + ", first run with compilation", "s").ours((System.nanoTime() - start) / 1e9);
                    metric(name + ", CPU of a new worker", "ms").ours(cpuMillis);
                } else if (run >= 0) {
                    warm.ours(cpuMillis);
                }
            }
        }
    }
}
