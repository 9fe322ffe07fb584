package network.mycelium.repository.delta.jar;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import network.mycelium.files.AtomicFiles;

/// Maps files into memory, so that a large jar takes no heap. Closing it unmaps them. For one thread.
public final class Workspace implements AutoCloseable {
    private final Path directory;
    private final Arena arena = Arena.ofConfined();

    /// @param directory for temporary files
    public Workspace(Path directory) {
        this.directory = directory;
    }

    /// A file that has no name, so that nothing remains of it after it is closed or the process dies.
    public FileChannel temporary() throws IOException {
        return FileChannel.open(AtomicFiles.temporary(directory), CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE);
    }

    public ByteBuffer map(Path file) throws IOException {
        try (var channel = FileChannel.open(file)) {
            return map(channel);
        }
    }

    private ByteBuffer map(FileChannel file) throws IOException {
        return file.map(FileChannel.MapMode.READ_ONLY, 0, file.size(), arena).asByteBuffer();
    }

    /// Writes a temporary file and maps it.
    public ByteBuffer write(long limit, AtomicFiles.Content content) throws IOException {
        try (FileChannel file = temporary()) {
            var out = new LimitedOutput(new BufferedOutputStream(Channels.newOutputStream(file)), limit);
            content.writeTo(out);
            out.flush();
            return map(file);
        }
    }

    @Override
    public void close() {
        arena.close();
    }
}
