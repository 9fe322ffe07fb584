package network.mycelium.ipfs.gateway.blocks;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/// The body of a response whose status is sent as late as possible: at the first flush, or when 32 KiB are ready. An
/// error before that can still be sent with its own status and reason. Not thread-safe.
public final class DeferredOutput extends OutputStream {
    private static final int LIMIT = 32 << 10;

    /// Sends the status and the headers.
    public interface Start {
        /// Returns the body.
        OutputStream start() throws IOException;
    }

    private final Start start;
    private final ByteArrayOutputStream head = new ByteArrayOutputStream(0);
    /// Null until the status is sent.
    private OutputStream body;

    public DeferredOutput(Start start) {
        this.start = start;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (body != null) {
            body.write(bytes, offset, length);
        } else if (head.size() + length < LIMIT) {
            head.write(bytes, offset, length);
        } else {
            finish();
            body.write(bytes, offset, length);
            // Without this, a connection that is cut soon would lose the status.
            body.flush();
        }
    }

    @Override
    public void flush() throws IOException {
        finish();
        body.flush();
    }

    /// Sends what was held back. The server completes the response.
    public void finish() throws IOException {
        if (body == null) {
            body = start.start();
            head.writeTo(body);
        }
    }
}
