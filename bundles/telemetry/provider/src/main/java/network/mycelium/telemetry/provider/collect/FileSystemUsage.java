package network.mycelium.telemetry.provider.collect;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/// The bytes and inodes of a file system. What is unknown is NaN.
record FileSystemUsage(double size, double free, double available, double files, double freeFiles) {
    /// Reads the usage at a mount point. It may block forever.
    @FunctionalInterface
    interface Probe {
        FileSystemUsage read(String mountPoint) throws IOException;
    }

    static FileSystemUsage read(String mountPoint) throws IOException {
        if (System.getProperty("os.name").equals("Linux") && ADDRESS.byteSize() == Long.BYTES) {
            return Statvfs.read(mountPoint);
        }
        var file = new File(mountPoint);
        return new FileSystemUsage(
                (double) file.getTotalSpace(),
                (double) file.getFreeSpace(),
                (double) file.getUsableSpace(),
                Double.NaN,
                Double.NaN);
    }

    /// The JDK does not report inodes.
    private static final class Statvfs {
        @SuppressWarnings("restricted")
        private static final MethodHandle CALL = Linker.nativeLinker()
                .downcallHandle(
                        Linker.nativeLinker().defaultLookup().findOrThrow("statvfs"),
                        FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));

        static FileSystemUsage read(String mountPoint) throws IOException {
            try (Arena arena = Arena.ofConfined()) {
                // Begins with f_bsize, f_frsize, f_blocks, f_bfree, f_bavail, f_files and f_ffree, in glibc and musl.
                MemorySegment result = arena.allocate(JAVA_LONG, 32);
                if (call(arena.allocateFrom(mountPoint), result) != 0) {
                    throw new IOException("statvfs failed for " + mountPoint);
                }
                long[] fields = result.toArray(JAVA_LONG);
                double block = (double) fields[1];
                return new FileSystemUsage(
                        fields[2] * block, fields[3] * block, fields[4] * block, (double) fields[5], (double)
                                fields[6]);
            }
        }

        private static int call(MemorySegment path, MemorySegment result) throws IOException {
            try {
                return (int) CALL.invokeExact(path, result);
            } catch (Throwable e) {
                throw new IOException("cannot call statvfs", e);
            }
        }
    }
}
