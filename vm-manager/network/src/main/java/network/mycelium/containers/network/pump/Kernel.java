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
import java.net.InetSocketAddress;
import java.util.Arrays;

/// The few calls of Linux that move bytes between sockets without copying them. Each object is for one thread.
final class Kernel implements AutoCloseable {
    private static final Linker LINKER = Linker.nativeLinker();
    private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
    static final MemoryLayout STATE = Linker.Option.captureStateLayout();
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

    // The node's options allow it; where they do not, connections are copied.
    @SuppressWarnings("restricted")
    static MethodHandle call(String name, FunctionDescriptor type, Linker.Option... more) {
        Linker.Option[] options = Arrays.copyOf(more, more.length + 1);
        options[more.length] = ERRNO;
        return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), type, options);
    }

    /// A call, with its error if it has one.
    interface Call {
        long make() throws Throwable;
    }

    private long make(String name, Call call) throws IOException {
        return make(state, name, call);
    }

    /// @return -1 if it would have to wait
    static long make(MemorySegment state, String name, Call call) throws IOException {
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
