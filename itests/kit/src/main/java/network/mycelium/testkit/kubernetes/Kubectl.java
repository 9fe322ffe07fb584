package network.mycelium.testkit.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;

/// Runs kubectl or Helm against one server, with a home directory of its own.
///
/// @param program the executable
/// @param kubeconfig its directory becomes the home and the working directory
public record Kubectl(Path program, Path kubeconfig) {
    private static final int TIMEOUT_MINUTES = 5;

    public NodeProcess.Answer run(String... arguments) throws IOException, InterruptedException {
        return runWithInput("", arguments);
    }

    /// @param input the standard input
    public NodeProcess.Answer runWithInput(String input, String... arguments) throws IOException, InterruptedException {
        Path in = Files.writeString(Files.createTempFile(kubeconfig.getParent(), "in", ""), input);
        Path out = Path.of(in + ".out");
        Path err = Path.of(in + ".err");
        Process process = command(arguments)
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                throw new IOException("%s %s did not end: %s"
                        .formatted(program.getFileName(), List.of(arguments), Files.readString(err)));
            }
            return new NodeProcess.Answer(process.exitValue(), Files.readString(out), Files.readString(err));
        } finally {
            process.destroyForcibly();
            for (Path file : List.of(in, out, err)) {
                Files.delete(file);
            }
        }
    }

    /// For a command that keeps running, such as `port-forward`.
    public ProcessBuilder command(String... arguments) {
        var builder = new ProcessBuilder(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toList());
        builder.directory(kubeconfig.getParent().toFile());
        // No proxy, plugin or other configuration of the user takes part.
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "KUBECONFIG",
                        kubeconfig.toString(),
                        "HOME",
                        kubeconfig.getParent().toString(),
                        "PATH",
                        "/usr/bin:/bin"));
        return builder;
    }
}
