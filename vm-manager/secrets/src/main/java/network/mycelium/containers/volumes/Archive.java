package network.mycelium.containers.volumes;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.containers.secrets.Tool;

/// Packs and unpacks a directory with the host's `tar`, including owners, permissions, links and extended attributes.
public final class Archive {
    private static final List<String> ALL = List.of("--numeric-owner", "--xattrs", "--acls");

    private Archive() {}

    static List<String> command(Path folder, String... what) {
        List<String> command = new ArrayList<>(List.of("tar", "-C", folder.toString()));
        command.addAll(ALL);
        command.addAll(List.of(what));
        return command;
    }

    private static Process tar(Path folder, String... what) throws IOException {
        var builder = new ProcessBuilder(command(folder, what)).redirectError(Redirect.DISCARD);
        builder.environment().put("LC_ALL", "C");
        return builder.start();
    }

    static InputStream encrypted(InputStream plain, Optional<byte[]> key) {
        return key.isPresent() ? new EncryptingInput(plain, key.get()) : plain;
    }

    /// The content of a directory. Reading fails, rather than ends, if the archive is incomplete.
    ///
    /// @param key 32 bytes, to encrypt it
    public static InputStream of(Path folder, Optional<byte[]> key) throws IOException {
        Process process = tar(folder, "-c", ".");
        InputStream whole = new FilterInputStream(process.getInputStream()) {
            @Override
            public int read() throws IOException {
                return ended(super.read());
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return ended(super.read(buffer, offset, length));
            }

            private int ended(int read) throws IOException {
                if (read < 0) {
                    check(process, folder);
                }
                return read;
            }

            @Override
            public void close() throws IOException {
                kill(process);
                super.close();
            }
        };
        return encrypted(whole, key);
    }

    /// Unpacks an archive into an empty directory.
    ///
    /// @throws IOException also if it is truncated; the directory then has a part of it
    public static void into(Path folder, InputStream archive, Optional<byte[]> key) throws IOException {
        Process process = tar(folder, "-x", "-p", "--block-number");
        try {
            try (OutputStream out = process.getOutputStream();
                    InputStream in = key.isPresent() ? new DecryptingInput(archive, key.get()) : archive) {
                in.transferTo(out);
            }
            // tar accepts an archive that is cut between two files, and tells only where it stopped.
            String end = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            check(process, folder);
            if (!end.contains("Block of NULs")) {
                throw new IOException("the archive is truncated: its end marker is missing");
            }
        } finally {
            kill(process);
        }
    }

    /// Waits for the exit, because the caller may unmount or delete the directory next.
    private static void kill(Process process) {
        process.destroyForcibly()
                .onExit()
                .completeOnTimeout(process, Tool.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    private static void check(Process process, Path folder) throws IOException {
        try {
            int exit = process.waitFor();
            if (exit != 0) {
                throw new IOException("tar failed on %s with exit code %d".formatted(folder, exit));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while tar ran on " + folder, e);
        }
    }
}
