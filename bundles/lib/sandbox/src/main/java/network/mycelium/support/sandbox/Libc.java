package network.mycelium.support.sandbox;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;

/// Calls the C library of 64-bit Linux. Linking takes a new JVM long, so all functions share one signature: they get
/// integers and pointers in registers, and ignore those that they do not declare.
@SuppressWarnings("restricted")
final class Libc {
    private final Linker linker = Linker.nativeLinker();
    private final MemorySegment errno = Arena.global().allocate(Linker.Option.captureStateLayout());
    private final MethodHandle function;

    Libc() {
        ValueLayout word = ValueLayout.JAVA_LONG;
        function = linker.downcallHandle(
                FunctionDescriptor.of(word, word, word, word, word, word, word),
                Linker.Option.captureCallState("errno"));
    }

    /// Calls a function with up to six arguments.
    long call(String name, long... arguments) throws IOException {
        long[] all = Arrays.copyOf(arguments, 6);
        MemorySegment address = linker.defaultLookup().find(name).orElse(null);
        if (address == null) {
            throw new IOException("the C library lacks " + name);
        }
        try {
            return (long) function.invokeExact(address, errno, all[0], all[1], all[2], all[3], all[4], all[5]);
        } catch (Throwable e) {
            throw new IOException("cannot call " + name + ": " + e, e);
        }
    }

    /// Calls a function that returns zero on success.
    ///
    /// @param what names the call in the message
    void require(String what, String name, long... arguments) throws IOException {
        if ((int) call(name, arguments) != 0) {
            throw new IOException("the kernel refused " + what + " with errno " + errno.get(ValueLayout.JAVA_INT, 0));
        }
    }

    /// The address of a copy that is never freed.
    static long copy(byte[] bytes) {
        return Arena.global()
                .allocate(bytes.length, Long.BYTES)
                .copyFrom(MemorySegment.ofArray(bytes))
                .address();
    }
}
