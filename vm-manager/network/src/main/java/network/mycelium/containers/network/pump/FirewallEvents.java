package network.mycelium.containers.network.pump;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/// Calls a listener whenever any program changes the host's nftables rules. It learns that by netlink. Thread-safe.
public final class FirewallEvents implements AutoCloseable {
    private static final MethodHandle SOCKET =
            Kernel.call("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle BIND =
            Kernel.call("bind", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle READ =
            Kernel.call("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle WRITE =
            Kernel.call("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));

    private static final short AF_NETLINK = 16;
    private static final int NETLINK_NETFILTER = 12;
    /// SOCK_RAW and SOCK_CLOEXEC.
    private static final int TYPE = 3 | 0x80000;
    private static final int NFTABLES_GROUP = 1 << 6;
    private static final short NO_OPERATION = 1;
    /// NLM_F_REQUEST and NLM_F_ACK.
    private static final short ACKNOWLEDGE = 5;
    private static final int HEADER = 16;

    /// One error is a full buffer, which means that there were events. So many in a row mean a broken socket.
    private static final int MAX_ERRORS = 100;

    private final int file;
    private final Thread reader;
    private volatile boolean closed;

    /// @param listener must not block
    public FirewallEvents(Runnable listener) throws IOException {
        try (Arena arena = Arena.ofConfined();
                var kernel = new Kernel()) {
            MemorySegment state = arena.allocate(Kernel.STATE);
            file = (int) Kernel.make(
                    state, "socket", () -> (int) SOCKET.invokeExact(state, (int) AF_NETLINK, TYPE, NETLINK_NETFILTER));
            MemorySegment address = arena.allocateFrom(JAVA_INT, 0, 0, NFTABLES_GROUP);
            address.set(JAVA_SHORT, 0, AF_NETLINK);
            try {
                Kernel.make(state, "bind", () -> (int) BIND.invokeExact(state, file, address, 3 * Integer.BYTES));
            } catch (IOException e) {
                kernel.close(file);
                throw e;
            }
        }
        reader = Thread.ofPlatform().daemon().name("firewall-events").start(() -> read(listener));
    }

    public boolean isListening() {
        return reader.isAlive();
    }

    private void read(Runnable listener) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Kernel.STATE);
            // The rest of a message is dropped.
            MemorySegment start = arena.allocate(HEADER);
            for (int errors = 0; !closed && errors < MAX_ERRORS; listener.run()) {
                try {
                    Kernel.make(state, "read", () -> (long) READ.invokeExact(state, file, start, (long) HEADER));
                    errors = 0;
                } catch (IOException _) {
                    errors++;
                }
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
        try (Arena arena = Arena.ofConfined();
                var kernel = new Kernel()) {
            MemorySegment state = arena.allocate(Kernel.STATE);
            MemorySegment request = arena.allocateFrom(JAVA_INT, HEADER, 0, 0, 0);
            request.set(JAVA_SHORT, 4, NO_OPERATION);
            request.set(JAVA_SHORT, 6, ACKNOWLEDGE);
            Kernel.make(state, "write", () -> (long) WRITE.invokeExact(state, file, request, (long) HEADER));
            try {
                reader.join();
            } catch (InterruptedException _) {
                // The reader makes no further call, so its descriptor can go.
                Thread.currentThread().interrupt();
            }
            kernel.close(file);
        }
    }
}
