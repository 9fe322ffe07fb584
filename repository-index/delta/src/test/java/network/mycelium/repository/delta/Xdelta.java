package network.mycelium.repository.delta;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The program xdelta3, an independent implementation of VCDIFF.
public final class Xdelta {
    private Xdelta() {}

    public static boolean isInstalled() {
        return Stream.of(System.getenv("PATH").split(":")).anyMatch(dir -> Files.isExecutable(Path.of(dir, "xdelta3")));
    }

    /// Runs it on files in a directory, and returns what it wrote.
    public static byte[] run(Path directory, byte[] source, byte[] input, String... options)
            throws IOException, InterruptedException {
        Files.write(directory.resolve("source"), source);
        Files.write(directory.resolve("input"), input);
        List<String> command = new ArrayList<>(List.of("xdelta3", "-f"));
        command.addAll(List.of(options));
        command.addAll(List.of("-s", "source", "input", "output"));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command + " failed: " + output);
        }
        return Files.readAllBytes(directory.resolve("output"));
    }
}
