package network.mycelium.capsules.wasm;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.capsules.wasm.TestNode.Outcome;

/// Builds the programs of the tests with the host's compilers, and runs them in Wasmtime.
final class Toolchains {
    private final Path directory;

    /// What Wasmtime gave, and the CPU seconds of each run.
    record Reference(Outcome outcome, List<Double> cpuSeconds) {}

    Toolchains(Path directory) {
        this.directory = directory;
    }

    /// The module, or empty if no compiler for WASI is installed.
    Optional<Path> build(String name) throws IOException, InterruptedException {
        String source = resource(name).toString();
        Path module = directory.resolve(name + ".wasm");
        Optional<List<String>> compiler = switch (name.substring(name.indexOf('.'))) {
            case ".c" -> clang();
            case ".rs" -> rustc();
            default -> go();
        };
        if (compiler.isPresent()) {
            run(concat(compiler.get(), "-o", module.toString(), source));
        }
        return compiler.map(_ -> module);
    }

    private static Optional<List<String>> clang() {
        return installed("clang").stream()
                .filter(_ -> Files.isDirectory(Path.of("/usr/include/wasm32-wasi")))
                .map(clang -> List.of(clang, "--target=wasm32-wasi", "--sysroot=/usr", "-O2"))
                .findFirst();
    }

    private Optional<List<String>> rustc() throws IOException, InterruptedException {
        for (String rustc : installed("rustc")) {
            Path libraries = Path.of(run(List.of(rustc, "--print", "sysroot")).strip(), "lib", "rustlib");
            for (String target : List.of("wasm32-wasip1", "wasm32-wasi")) {
                if (Files.isDirectory(libraries.resolve(target))) {
                    return Optional.of(List.of(rustc, "--edition=2021", "-O", "-Cstrip=debuginfo", "--target", target));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<List<String>> go() throws IOException, InterruptedException {
        for (String go : installed("go")) {
            // The target exists since Go 1.21.
            if (run(List.of(go, "version")).matches("(?s).* go1\\.(2[1-9]|[3-9]\\d).*")) {
                return Optional.of(List.of(go, "build"));
            }
        }
        return Optional.empty();
    }

    /// A Python that has the package `wasmtime`.
    Optional<String> python() throws IOException, InterruptedException {
        String probe = "import importlib.util; print(importlib.util.find_spec('wasmtime') is not None)";
        for (String python : installed("python3")) {
            if (run(List.of(python, "-c", probe)).strip().equals("True")) {
                return Optional.of(python);
            }
        }
        return Optional.empty();
    }

    /// Runs a module in Wasmtime, with `root/in` as `/in`.
    Reference wasmtime(Path module, Path root, int runs, String... arguments) throws IOException, InterruptedException {
        Path output = Files.createDirectories(root.resolve("out"));
        String script = resource("reference.py").toString();
        var command = List.of(python().orElseThrow(), script, module.toString(), root.toString(), "" + runs);
        List<String[]> lines = run(concat(command, arguments))
                .lines()
                .map(line -> line.split(" ", -1))
                .toList();
        var outcome = new Outcome(
                Integer.parseInt(lines.getLast()[0]),
                Files.readString(root.resolve("stdout"), StandardCharsets.ISO_8859_1),
                Files.readString(root.resolve("stderr"), StandardCharsets.ISO_8859_1),
                TestNode.files(output));
        return new Reference(
                outcome, lines.stream().map(line -> Double.parseDouble(line[1])).toList());
    }

    private Path resource(String name) throws IOException {
        try (InputStream in = Toolchains.class.getResourceAsStream("/programs/" + name)) {
            return Files.write(directory.resolve(name), in.readAllBytes());
        }
    }

    private static List<String> installed(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry, program))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .toList();
    }

    private static List<String> concat(List<String> first, String... more) {
        List<String> all = new ArrayList<>(first);
        all.addAll(List.of(more));
        return all;
    }

    private String run(List<String> command) throws IOException, InterruptedException {
        Path errors = directory.resolve("errors");
        var builder = new ProcessBuilder(command).directory(directory.toFile()).redirectError(errors.toFile());
        builder.environment().putAll(Map.of("GOOS", "wasip1", "GOARCH", "wasm", "GOTOOLCHAIN", "local"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command + " failed: " + output + Files.readString(errors));
        }
        return output;
    }
}
