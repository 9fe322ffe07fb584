package network.mycelium.testkit.conditions;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/// [Condition#CARD]: a preloaded library that delays each sync. Unlike a throttled device, it works wherever a test
/// keeps its files, and in every mount namespace.
final class SlowSync {
    /// Guarded by the class; null until it is needed.
    private static Path library;

    private SlowSync() {}

    /// What a command begins with whose syncs are slow, as are those of its children.
    static synchronized List<String> prefix() throws IOException {
        if (library == null) {
            library = compile();
        }
        return List.of("env", "LD_PRELOAD=" + library);
    }

    private static Path compile() throws IOException {
        Path target = Files.createTempFile("slow-sync", ".so");
        target.toFile().deleteOnExit();
        Process compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-O2", "-x", "c", "-o", target.toString(), "-")
                .redirectErrorStream(true)
                .start();
        try (InputStream source = SlowSync.class.getResourceAsStream("slow-sync.c");
                OutputStream input = compiler.getOutputStream()) {
            source.transferTo(input);
        }
        String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (compiler.onExit().join().exitValue() != 0) {
            throw new IOException("cc failed: " + output.strip());
        }
        // Children of the node may run as other users.
        return Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
