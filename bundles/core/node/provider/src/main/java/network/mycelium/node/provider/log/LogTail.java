package network.mycelium.node.provider.log;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/// Follows the log from a position, across all its files. `node.0.log` is the newest, and gets the next number when it
/// is full. An open file is read to its end, even if it is renamed. A reader that falls behind all files resumes at the
/// oldest. Not thread-safe.
final class LogTail implements AutoCloseable {
    /// As many as the launcher keeps.
    private static final int FILES = 3;

    /// Of a longer line the rest is left out.
    private static final int MAX_LINE = 1 << 20;

    private final Path folder;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final ByteBuffer buffer = ByteBuffer.allocate(64 << 10).flip();
    private FileChannel file;
    /// What tells the file from others, by whatever name.
    private Object key;
    /// Whether the file is written no more.
    private boolean full;

    private boolean whole = true;

    /// @param back how many bytes before the end to begin, at the next whole line
    /// @throws NoSuchFileException if there is no log
    LogTail(Path folder, long back) throws IOException {
        this.folder = folder;
        int oldest = 0;
        long size = Files.size(name(0));
        while (size < back && oldest + 1 < FILES && Files.exists(name(oldest + 1))) {
            oldest++;
            size += Files.size(name(oldest));
        }
        while (!open(oldest)) {
            Thread.onSpinWait();
        }
        if (size > back) {
            whole = false;
            file.position(size - back);
            next();
        }
    }

    /// Whether it began with the oldest line that there was.
    boolean isWhole() {
        return whole;
    }

    private Path name(int age) {
        return folder.resolve("node." + age + ".log");
    }

    /// @return false if the files got other names meanwhile: then nothing changes
    private boolean open(int age) throws IOException {
        Object wanted = key(age);
        if (wanted == null) {
            return false;
        }
        FileChannel next = FileChannel.open(name(age));
        if (!wanted.equals(key(age))) {
            next.close();
            return false;
        }
        close();
        file = next;
        key = wanted;
        full = false;
        return true;
    }

    /// @return null if there is no such file
    private Object key(int age) throws IOException {
        try {
            return Files.readAttributes(name(age), BasicFileAttributes.class).fileKey();
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /// @return null if there is no more yet
    String next() throws IOException {
        while (true) {
            while (buffer.hasRemaining()) {
                if (takeLine()) {
                    return ended();
                }
            }
            buffer.clear();
            int read = file.read(buffer);
            buffer.flip();
            if (read <= 0) {
                if (!full) {
                    // Between the last read and its new name it may have grown.
                    full = !key.equals(key(0));
                    if (!full) {
                        return null;
                    }
                } else if (line.size() > 0) {
                    return ended();
                } else if (!goOn()) {
                    return null;
                }
            }
        }
    }

    /// @return whether the line ends within what was read
    private boolean takeLine() {
        int from = buffer.position();
        int to = from;
        while (to < buffer.limit() && buffer.get(to) != '\n') {
            to++;
        }
        line.write(buffer.array(), from, Math.min(to - from, MAX_LINE - line.size()));
        boolean ends = to < buffer.limit();
        buffer.position(ends ? to + 1 : to);
        return ends;
    }

    private String ended() {
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        return text;
    }

    /// To the file that was begun after this one.
    ///
    /// @return false if it is not there yet
    private boolean goOn() throws IOException {
        int next = FILES - 1;
        for (int age = 0; age < FILES; age++) {
            if (key.equals(key(age))) {
                next = age - 1;
            }
        }
        while (next > 0 && key(next) == null) {
            next--;
        }
        return next >= 0 && open(next);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
