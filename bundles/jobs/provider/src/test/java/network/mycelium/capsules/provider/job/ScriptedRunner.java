package network.mycelium.capsules.provider.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.RunRequest;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.capsules.runner.RunUsage;

/// Runs a program's arguments as steps, such as `print:TEXT`. A module is any file that starts with `module`.
final class ScriptedRunner implements JobRunner {
    final AtomicInteger runs = new AtomicInteger();
    final AtomicInteger running = new AtomicInteger();

    /// The step `pause` waits for this.
    final CountDownLatch resume = new CountDownLatch(1);

    /// Printed before the program's own output.
    volatile String forgery = "";

    private final String kind;

    ScriptedRunner(String kind) {
        this.kind = kind;
    }

    @Override
    public String kind() {
        return kind;
    }

    @Override
    public boolean reproducible() {
        return kind.equals(Program.WASM);
    }

    @Override
    public Program check(Program program) throws ProgramException, IOException {
        if (program instanceof Program.ContainerImage(String reference)) {
            return new Program.ContainerImage(reference + "@sha256:00");
        }
        if (program instanceof Program.Content content) {
            if (!content.profile().equals("script-1")) {
                throw new ProgramException("The profile is unknown.");
            }
            return program;
        }
        if (!Files.readString(((Program.WasmModule) program).file()).startsWith("module")) {
            throw new ProgramException("It is not a Wasm module.");
        }
        return program;
    }

    @Override
    public RunResult run(RunRequest request, OutputStream out, OutputStream error)
            throws IOException, InterruptedException {
        runs.incrementAndGet();
        running.incrementAndGet();
        try {
            out.write(forgery.getBytes(UTF_8));
            int exit = 0;
            for (String step : request.arguments()) {
                String value = step.substring(step.indexOf(':') + 1);
                switch (step.split(":", 2)[0]) {
                    case "print" -> out.write(value.getBytes(UTF_8));
                    case "error" -> error.write(value.getBytes(UTF_8));
                    case "zeros" -> out.write(new byte[Integer.parseInt(value)]);
                    case "cat" -> out.write(read(request.inputs().get(value)));
                    case "copy" ->
                        Files.write(
                                Files.createDirectories(request.output()).resolve("copy"),
                                read(request.inputs().get(value)));
                    case "exit" ->
                        exit = Integer.parseInt(new String(read(request.inputs().get(value)), UTF_8));
                    case "pause" -> resume.await();
                    default -> throw new IOException("The worker ended.");
                }
            }
            return new RunResult(
                    exit, Optional.empty(), "", 1, new RunUsage(Duration.ZERO, Duration.ZERO, 0), reproducible());
        } finally {
            running.decrementAndGet();
        }
    }

    /// All files of a tree, in the order of their paths.
    private static byte[] read(Path input) throws IOException {
        var all = new ByteArrayOutputStream();
        try (Stream<Path> tree = Files.walk(input)) {
            for (Path file : tree.filter(Files::isRegularFile).sorted().toList()) {
                all.writeBytes(Files.readAllBytes(file));
            }
        }
        return all.toByteArray();
    }
}
