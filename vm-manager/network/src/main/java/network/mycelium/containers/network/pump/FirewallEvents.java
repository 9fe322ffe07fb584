package network.mycelium.containers.network.pump;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Calls a listener whenever any program changes the host's nftables rules. It learns that by netlink. Thread-safe.
public final class FirewallEvents implements AutoCloseable {
    private static final int NFTABLES_GROUP = 1 << 6;
    private static final short NO_OPERATION = 1;
    /// NLM_F_REQUEST and NLM_F_ACK.
    private static final short ACKNOWLEDGE = 5;
    private static final int HEADER = 16;

    /// One error is a full buffer, which means that there were events. So many in a row mean a broken socket.
    private static final int MAX_ERRORS = 100;

    private final Netlink socket;
    private final Thread reader;
    private volatile boolean closed;

    /// @param listener must not block
    public FirewallEvents(Runnable listener) throws IOException {
        socket = Netlink.forEvents(NFTABLES_GROUP);
        reader = Thread.ofPlatform().daemon().name("firewall-events").start(() -> read(listener));
    }

    public boolean isListening() {
        return reader.isAlive();
    }

    private void read(Runnable listener) {
        for (int errors = 0; !closed && errors < MAX_ERRORS; listener.run()) {
            try {
                socket.receive();
                errors = 0;
            } catch (IOException _) {
                errors++;
            }
        }
    }

    /// The kernel's acknowledgement of an empty request wakes the reader.
    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        socket.send(ByteBuffer.allocate(HEADER)
                .order(ByteOrder.nativeOrder())
                .putInt(HEADER)
                .putShort(NO_OPERATION)
                .putShort(ACKNOWLEDGE)
                .array());
        try {
            reader.join();
        } catch (InterruptedException _) {
            // The reader makes no further call, so its descriptor can go.
            Thread.currentThread().interrupt();
        }
        socket.close();
    }
}
