package network.mycelium.containers.volumes;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.support.deadline.ProcessTimeout;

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

    private static ProcessBuilder tar(Path folder, String... what) {
        var builder = new ProcessBuilder(command(folder, what));
        builder.environment().put("LC_ALL", "C");
        return builder;
    }

    static InputStream encrypted(InputStream plain, Optional<byte[]> key) {
        return key.isPresent() ? new EncryptingInput(plain, key.get()) : plain;
    }

    /// The content of a directory. Reading fails, rather than ends, if the archive is incomplete.
    ///
    /// @param key 32 bytes, to encrypt it
    public static InputStream of(Path folder, Optional<byte[]> key) throws IOException {
        Process process = tar(folder, "-c", "--sparse", ".")
                .redirectError(Redirect.DISCARD)
                .start();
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

    /// Unpacks an archive into an empty directory, and syncs it. An [ArchiveChecksum] is verified.
    ///
    /// @throws IOException also if it is truncated or damaged; the directory then has a part of it
    public static void into(Path folder, InputStream archive, Optional<byte[]> key) throws IOException {
        Process process = tar(folder, "-x", "-p", "--block-number")
                .redirectErrorStream(true)
                .start();
        try (InputStream in = key.isPresent() ? new DecryptingInput(archive, key.get()) : archive) {
            Extraction.run(process, ArchiveChecksum.verified(in));
        } finally {
            kill(process);
        }
        try {
            // Only a sync reports that the disk beneath a volume's sparse image is full.
            Tool.run(List.of("sync", "-f", folder.toString()), new byte[0], new ProcessTimeout(Duration.ofHours(1)));
        } catch (IOException e) {
            throw new IOException("the node's disk is full or has failed (%s)".formatted(e.getMessage()), e);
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
