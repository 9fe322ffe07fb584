package network.mycelium.containers.network.pump;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/// The few calls of Linux that Java lacks for a proxy. Each object is for one thread.
final class Kernel implements AutoCloseable {
    private static final Linker LINKER = Linker.nativeLinker();
    private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
    private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERROR = STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;

    private static final MethodHandle SPLICE =
            call("splice", FunctionDescriptor.of(LONG, INT, LONG, INT, LONG, LONG, INT));
    private static final MethodHandle POLL = call("poll", FunctionDescriptor.of(INT, ValueLayout.ADDRESS, LONG, INT));
    private static final MethodHandle PIPE = call("pipe2", FunctionDescriptor.of(INT, ValueLayout.ADDRESS, INT));
    private static final MethodHandle CLOSE = call("close", FunctionDescriptor.of(INT, INT));
    private static final MethodHandle FCNTL =
            call("fcntl", FunctionDescriptor.of(INT, INT, INT, INT), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle SOCKET =
            call("getsockname", FunctionDescriptor.of(INT, INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS));
    private static final MethodHandle PEER =
            call("getpeername", FunctionDescriptor.of(INT, INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS));
    private static final MethodHandle GET_OPTION =
            call("getsockopt", FunctionDescriptor.of(INT, INT, INT, INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS));
    private static final MethodHandle SET_OPTION =
            call("setsockopt", FunctionDescriptor.of(INT, INT, INT, INT, ValueLayout.ADDRESS, INT));
    private static final MethodHandle RECEIVE =
            call("recvmsg", FunctionDescriptor.of(LONG, INT, ValueLayout.ADDRESS, INT));

    private static final int SOL_IP = 0;
    private static final int SOL_SOCKET = 1;
    private static final int SO_TYPE = 3;
    /// Offsets in the memory for `recvmsg`, which starts with a `msghdr`.
    private static final int IOVEC = 64;
    private static final int SENDER = 80;
    private static final int CONTROL = 96;
    private static final int DATA = 128;

    private static final int TRY_AGAIN = 11;
    /// SPLICE_F_MOVE and SPLICE_F_NONBLOCK.
    private static final int MOVE = 3;
    /// O_NONBLOCK and O_CLOEXEC.
    private static final int PIPE_FLAGS = 0x800 | 0x80000;
    private static final int DUPLICATE = 1030;
    private static final int SET_PIPE_SIZE = 1031;
    private static final int ADDRESS = 28;

    static final short READABLE = 1;
    static final short WRITABLE = 4;

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment state = arena.allocate(STATE);
    private final MemorySegment memory = arena.allocate(64, 8);
    private MemorySegment message;

    // The node's options allow it; where they do not, connections are copied.
    @SuppressWarnings("restricted")
    private static MethodHandle call(String name, FunctionDescriptor type, Linker.Option... more) {
        Linker.Option[] options = Arrays.copyOf(more, more.length + 1);
        options[more.length] = ERRNO;
        return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), type, options);
    }

    /// A call, with its error if it has one.
    private interface Call {
        long make() throws Throwable;
    }

    private long make(String name, Call call) throws IOException {
        long result;
        try {
            result = call.make();
        } catch (Throwable e) {
            throw new IllegalStateException("%s cannot be called".formatted(name), e);
        }
        if (result < 0) {
            int error = (int) ERROR.get(state, 0L);
            if (error == TRY_AGAIN) {
                return -1;
            }
            throw new IOException("%s failed with error %d".formatted(name, error));
        }
        return result;
    }

    /// @return how many bytes moved, 0 at the end, -1 if it would have to wait
    long splice(int from, int to, long most) throws IOException {
        return make("splice", () -> (long) SPLICE.invokeExact(state, from, 0L, to, 0L, most, MOVE));
    }

    /// Waits until a file can be read or written, or has ended.
    ///
    /// @return false if it took longer
    boolean poll(int file, short events, int millis) throws IOException {
        memory.set(INT, 0, file);
        memory.set(ValueLayout.JAVA_SHORT, 4, events);
        memory.set(ValueLayout.JAVA_SHORT, 6, (short) 0);
        return make("poll", () -> (int) POLL.invokeExact(state, memory, 1L, millis)) > 0;
    }

    /// @return the end to read from and the one to write to
    int[] pipe(int size) throws IOException {
        make("pipe2", () -> (int) PIPE.invokeExact(state, memory, PIPE_FLAGS));
        int[] ends = {memory.get(INT, 0), memory.get(INT, 4)};
        make("fcntl", () -> (int) FCNTL.invokeExact(state, ends[0], SET_PIPE_SIZE, size));
        return ends;
    }

    int duplicate(int file) throws IOException {
        return (int) make("fcntl", () -> (int) FCNTL.invokeExact(state, file, DUPLICATE, 0));
    }

    void close(int file) throws IOException {
        make("close", () -> (int) CLOSE.invokeExact(state, file));
    }

    /// Whether a file is the TCP connection between two addresses.
    boolean connects(int file, InetSocketAddress own, InetSocketAddress peer) {
        return is(SOCKET, file, own) && is(PEER, file, peer);
    }

    /// Whether a file is a socket of a type, such as `SOCK_STREAM`, at an address.
    boolean isBound(int file, InetSocketAddress own, int type) throws IOException {
        if (!is(SOCKET, file, own)) {
            return false;
        }
        MemorySegment length = memory.asSlice(48, 4);
        length.set(INT, 0, 4);
        make("getsockopt", () -> (int) GET_OPTION.invokeExact(state, file, SOL_SOCKET, SO_TYPE, memory, length));
        return memory.get(INT, 0) == type;
    }

    void enableIpOption(int file, int option) throws IOException {
        memory.set(INT, 0, 1);
        make("setsockopt", () -> (int) SET_OPTION.invokeExact(state, file, SOL_IP, option, memory, 4));
    }

    /// A datagram with its original destination.
    record Diverted(InetSocketAddress from, InetSocketAddress to, ByteBuffer data) {}

    /// Reads from a non-blocking IPv4 socket whose only control message is `IP_ORIGDSTADDR`.
    ///
    /// @return empty if no datagram waits
    Optional<Diverted> receive(int file) throws IOException {
        if (message == null) {
            message = arena.allocate(DATA + Datagrams.MAX, 8);
        }
        long base = message.address();
        long[] header = {
            base + SENDER, 0, base + IOVEC, 1, base + CONTROL, DATA - CONTROL, 0, 0, base + DATA, Datagrams.MAX
        };
        MemorySegment.copy(header, 0, message, LONG, 0, header.length);
        message.set(INT, 8, CONTROL - SENDER);
        long length = make("recvmsg", () -> (long) RECEIVE.invokeExact(state, file, message, 0));
        if (length < 0) {
            return Optional.empty();
        }
        byte[] data = message.asSlice(DATA, length).toArray(ValueLayout.JAVA_BYTE);
        // The address follows a `cmsghdr` of 16 bytes.
        return Optional.of(new Diverted(socketAddress(SENDER), socketAddress(CONTROL + 16), ByteBuffer.wrap(data)));
    }

    private InetSocketAddress socketAddress(int offset) throws IOException {
        int port = message.get(ValueLayout.JAVA_CHAR.withOrder(ByteOrder.BIG_ENDIAN), offset + 2L);
        byte[] address = message.asSlice(offset + 4L, 4).toArray(ValueLayout.JAVA_BYTE);
        return new InetSocketAddress(InetAddress.getByAddress(address), port);
    }

    private boolean is(MethodHandle call, int file, InetSocketAddress address) {
        MemorySegment length = memory.asSlice(48, 4);
        length.set(INT, 0, ADDRESS);
        try {
            if ((int) call.invokeExact(state, file, memory, length) != 0) {
                return false;
            }
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot read the address of a socket", e);
        }
        int port = (memory.get(ValueLayout.JAVA_BYTE, 2) & 0xff) << 8 | memory.get(ValueLayout.JAVA_BYTE, 3) & 0xff;
        byte[] bytes = address.getAddress().getAddress();
        // An IPv4 address is the last part of an IPv6 one, as Java's sockets have it.
        int at = length.get(INT, 0) == ADDRESS ? 24 - bytes.length : 4;
        return port == address.getPort()
                && Arrays.equals(memory.asSlice(at, bytes.length).toArray(ValueLayout.JAVA_BYTE), bytes);
    }

    @Override
    public void close() {
        arena.close();
    }
}
