package network.mycelium.testkit.hosts;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/// A network interface whose Ethernet frames this process reads and writes. One thread may read while another writes.
final class TapDevice implements AutoCloseable {
    private static final int O_RDWR_CLOEXEC = 0x80002;
    private static final long TUNSETIFF = 0x400454caL;
    private static final short IFF_TAP_NO_PI = 0x1002;
    private static final int IFREQ_BYTES = 40;
    private static final int IFREQ_FLAGS = 16;
    private static final int MAX_FRAME = 2048;

    private static final MethodHandle OPEN = function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle IOCTL = function(
            "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle READ =
            function("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle WRITE =
            function("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private final MemorySegment input = Arena.ofAuto().allocate(MAX_FRAME);
    private final MemorySegment output = Arena.ofAuto().allocate(MAX_FRAME);
    private final int file;

    /// Creates the interface in the network namespace of the calling thread.
    TapDevice(String name) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment request = arena.allocate(IFREQ_BYTES, 8);
            request.setString(0, name);
            request.set(JAVA_SHORT, IFREQ_FLAGS, IFF_TAP_NO_PI);
            file = (int) call(OPEN, arena.allocateFrom("/dev/net/tun"), O_RDWR_CLOEXEC);
            if (file < 0 || call(IOCTL, file, TUNSETIFF, request) < 0) {
                close();
                throw new IOException("cannot create the TAP device %s with /dev/net/tun".formatted(name));
            }
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor descriptor, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().find(name).orElseThrow(), descriptor, options);
    }

    private static long call(MethodHandle function, Object... arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /// Waits for a frame.
    ///
    /// @return empty once the interface is deleted
    Optional<byte[]> read() {
        long length = call(READ, file, input, (long) MAX_FRAME);
        return length < 0
                ? Optional.empty()
                : Optional.of(input.asSlice(0, length).toArray(JAVA_BYTE));
    }

    /// The frame is lost if the interface is down or deleted.
    void write(byte[] frame) {
        output.copyFrom(MemorySegment.ofArray(frame));
        call(WRITE, file, output, (long) frame.length);
    }

    @Override
    public void close() {
        call(CLOSE, file);
    }
}
