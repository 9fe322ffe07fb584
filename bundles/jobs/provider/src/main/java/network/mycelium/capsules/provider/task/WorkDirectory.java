package network.mycelium.capsules.provider.task;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.files.BackupMarks;
import network.mycelium.files.FileTrees;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Sizes;

/// The files of running tasks. A program or input is written once, and shared by the tasks that follow. Thread-safe.
public final class WorkDirectory {
    static final Duration LINGER = Duration.ofMinutes(1);

    private static final Logger LOG = System.getLogger(WorkDirectory.class.getName());

    private final Path root;
    private final ContentStore content;
    private final InstantSource clock;
    private final AtomicLong names = new AtomicLong();

    /// Guarded by this, as are the users and the idle time of each copy.
    private final Map<Cid, Copy> copies = new HashMap<>();

    private final class Copy {
        final Path path = newPath();
        final ReentrantLock writing = new ReentrantLock();
        ContentTrees.Size size;
        int users;
        Instant unusedSince = Instant.MIN;
    }

    public WorkDirectory(Path root, ContentStore content, InstantSource clock) throws IOException {
        this.root = root;
        this.content = content;
        this.clock = clock;
        FileTrees.delete(root);
        Files.createDirectories(root);
        BackupMarks.never(root);
    }

    long usableSpace() throws IOException {
        return Files.getFileStore(root).getUsableSpace();
    }

    /// A path where nothing is.
    Path newPath() {
        return root.resolve(Long.toString(names.incrementAndGet()));
    }

    public void delete(Path path) {
        try {
            FileTrees.delete(path);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0} stays until the next start: {1}", path, e.toString());
        }
    }

    /// @param maxBytes the limit of all content together
    public Inputs inputs(long maxBytes) {
        return new Inputs(maxBytes);
    }

    /// Deletes the copies that no task has used for a while.
    ///
    /// @return whether any copy is left
    public boolean sweep() {
        Instant oldest = clock.instant().minus(LINGER);
        List<Copy> unused;
        boolean left;
        synchronized (this) {
            unused = copies.values().stream()
                    .filter(copy -> copy.users == 0 && copy.unusedSince.isBefore(oldest))
                    .toList();
            copies.values().removeAll(unused);
            left = !copies.isEmpty();
        }
        unused.forEach(copy -> delete(copy.path));
        return left;
    }

    /// The content that one task reads. Not thread-safe.
    public final class Inputs implements AutoCloseable {
        private final List<Runnable> releases = new ArrayList<>();
        private final long maxBytes;
        private long left;

        private Inputs(long maxBytes) {
            this.maxBytes = maxBytes;
            left = maxBytes;
        }

        /// @param shared whether other tasks are likely to read it too
        public Path get(Cid cid, boolean shared) throws IOException, ProgramException, InterruptedException {
            Copy copy;
            synchronized (WorkDirectory.this) {
                copy = copies.computeIfAbsent(cid, _ -> new Copy());
                copy.users++;
            }
            releases.add(() -> release(cid, copy, shared));
            copy.writing.lockInterruptibly();
            try {
                if (copy.size == null) {
                    copy.size = write(cid, copy.path);
                }
                left -= fitting(copy.size).bytes();
                return copy.path;
            } finally {
                copy.writing.unlock();
            }
        }

        /// Writes content that came with the task.
        Path write(byte[] bytes) throws IOException, ProgramException {
            left -= fitting(new ContentTrees.Size(bytes.length, 1, 0)).bytes();
            Path path = newPath();
            releases.add(() -> delete(path));
            return Files.write(path, bytes);
        }

        private ContentTrees.Size fitting(ContentTrees.Size size) throws ProgramException {
            if (size.exceeds(left)) {
                throw new ProgramException(
                        size.bytes() > left
                                ? "The task reads more than %s. Raise --memory, or split the input with --each."
                                        .formatted(Sizes.text(maxBytes))
                                : "An input has more than %d entries.".formatted(ContentTrees.MAX_ENTRIES));
            }
            return size;
        }

        private ContentTrees.Size write(Cid cid, Path target) throws IOException, ProgramException {
            ContentStore.Entry entry = content.stat(ContentTrees.path(cid));
            ContentTrees.Size size = fitting(ContentTrees.measure(content, entry, left));
            switch (entry.type()) {
                case FILE -> {
                    // A scratch file needs none of the disk syncs of writeTo.
                    try (InputStream in = content.open(ContentTrees.path(cid))) {
                        Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
                    }
                }
                case DIRECTORY -> content.writeTo(ContentTrees.path(cid), target);
                case SYMLINK ->
                    throw new ProgramException("An input is a symbolic link: expected a file or a directory.");
            }
            return size;
        }

        private void release(Cid cid, Copy copy, boolean shared) {
            synchronized (WorkDirectory.this) {
                copy.unusedSince = clock.instant();
                if (--copy.users > 0 || shared) {
                    return;
                }
                copies.remove(cid);
            }
            delete(copy.path);
        }

        @Override
        public void close() {
            releases.forEach(Runnable::run);
        }
    }
}
