package network.mycelium.ipfs.provider.mount;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Method;
import org.cryptomator.jfuse.api.Stat;

/// Sets `st_blocks`, for which jfuse has no method. With 0 blocks, `tar --sparse` takes a file for one hole.
final class StatBlocks {
    /// In `struct stat` of Linux on x86-64 and on aarch64.
    private static final long OFFSET = 64;

    private static final long BLOCK_BYTES = 512;

    private StatBlocks() {}

    /// As for a file of its size without holes.
    static void set(Stat stat) throws IOException {
        try {
            Method segment = stat.getClass().getMethod("segment");
            segment.setAccessible(true);
            ((MemorySegment) segment.invoke(stat))
                    .set(ValueLayout.JAVA_LONG, OFFSET, Math.ceilDiv(stat.getSize(), BLOCK_BYTES));
        } catch (ReflectiveOperationException e) {
            throw new IOException("this version of jfuse cannot report the blocks of a file", e);
        }
    }
}
