package network.mycelium.ipfs.provider.mount;

import java.lang.System.Logger.Level;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Method;
import network.mycelium.files.Sha256;
import network.mycelium.ipfs.core.ipld.NameBytes;
import org.cryptomator.jfuse.api.FuseConfig;
import org.cryptomator.jfuse.api.Stat;

/// Sets the fields of `struct stat` for which jfuse has no method.
final class StatFields {
    /// Offsets in Linux on x86-64 and on aarch64.
    private static final long INODE = 8;

    private static final long BLOCKS = 64;
    /// The larger of the two.
    private static final long STAT_BYTES = 144;
    /// In `struct fuse_config`.
    private static final long USE_INO = 64;

    private static final long BLOCK_BYTES = 512;

    private StatFields() {}

    /// As for a file of its size without holes. With 0 blocks, `tar --sparse` takes a file for one hole.
    static void setBlocks(Stat stat) {
        set(stat, BLOCKS, Math.ceilDiv(stat.getSize(), BLOCK_BYTES));
    }

    /// A hash of the path, which is the same in listings, after the kernel has forgotten the file, and in the next
    /// mount. It differs for equal content at two paths, which `du` would count once and `tar` would link.
    static void setInode(Stat stat, String path) {
        set(stat, INODE, inode(path));
    }

    /// A `struct stat` that has only the inode.
    static MemorySegment withInode(Arena arena, String path) {
        MemorySegment stat = arena.allocate(STAT_BYTES, Long.BYTES);
        stat.set(ValueLayout.JAVA_LONG, INODE, inode(path));
        return stat;
    }

    private static long inode(String path) {
        return Long.parseLong(Sha256.of(NameBytes.encode(path)).substring(0, 15), 16) + 1;
    }

    /// Makes libfuse report the inodes that [#setInode] sets. It runs in a callback, which must not throw.
    static void useInodes(FuseConfig config) {
        try {
            segment(config, "segment").set(ValueLayout.JAVA_INT, USE_INO, 1);
        } catch (IllegalStateException e) {
            System.getLogger(StatFields.class.getName()).log(Level.WARNING, "Inode numbers are not stable", e);
        }
    }

    private static void set(Stat stat, long offset, long value) {
        segment(stat, "segment").set(ValueLayout.JAVA_LONG, offset, value);
    }

    /// A pointer in one of the records by which jfuse implements its interfaces.
    static MemorySegment segment(Object struct, String name) {
        try {
            Method segment = struct.getClass().getMethod(name);
            segment.setAccessible(true);
            return (MemorySegment) segment.invoke(struct);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of jfuse hides the fields of its structures", e);
        }
    }
}
