package network.mycelium.capsules.wasm.wasi;

import static network.mycelium.capsules.wasm.wire.FileRules.BLOCK;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.capsules.wasm.wire.Frames;

/// The WASI calls that work on an open descriptor, which is their first argument.
final class DescriptorCalls {
    static final long RIGHT_READ = 1L << 1;
    static final long RIGHT_WRITE = 1L << 6;

    private static final long ALL_RIGHTS = (1L << 28) - 1;
    private static final int MAX_BUFFERS = 1024;
    private static final int OUTPUT_PIECE = 1 << 16;

    private final DescriptorTable descriptors;
    private final MemoryFileSystem files;
    private final Fuel fuel;
    private final Quota outputBytes;
    private final DataOutputStream node;

    /// Moves bytes between one buffer in the program's memory and a file or stream.
    private interface Transfer {
        /// @param done the bytes that earlier buffers of the call moved
        /// @return the bytes moved
        int move(int address, int length, int done);
    }

    DescriptorCalls(
            DescriptorTable descriptors, MemoryFileSystem files, Fuel fuel, Quota outputBytes, DataOutputStream node) {
        this.descriptors = descriptors;
        this.files = files;
        this.fuel = fuel;
        this.outputBytes = outputBytes;
        this.node = node;
    }

    Descriptor of(Call call) {
        return descriptors.get(call.i32(0));
    }

    void read(Call call) {
        Descriptor from = of(call);
        int count = from.stream == 0 ? 0 : readAt(call, from, from.position);
        from.position += count;
        call.putInt(3, count);
    }

    void positionedRead(Call call) {
        call.putInt(4, readAt(call, of(call), call.offset(3)));
    }

    private int readAt(Call call, Descriptor from, long start) {
        Errno.BADF.raiseIf(!from.readable);
        Errno.ISDIR.raiseIf(from.inode != null && from.inode.isDirectory());
        Inode file = from.file();
        return buffers(call, (address, length, before) -> {
            int count = Math.clamp(file.size - start - before, 0, length);
            for (int done = 0; done < count; ) {
                long at = start + before + done;
                int piece = (int) Math.min(count - done, BLOCK - at % BLOCK);
                call.memory.write(address + done, file.blocks.get((int) (at / BLOCK)), (int) (at % BLOCK), piece);
                done += piece;
            }
            return count;
        });
    }

    void write(Call call) {
        Descriptor to = of(call);
        if (to.stream > 0) {
            call.putInt(3, print(call, to.stream == 1 ? Frames.STANDARD_OUTPUT : Frames.STANDARD_ERROR));
            return;
        }
        Inode file = to.writableFile();
        long start = (to.flags & Descriptor.APPEND) != 0 ? file.size : to.position;
        int count = writeAt(call, file, start);
        to.position = start + count;
        call.putInt(3, count);
    }

    void positionedWrite(Call call) {
        call.putInt(4, writeAt(call, of(call).writableFile(), call.offset(3)));
    }

    private int writeAt(Call call, Inode file, long start) {
        return buffers(call, (address, length, before) -> {
            if (length > 0) {
                extend(file, start + before, length);
            }
            for (int done = 0; done < length; ) {
                long at = start + before + done;
                int piece = (int) Math.min(length - done, BLOCK - at % BLOCK);
                byte[] bytes = call.memory.readBytes(address + done, piece);
                System.arraycopy(bytes, 0, file.blocks.get((int) (at / BLOCK)), (int) (at % BLOCK), piece);
                done += piece;
            }
            return length;
        });
    }

