package network.mycelium.support.http;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;

/// Sends in pieces, each of which the client has to take in time. The JDK's server copies each of them, so they are
/// small.
final class WatchedOutput extends OutputStream {
    private static final int PIECE = 64 << 10;

    private final OutputStream out;
    private final ClientWatch watch;
    private final Duration limit;

    WatchedOutput(OutputStream out, ClientWatch watch, Duration limit) {
        this.out = out;
        this.watch = watch;
        this.limit = limit;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int sent = 0; sent < length; sent += PIECE) {
            int from = offset + sent;
            int size = Math.min(PIECE, length - sent);
            watch.within(limit, () -> out.write(bytes, from, size));
        }
    }

    @Override
    public void flush() throws IOException {
        watch.within(limit, out::flush);
    }

    @Override
    public void close() throws IOException {
        watch.within(limit, out::close);
    }
}
