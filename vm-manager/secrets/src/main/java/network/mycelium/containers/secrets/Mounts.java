package network.mycelium.containers.secrets;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.support.deadline.Polling;
import network.mycelium.support.deadline.ProgressDeadline;
import network.mycelium.support.thread.Uninterruptible;

/// What is mounted on this machine.
public final class Mounts {
    private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(10);

    private Mounts() {}

    /// Whether a directory is a mount point.
    public static boolean isPoint(Path folder) throws IOException {
        try {
            return Files.exists(folder)
                    && !device(folder).equals(device(folder.toAbsolutePath().getParent()));
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /// Unmounts a file system, and waits for one that is busy, longer on a slow host. A process that is exiting still
    /// holds its files, and so does any new child of this JVM until it has started.
    public static void unmount(Path point) throws IOException {
        Uninterruptible.cleanUp(() -> {
            var deadline = ProgressDeadline.loadAdjusted(BUSY_TIMEOUT);
            var polling = new Polling(Duration.ofMillis(20), Duration.ofSeconds(1));
            while (true) {
                try {
                    Tool.run(List.of("umount", point.toString()));
                    return;
                } catch (IOException e) {
                    if (!String.valueOf(e.getMessage()).contains("is busy") || deadline.expired()) {
                        throw e;
                    }
                }
                pause(polling.interval(), point);
            }
        });
        release(point);
    }

    /// Removes what other mount namespaces still have at a former mount point. Each container's supervisor copies the
    /// node's mounts, and sees no unmount unless they are shared. Its copy would keep the file system in use.
    public static void release(Path point) throws IOException {
        if (!Files.isDirectory(point) || isPoint(point)) {
            return;
        }
        try {
            // The kernel detaches all mounts from a directory that is removed.
            Files.delete(point);
            Files.createDirectories(point);
        } catch (DirectoryNotEmptyException e) {
            System.getLogger(Mounts.class.getName())
                    .log(System.Logger.Level.WARNING, "The mount point {0} is not empty", point);
        }
    }

    private static void pause(Duration interval, Path point) throws IOException {
        try {
            Thread.sleep(interval);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while %s was busy".formatted(point), e);
        }
    }

    private static Object device(Path folder) throws IOException {
        return Files.getAttribute(folder, "unix:dev");
    }
}
