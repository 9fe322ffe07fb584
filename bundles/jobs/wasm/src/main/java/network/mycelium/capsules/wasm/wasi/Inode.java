package network.mycelium.capsules.wasm.wasi;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import network.mycelium.capsules.wasm.wire.FileRules;

/// A file or a directory in memory.
final class Inode {
    final long number;
    final boolean writable;
    /// Null for a file.
    final NavigableMap<String, Inode> entries;
    /// The content of a file. The bytes after its size are zero.
    final List<byte[]> blocks = new ArrayList<>();

    /// Null for a root, and after the removal.
    Inode parent;
    long size;
    /// The directory entry and the descriptors that keep this alive.
    int references = 1;

    boolean removed;

    Inode(long number, boolean directory, boolean writable) {
        this.number = number;
        this.writable = writable;
        this.entries = directory ? new TreeMap<>(FileRules.ORDER) : null;
    }

    boolean isDirectory() {
        return entries != null;
    }

    /// WASI's `filetype`.
    byte type() {
        return (byte) (isDirectory() ? 3 : 4);
    }
}
