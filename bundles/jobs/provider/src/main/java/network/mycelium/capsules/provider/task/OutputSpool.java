package network.mycelium.capsules.provider.task;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/// Writes one output stream of a program to a file that exists only if there is output, and passes it on.
final class OutputSpool extends OutputStream {
    private final Path file;
    private final OutputSink.Channel channel;
    private final OutputSink sink;

    /// Null until the first byte.
    private OutputStream out;

    OutputSpool(Path file, OutputSink.Channel channel, OutputSink sink) {
        this.file = file;
        this.channel = channel;
        this.sink = sink;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int at = offset; at < offset + length; at += JobWire.CHUNK_BYTES) {
            byte[] chunk = Arrays.copyOfRange(bytes, at, Math.min(offset + length, at + JobWire.CHUNK_BYTES));
            if (out == null) {
                out = Files.newOutputStream(file);
            }
            out.write(chunk);
            sink.write(channel, chunk);
        }
    }

    @Override
    public void close() throws IOException {
        if (out != null) {
            out.close();
        }
    }
}
