package network.mycelium.updater;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import network.mycelium.files.AtomicFiles;
import network.mycelium.updater.archive.RefusedArchiveException;
import network.mycelium.updater.slot.Distribution;

/// Runs the script, the Java and the launcher of a distribution once, while the node still runs.
///
/// @param scratch a directory for temporary files
record StartCheck(Path scratch, Duration timeout) {
    /// The launcher's exit code for "no node runs there".
    private static final int NO_NODE = 69;
    /// Where the header of an ELF file names its machine.
    private static final int MACHINE = 18;

    void run(Distribution distribution) throws IOException {
        checkMachine(distribution.directory().resolve("runtime/bin/java"));
        if (!Files.isExecutable(distribution.script())) {
            throw new RefusedArchiveException("its script is missing, or the node's home does not allow programs");
        }
        Path output = AtomicFiles.temporary(scratch);
        try {
            int exit = status(distribution, output);
            if (exit != NO_NODE) {
                throw new RefusedArchiveException("it does not run on this host (exit code %d): %s"
                        .formatted(exit, new String(head(output, 400), StandardCharsets.UTF_8).strip()));
            }
        } finally {
            Files.deleteIfExists(output);
        }
    }

    /// A host with an emulator would run another architecture's Java, only far too slowly.
    private static void checkMachine(Path java) throws IOException {
        byte[] theirs = machine(java);
        byte[] ours = machine(Path.of(System.getProperty("java.home"), "bin/java"));
        if (theirs.length > 0 && ours.length > 0 && !Arrays.equals(theirs, ours)) {
            throw new RefusedArchiveException(
                    "its Java runtime is for another architecture than %s".formatted(System.getProperty("os.arch")));
        }
    }

    /// Empty for a file that is missing, or not ELF.
    private static byte[] machine(Path program) throws IOException {
        byte[] header = Files.exists(program) ? head(program, MACHINE + 2) : new byte[0];
        boolean isElf = header.length == MACHINE + 2 && header[0] == 0x7f && header[1] == 'E';
        return isElf ? Arrays.copyOfRange(header, MACHINE, MACHINE + 2) : new byte[0];
    }

    private static byte[] head(Path file, int bytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(bytes);
        }
    }

    private int status(Distribution distribution, Path output) throws IOException {
        var builder = new ProcessBuilder(distribution.script().toString(), "--home", output + ".none", "node", "status")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        // They may name a port for a debugger, which the node has.
        builder.environment().remove("MYCELIUM_JAVA_OPTIONS");
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            if (!process.waitFor(timeout)) {
                throw new RefusedArchiveException(
                        "its Java did not exit within %d seconds".formatted(timeout.toSeconds()));
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the test run was cancelled");
        } finally {
            process.destroyForcibly();
        }
    }
}
