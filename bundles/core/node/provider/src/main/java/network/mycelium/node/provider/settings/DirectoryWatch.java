package network.mycelium.node.provider.settings;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.mycelium.support.loop.ControlLoop;

/// Has a directory read after each change that the operating system reports. It is read every second while changes
/// could go unreported: the system refuses the watch, or a file is a symbolic link. Thread-safe.
final class DirectoryWatch implements AutoCloseable {
    private static final Logger LOG = System.getLogger(DirectoryWatch.class.getName());
    static final Duration POLL = Duration.ofSeconds(1);

    private final Path directory;
    private final Duration resting;
    private final Callable<Boolean> reader;
    private final String name;
    private final ControlLoop loop;

    /// Guarded by this. Created by the first pass, so that the boot does not wait for it.
    private WatchService service;

    /// @param directory need not exist
    /// @param resting the period for changes that nobody reports, as on a network file system
    /// @param reader returns false if it has to be called again in a second
    DirectoryWatch(String name, Path directory, Duration resting, Callable<Boolean> reader) {
        this.name = name;
        this.loop = ControlLoop.adaptive(name, POLL, this::step).delayed();
        this.resting = resting;
        this.directory = directory.toAbsolutePath();
        this.reader = reader;
    }

    void start() {
        loop.start();
    }

    /// Has the directory read within a second.
    void wake() {
        loop.wakeSpaced(POLL);
    }

    /// Two reads of a file that is being written are a whole second apart, so only the rest is aligned.
    private Duration step() throws Exception {
        Duration wait = pass();
        return wait.equals(POLL) ? POLL : loop.untilMultipleOf(wait);
    }

    /// @return the wait for the next pass
    Duration pass() throws Exception {
        // Before the read, so that no change falls between the two.
        boolean watched = watch();
        return reader.call() && watched ? resting : POLL;
    }

    private synchronized boolean watch() {
        if (loop.isClosed()) {
            return false;
        }
        try {
            if (service == null) {
                WatchService created = directory.getFileSystem().newWatchService();
                service = created;
                Thread.ofVirtual().name(name + " watch").start(() -> follow(created));
            }
            // The directory itself may be created or replaced.
            directory.getParent().register(service, ENTRY_CREATE, ENTRY_DELETE);
            if (Files.notExists(directory)) {
                return !Files.isSymbolicLink(directory);
            }
            directory.register(service, ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY);
            try (Stream<Path> files = Files.list(directory)) {
                return files.noneMatch(Files::isSymbolicLink);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0} is polled, because it cannot be watched: {1}", directory, e);
            return false;
        }
    }

    private void follow(WatchService changes) {
        try {
            while (true) {
                WatchKey key = changes.take();
                key.pollEvents();
                key.reset();
                wake();
            }
        } catch (ClosedWatchServiceException | InterruptedException e) {
            LOG.log(Level.TRACE, "the watch of {0} ended", directory);
        }
    }

    @Override
    public synchronized void close() {
        loop.close();
        try {
            if (service != null) {
                service.close();
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the watch of " + directory + " did not close", e);
        }
    }
}
