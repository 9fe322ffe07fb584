package network.mycelium.containers.runtime.namespace;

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

/// The system calls for namespaces, mounts and confined paths, by number, because older C libraries lack them.
/// Thread-safe.
@SuppressWarnings("restricted")
public final class Linux {
    /// A flag of [#change].
    static final long ID_MAPPED = 0x100000;

    private static final boolean AMD64 = "amd64".equals(System.getProperty("os.arch"));
    private static final long OPENAT = AMD64 ? 257 : 56;
    private static final long CLOSE = AMD64 ? 3 : 57;
    private static final long UNSHARE = AMD64 ? 272 : 97;
    private static final long SETNS = AMD64 ? 308 : 268;
    private static final long OPEN_TREE = 428;
    private static final long MOVE_MOUNT = 429;
    private static final long OPENAT2 = 437;
    private static final long MOUNT_SETATTR = 442;

    private static final long HERE = -100;
    private static final long CLOSE_ON_EXEC = 0x80000;
    private static final long O_PATH = 0x200000;
    private static final long CLONE_FS = 0x200;
    private static final long CLONE_TREE = 1;
    private static final long RECURSIVE = 0x8000;
    private static final long EMPTY_PATH = 0x1000;
    private static final long FROM_EMPTY_PATH = 4;
    private static final long PRIVATE = 1 << 18;
    private static final int ARGUMENTS = 5;

    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERROR = STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle SYSCALL = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.firstVariadicArg(1),
                    Linker.Option.captureCallState("errno"));

    /// An open file descriptor.
    public record Descriptor(int number) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            call("close", CLOSE, number);
        }
    }

    /// The kernel refused a call.
    public static final class ErrnoException extends IOException {
        private static final long serialVersionUID = 1L;

        private final int errno;

        private ErrnoException(String call, int errno) {
            super("%s failed with error %d".formatted(call, errno));
            this.errno = errno;
        }

        public int errno() {
            return errno;
        }
    }

    private Linux() {}

    /// A handle of a file or directory that permits neither reading nor writing.
    ///
    /// @param resolve the `RESOLVE_` flags of `openat2`
    public static Descriptor locate(Descriptor directory, String name, long resolve) throws IOException {
        long[] how = {O_PATH | CLOSE_ON_EXEC, 0, resolve};
        return new Descriptor(call("openat2 " + name, OPENAT2, directory.number, name, how, 3 * Long.BYTES));
    }

    static Descriptor open(Path file) throws IOException {
        return new Descriptor(call("open " + file, OPENAT, HERE, file, CLOSE_ON_EXEC));
    }

    /// Moves the calling thread, which gets a root and a working directory of its own.
    static void enter(Descriptor namespace) throws IOException {
        call("unshare", UNSHARE, CLONE_FS);
        call("setns", SETNS, namespace.number);
    }

    /// A recursive bind mount that is attached nowhere. It ends with its descriptor, unless it is attached.
    static Descriptor detachedMount(Path source) throws IOException {
        return new Descriptor(
                call("open_tree " + source, OPEN_TREE, HERE, source, CLONE_TREE | CLOSE_ON_EXEC | RECURSIVE));
    }

    /// Sets flags of a detached mount and of all below it, and makes them private.
    ///
    /// @param users the user namespace for [#ID_MAPPED]
    static void change(Descriptor mount, long flags, Descriptor users) throws IOException {
        long[] attributes = {flags, 0, PRIVATE, (flags & ID_MAPPED) == 0 ? 0 : users.number};
        call("mount_setattr", MOUNT_SETATTR, mount.number, "", EMPTY_PATH | RECURSIVE, attributes, 4 * Long.BYTES);
    }

    static void attach(Descriptor mount, Path target) throws IOException {
        call("move_mount " + target, MOVE_MOUNT, mount.number, "", HERE, target, FROM_EMPTY_PATH);
    }

    private static int call(String name, long number, Object... arguments) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long[] words = new long[ARGUMENTS];
            for (int i = 0; i < arguments.length; i++) {
                words[i] = switch (arguments[i]) {
                    case Number value -> value.longValue();
                    case long[] values -> arena.allocateFrom(JAVA_LONG, values).address();
                    default -> arena.allocateFrom(arguments[i].toString()).address();
                };
            }
            MemorySegment state = arena.allocate(STATE);
            long result = (long) SYSCALL.invokeExact(state, number, words[0], words[1], words[2], words[3], words[4]);
            if (result < 0) {
                throw new ErrnoException(name, (int) ERROR.get(state, 0L));
            }
            return (int) result;
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(name + " cannot be called", e);
        }
    }
}
