package network.mycelium.containers.network.pump;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/// A netlink socket to the kernel's netfilter. One thread may send while another receives.
final class Netlink implements AutoCloseable {
    private static final MethodHandle SOCKET =
            Kernel.call("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle BIND =
            Kernel.call("bind", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle READ =
            Kernel.call("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle WRITE =
            Kernel.call("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));

    private static final int AF_NETLINK = 16;
    private static final int NETLINK_NETFILTER = 12;
    /// SOCK_RAW and SOCK_CLOEXEC.
    private static final int TYPE = 3 | 0x80000;
    private static final int NONBLOCK = 0x800;
    private static final int MAX_MESSAGE = 4096;

    private final Arena arena = Arena.ofAuto();
    private final MemorySegment sendState = arena.allocate(Kernel.STATE);
    private final MemorySegment receiveState = arena.allocate(Kernel.STATE);
    private final MemorySegment out = arena.allocate(MAX_MESSAGE, 8);
    private final MemorySegment in = arena.allocate(MAX_MESSAGE, 8);
    private final int file;

    private Netlink(int type) throws IOException {
        file = (int) Kernel.make(
                sendState, "socket", () -> (int) SOCKET.invokeExact(sendState, AF_NETLINK, type, NETLINK_NETFILTER));
    }

    /// A socket on which [#receive] does not wait.
    static Netlink forRequests() throws IOException {
        return new Netlink(TYPE | NONBLOCK);
    }

    /// A socket on which [#receive] waits, also for the events of these multicast groups.
    static Netlink forEvents(int groups) throws IOException {
        var socket = new Netlink(TYPE);
        try {
            socket.bind(groups);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private void bind(int groups) throws IOException {
        MemorySegment address = arena.allocateFrom(JAVA_INT, 0, 0, groups);
        address.set(JAVA_SHORT, 0, (short) AF_NETLINK);
        Kernel.make(sendState, "bind", () -> (int) BIND.invokeExact(sendState, file, address, 3 * Integer.BYTES));
    }

    void send(byte[] message) throws IOException {
        out.copyFrom(MemorySegment.ofArray(message));
        Kernel.make(sendState, "netlink", () -> (long) WRITE.invokeExact(sendState, file, out, (long) message.length));
    }

    /// The start of the next message; empty if there is none.
    byte[] receive() throws IOException {
        long length = Kernel.make(
                receiveState, "netlink", () -> (long) READ.invokeExact(receiveState, file, in, in.byteSize()));
        return in.asSlice(0, Math.max(0, length)).toArray(JAVA_BYTE);
    }

    @Override
    public void close() throws IOException {
        try (var kernel = new Kernel()) {
            kernel.close(file);
        }
    }
}
