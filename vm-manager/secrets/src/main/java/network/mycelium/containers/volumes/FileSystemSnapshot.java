package network.mycelium.containers.volumes;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// An archive of a file system at one moment, though programs write on. They wait meanwhile. What is in it is what a
/// power cut would have left, which databases recover from.
final class FileSystemSnapshot {
    /// Programs do not wait for longer.
    static final Duration LONGEST = Duration.ofSeconds(10);

    private static final int LATE = 124;

    /// Runs in a shell, so that the file system is thawed whatever happens to this process: `tar` exits without a
    /// reader, and `timeout` kills it if the reader hangs.
    private static final String SCRIPT = """
            trap : HUP INT TERM
            directory=$1 seconds=$2
            shift 2
            fsfreeze --freeze "$directory" || exit
            timeout "$seconds" "$@"
            code=$?
            fsfreeze --unfreeze "$directory"
            exit $code""";

    private FileSystemSnapshot() {}

    /// @param folder in a file system of its own
    /// @param target where the archive is to be; nothing stays there if it is not whole
    /// @throws TooLargeException if programs would wait for longer
    static void write(Path folder, Optional<byte[]> key, Path target, Duration longest) throws IOException {
        write(folder, tar -> Archive.encrypted(tar, key), target, longest);
    }

    /// @param form turns the output of tar into what is stored
    static void write(Path folder, UnaryOperator<InputStream> form, Path target, Duration longest) throws IOException {
        boolean done = false;
        try {
            copy(folder, form, target, longest);
            done = true;
        } finally {
            if (!done) {
                Files.deleteIfExists(target);
            }
        }
    }

    private static void copy(Path folder, UnaryOperator<InputStream> form, Path target, Duration longest)
            throws IOException {
        String seconds = Double.toString(longest.toMillis() / 1000.0);
        List<String> command = new ArrayList<>(List.of("sh", "-c", SCRIPT, "sh", folder.toString(), seconds));
        command.addAll(Archive.command(folder, "-c", "--sparse", "."));
        Process process =
                new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
        int code;
        try (InputStream in = form.apply(process.getInputStream());
                OutputStream out = Files.newOutputStream(target)) {
            in.transferTo(out);
        } finally {
            // Nobody may unmount it before.
            code = await(process);
        }
        if (code == LATE) {
            throw new TooLargeException("%s is too large to be copied within %s s".formatted(folder, seconds));
        } else if (code != 0) {
            throw new IOException("%s cannot be copied while it is written to: exit code %d".formatted(folder, code));
        }
    }

    /// Lets programs write again that a process had wait which was killed together with its shell.
    static void release(Path folder) throws IOException {
        await(new ProcessBuilder("fsfreeze", "--unfreeze", folder.toString())
                .redirectError(Redirect.DISCARD)
                .start());
    }

    /// Whatever happens: it is over soon.
    private static int await(Process process) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return process.waitFor();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
