package network.mycelium.telemetry.mqtt;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/// Reads from a broker and pings it meanwhile, so that a connection needs one thread only.
final class KeepAliveInput extends InputStream {
    private final Socket socket;
    private final Duration period;
    private long pinged = System.nanoTime();

    /// @param period between two pings. A read fails after two periods without a byte.
    KeepAliveInput(Socket socket, Duration period) {
        this.socket = socket;
        this.period = period;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        long started = System.nanoTime();
        while (true) {
            // A socket notices an interrupt only when it has to wait, which it never does in a flood.
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
            // The broker expects packets from the client even while it sends messages itself.
            if (System.nanoTime() - pinged >= period.toNanos()) {
                socket.getOutputStream().write(Packets.ping());
                pinged = System.nanoTime();
            }
            socket.setSoTimeout((int)
                    Math.max(1, period.minusNanos(System.nanoTime() - pinged).toMillis()));
            try {
                return socket.getInputStream().read(buffer, offset, length);
            } catch (SocketTimeoutException e) {
                if (System.nanoTime() - started >= 2 * period.toNanos()) {
                    throw e;
                }
            }
        }
    }
}
