package network.mycelium.containers.images.unpack;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.file.Path;

/// What the JDK has no call for: special files, and attributes outside of `user.`. Loaded by the first layer that has
/// any. Threading: any.
@SuppressWarnings("restricted")
final class FileSyscalls {
    static final int WHITEOUT = 0020000;
    static final int PIPE = 0010000;

    private static final int NOT_SUPPORTED = 95;
    private static final int AT_CURRENT = -100;
    private static final Linker LINKER = Linker.nativeLinker();
    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERROR = STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle SET = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("lsetxattr"),
            FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT),
            Linker.Option.captureCallState("errno"));
    private static final MethodHandle GET = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("lgetxattr"),
            FunctionDescriptor.of(JAVA_LONG, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG));
    /// By its number: the C library has the function itself since 2021 only.
    private static final MethodHandle MAKE = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("syscall"),
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT, JAVA_LONG),
            Linker.Option.firstVariadicArg(1),
            Linker.Option.captureCallState("errno"));
    private static final long MAKE_NODE = "amd64".equals(System.getProperty("os.arch")) ? 259 : 33;

    private FileSyscalls() {}

    /// Makes a pipe, or what hides a file of the layers below.
    static void make(Path file, int type, int mode) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            long result = (long) MAKE.invokeExact(
                    state, MAKE_NODE, AT_CURRENT, arena.allocateFrom(file.toString()), type | mode, 0L);
            if (result != 0) {
                throw new IOException("The special file %s cannot be created (error %d): that requires root."
                        .formatted(file, (int) ERROR.get(state, 0L)));
            }
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IOException("A system call failed", e);
        }
    }

    static boolean hasAttribute(Path file, String name) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment path = arena.allocateFrom(file.toString());
            return (long) GET.invokeExact(path, arena.allocateFrom(name), MemorySegment.NULL, 0L) >= 0;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IOException("A system call failed", e);
        }
    }

    /// Sets an extended attribute, of a link itself.
    ///
    /// @return whether the file system has such attributes
    static boolean attribute(Path file, String name, byte[] value) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            MemorySegment bytes = arena.allocate(Math.max(1, value.length));
            MemorySegment.copy(value, 0, bytes, JAVA_BYTE, 0, value.length);
            int result = (int) SET.invokeExact(
                    state,
                    arena.allocateFrom(file.toString()),
                    arena.allocateFrom(name),
                    bytes,
                    (long) value.length,
                    0);
            int error = (int) ERROR.get(state, 0L);
            if (result != 0 && error != NOT_SUPPORTED) {
                throw new IOException("The attribute %s of %s cannot be set (error %d).".formatted(name, file, error));
            }
            return result == 0;
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IOException("A system call failed", e);
        }
    }
}
