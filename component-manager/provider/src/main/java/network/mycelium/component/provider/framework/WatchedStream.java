package network.mycelium.component.provider.framework;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/// Notes whether it was read to its end, where what was read is known to be right. The framework closes it.
final class WatchedStream extends FilterInputStream {
    private boolean ended;

    WatchedStream(InputStream in) {
        super(in);
    }

    boolean hasEnded() {
        return ended;
    }

    @Override
    public int read() throws IOException {
        int next = super.read();
        ended |= next < 0;
        return next;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int n = super.read(buffer, offset, length);
        ended |= n < 0;
        return n;
    }
}
