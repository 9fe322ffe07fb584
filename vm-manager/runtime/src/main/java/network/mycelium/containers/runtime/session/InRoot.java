package network.mycelium.containers.runtime.session;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// An open handle of a file or directory, unaffected by renames. It uses `openat2`, with which the kernel confines a
/// path to a root, so a program that swaps directories for links cannot escape.
@SuppressWarnings("restricted")
record InRoot(int descriptor) implements AutoCloseable {
    /// Absolute links and `..` begin at the root again.
    private static final long RESOLVE_IN_ROOT = 0x10;

    private static final long RESOLVE_NO_SYMLINKS = 0x04;
    private static final long O_PATH_CLOEXEC = 010000000 | 02000000;
    private static final long OPENAT2 = 437;
    private static final int NO_SUCH_FILE = 2;
    private static final int IS_LINK = 40;
    private static final int HERE = -100;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERROR = STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle SYSCALL = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("syscall"),
            FunctionDescriptor.of(
                    ValueLayout.JAVA_LONG,
                    ValueLayout.JAVA_LONG,
                    ValueLayout.JAVA_INT,
                    ValueLayout.ADDRESS,
                    ValueLayout.ADDRESS,
                    ValueLayout.JAVA_LONG),
            Linker.Option.firstVariadicArg(1),
            Linker.Option.captureCallState("errno"));
    private static final MethodHandle CLOSE = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("close"),
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    /// The root itself, by a name of this process.
    static InRoot of(Path root) throws IOException {
        return open(HERE, root.toString(), 0);
    }

    /// What a name means for who has this as its root.
    ///
    /// @throws NoSuchFileException if it means nothing
    InRoot find(String name) throws IOException {
        return open(descriptor, name, RESOLVE_IN_ROOT);
    }

    /// An entry of this directory.
    ///
    /// @return null if it is a symbolic link
    InRoot child(String name) throws IOException {
        return open(descriptor, name, RESOLVE_NO_SYMLINKS);
    }

    /// Means this very file or directory, for this process, until it is closed.
    Path path() {
        return Path.of("/proc/self/fd", Integer.toString(descriptor));
    }

    private static InRoot open(int folder, String name, long resolve) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment how = arena.allocateFrom(ValueLayout.JAVA_LONG, O_PATH_CLOEXEC, 0, resolve);
            MemorySegment state = arena.allocate(STATE);
            long result =
                    (long) SYSCALL.invokeExact(state, OPENAT2, folder, arena.allocateFrom(name), how, how.byteSize());
            if (result >= 0) {
                return new InRoot((int) result);
            }
            int error = (int) ERROR.get(state, 0L);
            if (error == IS_LINK && resolve == RESOLVE_NO_SYMLINKS) {
                return null;
            }
            throw error == NO_SUCH_FILE
                    ? new NoSuchFileException(name)
                    : new FileSystemException(name, null, "cannot be opened, error " + error);
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("openat2 cannot be called", e);
        }
    }

    @Override
    public void close() {
        try {
            int ignored = (int) CLOSE.invokeExact(descriptor);
        } catch (Throwable e) {
            throw new IllegalStateException("close cannot be called", e);
        }
    }
}
