package network.mycelium.containers.runtime.oci;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;

/// Reads extended attributes outside of `user.`, which the JDK cannot.
@SuppressWarnings("restricted")
public final class ExtendedAttributes {
    private static final MethodHandle GET = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("lgetxattr"),
                    FunctionDescriptor.of(JAVA_LONG, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG));

    private static final int LONGEST = 4096;

    private ExtendedAttributes() {}

    static boolean has(Path file, String name) {
        return get(file, name, MemorySegment.NULL) >= 0;
    }

    /// Empty if the file has no such attribute. Does not follow a link.
    public static Optional<String> text(Path file, String name) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment value = arena.allocate(LONGEST + 1);
            return get(file, name, value.asSlice(0, LONGEST)) < 0 ? Optional.empty() : Optional.of(value.getString(0));
        }
    }

    private static long get(Path file, String name, MemorySegment value) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment path = arena.allocateFrom(file.toString());
            return (long) GET.invokeExact(path, arena.allocateFrom(name), value, value.byteSize());
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("lgetxattr cannot be called", e);
        }
    }
}
