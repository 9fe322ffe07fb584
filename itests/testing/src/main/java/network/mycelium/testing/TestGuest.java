package network.mycelium.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The small VM that `scripts/guest` builds once on a host.
public final class TestGuest {
    private TestGuest() {}

    /// The directory with its kernel, initramfs and disk. Skips the calling test if the script lacks a program.
    ///
    /// @throws IOException if the script fails for any other reason
    public static Path directory() throws IOException {
        Path checkout = Path.of("").toAbsolutePath();
        while (!Files.exists(checkout.resolve("scripts/guest"))) {
            checkout = checkout.getParent();
        }
        return build(checkout.resolve("scripts/guest").toString());
    }

    static Path build(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        if (process.onExit().join().exitValue() == 0) {
            return Path.of(output.substring(output.lastIndexOf('\n') + 1));
        }
        if (output.endsWith("is missing; scripts/test-needs installs it")) {
            return abort(output);
        }
        throw new IOException("scripts/guest failed: " + output);
    }
}
