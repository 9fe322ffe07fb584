package network.mycelium.ram.provider.memory;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;

/// The few Linux system calls that the JDK lacks. Thread-safe.
@SuppressWarnings("restricted")
public final class Linux {
    private static final Linker LINKER = Linker.nativeLinker();
    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERROR = STATE.varHandle(PathElement.groupElement("errno"));
    private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
    private static final MethodHandle OPEN = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("open"),
            FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
            Linker.Option.firstVariadicArg(2),
            ERRNO);
    private static final MethodHandle CLOSE = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("close"), FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle IOCTL = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("ioctl"),
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
            Linker.Option.firstVariadicArg(2),
            ERRNO);
    private static final MethodHandle TIME = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("clock_gettime"), FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS));
    private static final MethodHandle ALLOCATE = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("malloc"), FunctionDescriptor.of(ADDRESS, JAVA_LONG));
    private static final MethodHandle FREE =
            LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow("free"), FunctionDescriptor.ofVoid(ADDRESS));
    /// CLOCK_BOOTTIME: it cannot be set, and it advances while the host is suspended.
    private static final int ELAPSED = 7;

    private Linux() {}

    private interface Call<T> {
        T make() throws Throwable;
    }

    private static <T> T call(Call<T> call) {
        try {
            return call.make();
        } catch (Throwable e) {
            throw new IllegalStateException("A system call cannot be invoked", e);
        }
    }

    /// @return its number, to be closed
    static int open(String file) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            int opened = call(() -> (int) OPEN.invokeExact(state, arena.allocateFrom(file), 0));
            if (opened < 0) {
                throw new IOException("%s cannot be read (error %d)".formatted(file, (int) ERROR.get(state, 0L)));
            }
            return opened;
        }
    }

    static void close(int file) {
        call(() -> (int) CLOSE.invokeExact(file));
    }

    static int ioctl(int file, long request, MemorySegment argument) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            int result = call(() -> (int) IOCTL.invokeExact(state, file, request, argument));
            if (result < 0) {
                throw new IOException(
                        "the kernel rejected ioctl %x (error %d)".formatted(request, (int) ERROR.get(state, 0L)));
            }
            return result;
        }
    }

    /// Microseconds since the machine began, with those in which it slept.
    public static long micros() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment time = arena.allocate(16, 8);
            call(() -> (int) TIME.invokeExact(ELAPSED, time));
            return time.get(JAVA_LONG, 0) * 1_000_000 + time.get(JAVA_LONG, 8) / 1_000;
        }
    }

    /// Memory outside the heap, to be given back by [#free].
    public static MemorySegment allocate(long bytes) {
        MemorySegment memory = call(() -> (MemorySegment) ALLOCATE.invokeExact(Math.max(1, bytes)));
        if (memory.address() == 0) {
            throw new OutOfMemoryError("Cannot allocate %d bytes".formatted(bytes));
        }
        return memory.reinterpret(bytes);
    }

    public static void free(MemorySegment memory) {
        call(() -> {
            FREE.invokeExact(memory);
            return null;
        });
    }
}
