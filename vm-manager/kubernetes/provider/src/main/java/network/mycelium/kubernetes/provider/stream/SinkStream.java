package network.mycelium.kubernetes.provider.stream;

import java.io.IOException;
import java.io.OutputStream;

/// Passes what is written to a function, in pieces of a limited size.
final class SinkStream extends OutputStream {
    private static final int MAX_PIECE = 32 << 10;

    private final Sink sink;

    interface Sink {
        void accept(byte[] bytes, int offset, int length) throws IOException;
    }

    SinkStream(Sink sink) {
        this.sink = sink;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; done += MAX_PIECE) {
            sink.accept(bytes, offset + done, Math.min(MAX_PIECE, length - done));
        }
    }
}
