package network.mycelium.containers.machines.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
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
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.Set;

/// Linux file system operations on ranges of files, for which Java has no API. Thread-safe.
@SuppressWarnings("restricted")
public final class Extents implements AutoCloseable {
    private static final Linker LINKER = Linker.nativeLinker();
    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERROR = STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle OPEN =
            call("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle CLOSE = call("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle ALLOCATE =
            call("fallocate", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG));
    private static final MethodHandle CONTROL = call(
            "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT), Linker.Option.firstVariadicArg(2));

    private static final MethodHandle SEEK =
            call("lseek", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT));
    private static final MethodHandle ADVISE =
            call("posix_fadvise", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));

    private static final int SEEK_DATA = 3;
    private static final int DONT_NEED = 4;
    /// ENXIO: only a hole follows.
    private static final int NO_DATA = 6;

    /// O_RDWR and O_CLOEXEC.
    private static final int OPEN_FLAGS = 0x80002;
    /// FALLOC_FL_KEEP_SIZE and FALLOC_FL_PUNCH_HOLE.
    private static final int HOLE = 3;
    private static final long CLONE = 0x40049409;
    /// EXDEV, EINVAL, ENOTTY, ENOSYS and EOPNOTSUPP: the file system cannot do it.
    private static final Set<Integer> UNABLE = Set.of(18, 22, 25, 38, 95);

    private final Path path;
    private final int file;

    public Extents(Path path) throws IOException {
        this.path = path;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocateFrom(path.toString());
            this.file = make("open", state -> (int) OPEN.invokeExact(state, name, OPEN_FLAGS));
        }
        if (file < 0) {
            throw new IOException("%s cannot be opened".formatted(path));
        }
    }

    private static MethodHandle call(String name, FunctionDescriptor type, Linker.Option... more) {
        Linker.Option[] options = Arrays.copyOf(more, more.length + 1);
        options[more.length] = Linker.Option.captureCallState("errno");
        return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), type, options);
    }

    private interface Call {
        int make(MemorySegment state) throws Throwable;
    }

    /// @return below 0 if the file system cannot do that
    private int make(String name, Call call) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            int result = call.make(state);
            int error = result < 0 ? (int) ERROR.get(state, 0L) : 0;
            if (result < 0 && !UNABLE.contains(error)) {
                throw new IOException("%s of %s failed with error %d".formatted(name, path, error));
            }
            return result;
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("%s cannot be called".formatted(name), e);
        }
    }

    /// Gives the space back; what stood there reads as zeros.
    ///
    /// @return whether the file system can do that
    public boolean punch(long offset, long length) throws IOException {
        return make("fallocate", state -> (int) ALLOCATE.invokeExact(state, file, HOLE, offset, length)) == 0;
    }

    /// The first offset from this one on that is in no hole; empty if there is none.
    public OptionalLong nextData(long offset) throws IOException {
        long[] found = {offset};
        make("lseek", state -> {
            long result = (long) SEEK.invokeExact(state, file, offset, SEEK_DATA);
            if (result < 0 && (int) ERROR.get(state, 0L) != NO_DATA) {
                return -1;
            }
            found[0] = result;
            return 0;
        });
        return found[0] < 0 ? OptionalLong.empty() : OptionalLong.of(found[0]);
    }

    /// Drops the file's clean pages from the cache. Linux counts pages whose write has failed as clean.
    public void dropCache() throws IOException {
        int error = make("posix_fadvise", state -> (int) ADVISE.invokeExact(state, file, 0L, 0L, DONT_NEED));
        if (error != 0) {
            throw new IOException("posix_fadvise of %s failed with error %d".formatted(path, error));
        }
    }

    /// Makes this file the same as another, with one copy on the disk until either is changed.
    ///
    /// @return whether the file system can do that
    boolean share(Extents other) throws IOException {
        return make("ioctl", state -> (int) CONTROL.invokeExact(state, file, CLONE, other.file)) == 0;
    }

    @Override
    public void close() throws IOException {
        make("close", state -> (int) CLOSE.invokeExact(state, file));
    }
}
