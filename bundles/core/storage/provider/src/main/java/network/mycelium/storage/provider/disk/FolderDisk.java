package network.mycelium.storage.provider.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.SteadyFile;

/// A directory of the file system.
public final class FolderDisk implements Disk {
    private final Path folder;
    private final Runnable changed;

    private FolderDisk(Path folder, Runnable changed) {
        this.folder = folder;
        this.changed = changed;
    }

    /// Makes the directory if it is not there.
    public static FolderDisk at(Path folder) throws IOException {
        return at(folder, () -> {});
    }

    /// @param changed called when files were created or removed, here or below
    public static FolderDisk at(Path folder, Runnable changed) throws IOException {
        AtomicFiles.createFolders(folder);
        return new FolderDisk(folder, changed);
    }

    @Override
    public String place() {
        return folder.toString();
    }

    @Override
    public List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> file.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return new FolderFile(SteadyFile.open(folder.resolve(name)));
    }

    @Override
    public DiskFile create(String name) throws IOException {
        Files.createFile(folder.resolve(name));
        return open(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(folder.resolve(from), folder.resolve(to), StandardCopyOption.ATOMIC_MOVE);
        sync();
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(folder.resolve(name));
    }

    @Override
    public void sync() throws IOException {
        boolean interrupted = false;
        try {
            while (true) {
                interrupted |= Thread.interrupted();
                try {
                    AtomicFiles.sync(folder);
                    changed.run();
                    return;
                } catch (ClosedChannelException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public Disk folder(String name) throws IOException {
        return at(folder.resolve(name), changed);
    }

    private record FolderFile(SteadyFile file) implements DiskFile {
        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public int read(ByteBuffer into, long at) throws IOException {
            return file.read(into, at);
        }

        @Override
        public void write(ByteBuffer from, long at) throws IOException {
            file.write(from, at);
        }

        @Override
        public void truncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        public void sync() throws IOException {
            file.sync();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
