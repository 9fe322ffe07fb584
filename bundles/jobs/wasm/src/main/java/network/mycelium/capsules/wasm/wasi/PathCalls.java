package network.mycelium.capsules.wasm.wasi;

import network.mycelium.capsules.wasm.wasi.MemoryFileSystem.Location;

/// The WASI calls that take a path beneath an open directory.
final class PathCalls {
    private static final int CREATE = 1;
    private static final int DIRECTORY = 2;
    private static final int EXCLUSIVE = 4;
    private static final int TRUNCATE = 8;

    private final DescriptorTable descriptors;
    private final MemoryFileSystem files;

    PathCalls(DescriptorTable descriptors, MemoryFileSystem files) {
        this.descriptors = descriptors;
        this.files = files;
    }

    /// Follows the path at one position from the descriptor at another.
    Location locate(Call call, int descriptor, int path) {
        return files.locate(descriptors.get(call.i32(descriptor)).directory(), call.path(path));
    }

    void open(Call call) {
        Location at = locate(call, 0, 2);
        int mode = call.i32(4);
        boolean writes = (call.i64(5) & DescriptorCalls.RIGHT_WRITE) != 0;
        boolean reads = (call.i64(5) & DescriptorCalls.RIGHT_READ) != 0;
        boolean truncates = (mode & TRUNCATE) != 0;
        Errno.INVAL.raiseIf((mode & DIRECTORY) != 0 && (mode & (CREATE | TRUNCATE)) != 0);
        int number = descriptors.free();
        boolean creates = (mode & CREATE) != 0 && (at.inode() == null || (mode & EXCLUSIVE) != 0);
        Inode inode = creates ? files.create(at, false) : at.existing();
        Errno.NOTDIR.raiseIf((mode & DIRECTORY) != 0 && !inode.isDirectory());
        Errno.ISDIR.raiseIf(inode.isDirectory() && (writes || (mode & (CREATE | TRUNCATE)) != 0));
        Errno.ROFS.raiseIf(!inode.writable && (writes || truncates));
        if (truncates) {
            files.resize(inode, 0);
        }
        var descriptor = new Descriptor(inode, reads, writes);
        descriptor.flags = call.i32(7);
        descriptors.put(number, descriptor);
        call.putInt(8, number);
    }

    void readLink(Call call) {
        var _ = locate(call, 0, 1).existing();
        throw new Errno.Failure(Errno.INVAL);
    }
}
