package network.mycelium.ipfs.provider.mount;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.regex.Pattern;
import network.mycelium.ipfs.core.ipld.NameBytes;
import org.cryptomator.jfuse.api.DirFiller;
import org.cryptomator.jfuse.api.Fuse;

/// Passes names as bytes. jfuse reads and writes each name as UTF-8, which loses all others, and Debian builds libfuse
/// without its module iconv. So paths reach jfuse with one character for each byte, and listings bypass it.
@SuppressWarnings("restricted")
final class RawNames {
    /// The longest name that FUSE passes.
    static final int MAX_BYTES = 1_024;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final int EIO = 5;
    /// getattr, readlink, read and readdir, by their places in `struct fuse_operations`. Each begins with a path.
    private static final Map<Integer, FunctionDescriptor> OPERATIONS = Map.of(
            0, FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS),
            1, FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG),
            13, FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG, JAVA_LONG, ADDRESS),
            24, FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS, JAVA_INT));
    /// `fuse_fill_dir_t`.
    private static final MethodHandle FILL =
            LINKER.downcallHandle(FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT));

    private static final Pattern VALID = Pattern.compile("(?!\\.\\.?\\z)[^/\\x00]+");
    private static final String MARK = "\ufffd";

    private RawNames() {}

    /// Call it before the file system is mounted. Its operations then need [#decode] for their paths.
    static void install(Fuse fuse) throws IOException {
        try {
            var operations = (MemorySegment) field(fuse, "fuseOperationsStruct");
            var arena = (Arena) field(fuse, "fuseArena");
            MethodHandle relay = MethodHandles.lookup()
                    .findStatic(
                            RawNames.class,
                            "relay",
                            MethodType.methodType(int.class, MethodHandle.class, Object[].class));
            OPERATIONS.forEach((index, type) -> {
                int count = type.argumentLayouts().size();
                MethodHandle original = LINKER.downcallHandle(operations.getAtIndex(ADDRESS, index), type)
                        .asSpreader(Object[].class, count);
                MethodHandle wrapper = relay.bindTo(original)
                        .asCollector(Object[].class, count)
                        .asType(type.toMethodType());
                operations.setAtIndex(ADDRESS, index, LINKER.upcallStub(wrapper, type, arena));
            });
        } catch (ReflectiveOperationException e) {
            throw new IOException("This version of jfuse hides its table of operations.", e);
        }
    }

    private static Object field(Fuse fuse, String name) throws ReflectiveOperationException {
        Field field = Fuse.class.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(fuse);
    }

    /// libfuse calls it. An exception would end the process.
    static int relay(MethodHandle original, Object[] arguments) {
        try (Arena arena = Arena.ofConfined()) {
            String path =
                    ((MemorySegment) arguments[0]).reinterpret(Long.MAX_VALUE).getString(0, ISO_8859_1);
            arguments[0] = arena.allocateFrom(path);
            return (int) original.invokeExact(arguments);
        } catch (Throwable e) {
            System.getLogger(RawNames.class.getName()).log(Level.WARNING, "A request to the mount failed", e);
            return -EIO;
        }
    }

    /// A path from jfuse, as [NameBytes] has it.
    static String decode(String path) {
        return NameBytes.decode(path.getBytes(ISO_8859_1));
    }

    /// A name that no file can have gets a substitute that cannot be opened, so that a program that copies the
    /// directory reports it.
    static String listed(String name) {
        return VALID.matcher(name).matches() && NameBytes.encode(name).length <= MAX_BYTES
                ? name
                : name.substring(0, Math.min(name.length(), 60)).replaceAll("[^ -.0-~]", MARK) + MARK;
    }

    /// Adds an entry to a listing.
    static void fill(DirFiller filler, String name, String path) throws IOException {
        byte[] bytes = NameBytes.encode(name);
        int isFull;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment text = arena.allocate(JAVA_BYTE, bytes.length + 1L).copyFrom(MemorySegment.ofArray(bytes));
            isFull = (int) FILL.invokeExact(
                    StatFields.segment(filler, "callback"),
                    StatFields.segment(filler, "buf"),
                    text,
                    StatFields.withInode(arena, path),
                    0L,
                    0);
        } catch (Throwable e) {
            throw new IOException("the entry cannot be listed", e);
        }
        if (isFull != 0) {
            throw new IOException("libfuse has no memory for the listing");
        }
    }
}
