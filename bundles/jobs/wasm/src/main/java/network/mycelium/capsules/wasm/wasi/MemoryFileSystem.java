package network.mycelium.capsules.wasm.wasi;

import static network.mycelium.capsules.wasm.wire.FileRules.BLOCK;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import network.mycelium.capsules.wasm.wire.Cause;
import network.mycelium.capsules.wasm.wire.FileRules;
import network.mycelium.capsules.wasm.wire.Frames;

/// The read-only `/in` and the writable `/out` of one run. Inodes are numbered in the order of their creation.
public final class MemoryFileSystem {
    final Inode input = new Inode(1, true, false);
    final Inode output = new Inode(2, true, true);

    private final Quota memory;
    private final Quota outputBytes;
    private final Quota outputEntries = new Quota(FileRules.MAX_ENTRIES, Cause.FILE_COUNT);
    private long lastNumber = 2;

    /// Where a path leads.
    ///
    /// @param name null if the path ends in `.` or `..`
    /// @param inode null if the directory has no such entry
    /// @param needsDirectory whether the path ends in a slash
    record Location(Inode directory, String name, Inode inode, boolean needsDirectory) {
        Inode existing() {
            Errno.NOENT.raiseIf(inode == null);
            return inode;
        }
    }

    /// Both trees count against `memory`, and the content of `/out` also against `fileBytes`.
    public MemoryFileSystem(Quota memory, long fileBytes) {
        this.memory = memory;
        this.outputBytes = new Quota(fileBytes, Cause.FILE_BYTES);
    }

    /// Follows a path that stays beneath `base`.
    Location locate(Inode base, String path) {
        Errno.NOENT.raiseIf(path.isEmpty() || base.removed);
        Errno.PERM.raiseIf(path.startsWith("/"));
        Inode directory = base;
        Inode current = base;
        String name = null;
        for (String part : path.split("/", -1)) {
            if (part.isEmpty()) {
                continue;
            }
            Errno.NOENT.raiseIf(current == null);
            Errno.NOTDIR.raiseIf(!current.isDirectory());
            directory = current;
            name = null;
            if (part.equals("..")) {
                Errno.PERM.raiseIf(current == base);
                current = current.parent;
            } else if (!part.equals(".")) {
                Errno.NAMETOOLONG.raiseIf(utf8Length(part) > FileRules.MAX_NAME);
                name = part;
                current = current.entries.get(part);
            }
        }
        Errno.NOTDIR.raiseIf(path.endsWith("/") && current != null && !current.isDirectory());
        return new Location(directory, name, current, path.endsWith("/"));
    }

    Inode create(Location at, boolean directory) {
        Errno.EXIST.raiseIf(at.inode() != null);
        Errno.ROFS.raiseIf(!at.directory().writable);
        Errno.ISDIR.raiseIf(at.needsDirectory() && !directory);
        outputEntries.use(1);
        return add(at, directory);
    }

    private Inode add(Location at, boolean directory) {
        memory.use(FileRules.memory(0));
        var inode = new Inode(++lastNumber, directory, at.directory().writable);
        inode.parent = at.directory();
        at.directory().entries.put(at.name(), inode);
        return inode;
    }

    void remove(Location at, boolean directory) {
        Inode inode = at.existing();
        Errno.ROFS.raiseIf(!inode.writable);
        Errno.ISDIR.raiseIf(inode.isDirectory() && !directory);
        Errno.NOTDIR.raiseIf(directory && !inode.isDirectory());
        Errno.INVAL.raiseIf(at.name() == null);
        Errno.NOTEMPTY.raiseIf(directory && !inode.entries.isEmpty());
        at.directory().entries.remove(at.name());
        inode.parent = null;
        inode.removed = true;
        release(inode);
    }

    void rename(Location from, Location to) {
        Inode inode = from.existing();
        Errno.ROFS.raiseIf(!inode.writable || !to.directory().writable);
        Errno.INVAL.raiseIf(from.name() == null || to.name() == null);
        Errno.NOTDIR.raiseIf(to.needsDirectory() && !inode.isDirectory());
        if (to.inode() == inode) {
            return;
        }
        for (Inode above = to.directory(); above != null; above = above.parent) {
            Errno.INVAL.raiseIf(above == inode);
        }
        if (to.inode() != null) {
            remove(to, inode.isDirectory());
        }
        from.directory().entries.remove(from.name());
        to.directory().entries.put(to.name(), inode);
        inode.parent = to.directory();
    }

    /// Drops a reference. The last one returns the inode's memory.
    void release(Inode inode) {
        if (--inode.references == 0) {
            resize(inode, 0);
            memory.use(-FileRules.memory(0));
            outputEntries.use(-1);
        }
    }

    void resize(Inode file, long size) {
        if (file.writable) {
            outputBytes.use(size - file.size);
        }
        // The cap keeps the product from overflowing; no quota is that large.
        memory.use(FileRules.memory(Math.min(size, 1L << 60)) - FileRules.memory(file.size));
        int blocks = (int) Math.ceilDiv(size, BLOCK);
        while (file.blocks.size() < blocks) {
            file.blocks.add(new byte[BLOCK]);
        }
        if (size < file.size) {
            file.blocks.subList(blocks, file.blocks.size()).clear();
            if (size % BLOCK != 0) {
                Arrays.fill(file.blocks.getLast(), (int) (size % BLOCK), BLOCK, (byte) 0);
            }
        }
        file.size = size;
    }

    /// Reads the entries of `/in`, up to [Frames#END]. The node has checked that they fit.
    public void readInput(DataInputStream in) throws IOException {
        for (int frame = in.readUnsignedByte(); frame != Frames.END; frame = in.readUnsignedByte()) {
            Inode inode = add(locate(input, Frames.readText(in)), frame == Frames.DIRECTORY);
            if (frame == Frames.FILE) {
                resize(inode, in.readLong());
                for (int i = 0; i < inode.blocks.size(); i++) {
                    in.readFully(inode.blocks.get(i), 0, blockLength(inode, i));
                }
            }
        }
    }

    /// Whether each path in `/out` has an allowed length. Renaming a directory can lengthen the paths beneath it.
    public boolean outputPathsFit() {
        return pathsFit(output, -1);
    }

    private static boolean pathsFit(Inode inode, int length) {
        if (length > FileRules.MAX_PATH || !inode.isDirectory()) {
            return length <= FileRules.MAX_PATH;
        }
        for (Map.Entry<String, Inode> entry : inode.entries.entrySet()) {
            if (!pathsFit(entry.getValue(), length + 1 + utf8Length(entry.getKey()))) {
                return false;
            }
        }
        return true;
    }

    /// Writes the entries of `/out`.
    public void writeOutput(DataOutputStream out) throws IOException {
        write(output, "", out);
    }

    private static void write(Inode directory, String prefix, DataOutputStream out) throws IOException {
        for (Map.Entry<String, Inode> entry : directory.entries.entrySet()) {
            Inode inode = entry.getValue();
            out.writeByte(inode.isDirectory() ? Frames.DIRECTORY : Frames.FILE);
            Frames.writeText(out, prefix + entry.getKey());
            if (inode.isDirectory()) {
                write(inode, prefix + entry.getKey() + "/", out);
            } else {
                out.writeLong(inode.size);
                for (int i = 0; i < inode.blocks.size(); i++) {
                    out.write(inode.blocks.get(i), 0, blockLength(inode, i));
                }
            }
        }
    }

    private static int blockLength(Inode file, int block) {
        return (int) Math.min(BLOCK, file.size - (long) block * BLOCK);
    }

    private static int utf8Length(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length;
    }
}