    /// Sends what fits into the limit before the limit ends the program.
    private int print(Call call, int frame) {
        int count = buffers(call, (address, length, _) -> {
            int allowed = (int) Math.min(length, outputBytes.left());
            for (int done = 0; done < allowed; done += OUTPUT_PIECE) {
                send(frame, call.memory.readBytes(address + done, Math.min(OUTPUT_PIECE, allowed - done)));
            }
            outputBytes.use(length);
            return length;
        });
        try {
            node.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return count;
    }

    private void send(int frame, byte[] bytes) {
        try {
            node.writeByte(frame);
            Frames.writeBytes(node, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Moves the bytes of each `iovec` of a call, until one is not filled.
    private int buffers(Call call, Transfer transfer) {
        int count = Math.min(call.i32(2), MAX_BUFFERS);
        call.requireRange(call.i32(1), 8L * count);
        int total = 0;
        for (int i = 0; i < count; i++) {
            int address = call.memory.readInt(call.i32(1) + 8 * i);
            int length = call.memory.readInt(call.i32(1) + 8 * i + 4);
            call.requireRange(address, length);
            int moved = transfer.move(address, Math.min(length, Integer.MAX_VALUE - total), total);
            fuel.chargeBytes(8L + moved);
            total += moved;
            if (moved < length) {
                break;
            }
        }
        return total;
    }

    void seek(Call call) {
        Descriptor descriptor = of(call);
        long size = descriptor.file().size;
        long origin = switch (call.i32(2)) {
            case 0 -> 0;
            case 1 -> descriptor.position;
            case 2 -> size;
            default -> throw new Errno.Failure(Errno.INVAL);
        };
        Errno.INVAL.raiseIf(origin + call.i64(1) < 0);
        descriptor.position = origin + call.i64(1);
        call.putLong(3, descriptor.position);
    }

    void tell(Call call) {
        var _ = of(call).file();
        call.putLong(1, of(call).position);
    }

    void allocate(Call call) {
        extend(of(call).writableFile(), call.offset(1), call.offset(2));
    }

    void setSize(Call call) {
        Inode file = of(call).writableFile();
        extend(file, call.offset(1), 0);
        files.resize(file, call.offset(1));
    }

    private void extend(Inode file, long start, long length) {
        Errno.INVAL.raiseIf(start + length < 0);
        long growth = start + length - file.size;
        if (growth > 0) {
            files.resize(file, start + length);
            fuel.chargeBytes(growth);
        }
    }

    void descriptorStatus(Call call) {
        Descriptor descriptor = of(call);
        long rights = ALL_RIGHTS & ~(descriptor.readable ? 0 : RIGHT_READ) & ~(descriptor.writable ? 0 : RIGHT_WRITE);
        ByteBuffer status = Call.structure(24)
                .put(0, descriptor.inode == null ? 0 : descriptor.inode.type())
                .putShort(2, (short) descriptor.flags)
                .putLong(8, rights)
                .putLong(16, ALL_RIGHTS);
        call.put(1, status);
    }

    /// WASI's `filestat`. It is all zeros for a standard stream, whose inode is null.
    static ByteBuffer fileStatus(Inode inode) {
        ByteBuffer status = Call.structure(64);
        if (inode != null) {
            status.putLong(1).putLong(inode.number).putLong(inode.type());
            status.putLong(inode.removed ? 0 : 1).putLong(inode.size);
            status.putLong(VirtualClock.EPOCH).putLong(VirtualClock.EPOCH).putLong(VirtualClock.EPOCH);
        }
        return status;
    }

    void preopenStatus(Call call) {
        call.put(1, Call.structure(8).putInt(4, preopen(call).length));
    }

    void preopenName(Call call) {
        byte[] name = preopen(call);
        Errno.NAMETOOLONG.raiseIf(call.i32(2) < name.length);
        call.memory.write(call.i32(1), name);
    }

    private byte[] preopen(Call call) {
        Errno.BADF.raiseIf(of(call).preopen == null);
        return of(call).preopen.getBytes(StandardCharsets.UTF_8);
    }

    void readDirectory(Call call) {
        Descriptor descriptor = of(call);
        Inode directory = descriptor.directory();
        long cookie = call.offset(3);
        if (cookie == 0 || descriptor.listing.isEmpty()) {
            fuel.charge(10L * directory.entries.size());
            List<Map.Entry<String, Inode>> listing = new ArrayList<>();
            listing.add(Map.entry(".", directory));
            listing.add(Map.entry("..", directory.parent == null ? directory : directory.parent));
            directory.entries.forEach((name, inode) -> listing.add(Map.entry(name, inode)));
            descriptors.setListing(descriptor, listing);
        }
        int capacity = call.i32(2);
        call.requireRange(call.i32(1), capacity);
        int used = 0;
        for (; cookie < descriptor.listing.size() && used < capacity; cookie++) {
            Map.Entry<String, Inode> entry = descriptor.listing.get((int) cookie);
            byte[] name = entry.getKey().getBytes(StandardCharsets.UTF_8);
            ByteBuffer dirent = Call.structure(24 + name.length);
            dirent.putLong(cookie + 1).putLong(entry.getValue().number);
            dirent.putInt(name.length).putInt(entry.getValue().type()).put(name);
            int length = Math.min(dirent.capacity(), capacity - used);
            call.memory.write(call.i32(1) + used, Call.bytes(dirent), 0, length);
            used += length;
        }
        fuel.chargeBytes(used);
        call.putInt(4, used);
    }
}
