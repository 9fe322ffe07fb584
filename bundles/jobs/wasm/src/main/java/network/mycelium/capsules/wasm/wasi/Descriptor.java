package network.mycelium.capsules.wasm.wasi;

import java.util.List;
import java.util.Map;

/// An open file, directory or standard stream.
final class Descriptor {
    static final int APPEND = 1;

    /// Null for a standard stream.
    final Inode inode;
    /// The number that a standard stream had at the start.
    final int stream;

    final boolean readable;
    final boolean writable;
    /// The path of a preopened directory, or null.
    String preopen;

    int flags;
    long position;
    /// The entries when the listing began, so that cookies stay valid while the directory changes.
    List<Map.Entry<String, Inode>> listing = List.of();

    Descriptor(int stream) {
        this.inode = null;
        this.stream = stream;
        this.readable = stream == 0;
        this.writable = stream != 0;
    }

    Descriptor(Inode inode, boolean readable, boolean writable) {
        this.inode = inode;
        this.stream = -1;
        this.readable = readable;
        this.writable = writable;
        inode.references++;
    }

    Inode directory() {
        Errno.NOTDIR.raiseIf(inode == null || !inode.isDirectory());
        return inode;
    }

    Inode file() {
        Errno.SPIPE.raiseIf(inode == null);
        Errno.BADF.raiseIf(inode.isDirectory());
        return inode;
    }

    Inode writableFile() {
        Errno.BADF.raiseIf(!writable);
        return file();
    }
}
