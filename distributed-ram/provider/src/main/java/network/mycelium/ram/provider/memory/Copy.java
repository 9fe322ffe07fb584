package network.mycelium.ram.provider.memory;

import io.airlift.compress.MalformedInputException;
import io.airlift.compress.lz4.Lz4Decompressor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.Standby;
import network.mycelium.ram.core.message.Content;
import network.mycelium.ram.core.message.Content.Run;
import network.mycelium.ram.core.message.PieceCodec;

/// Applies changes to the standby VM. Not thread-safe.
public final class Copy implements AutoCloseable {
    /// Bytes of the devices' state at most.
    private static final int MAX_DEVICES = 64 << 20;

    private final Standby standby;
    private final FileChannel memory;
    private final Lz4Decompressor decompressor = new Lz4Decompressor();
    private final byte[] message = new byte[PieceCodec.MAX];
    private final byte[] plain = new byte[Packer.SIZE];
    private final ByteBuffer there = ByteBuffer.allocate(Packer.SIZE);
    private final ByteArrayOutputStream devices = new ByteArrayOutputStream();

    public Copy(Standby standby) throws IOException {
        this.standby = standby;
        this.memory = FileChannel.open(standby.memory(), StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /// The state of the devices, as it came last.
    public byte[] devices() {
        return devices.toByteArray();
    }

    /// @throws IOException if it is none, or cannot be written
    public void apply(ByteBuffer part) throws IOException {
        int length = part.remaining();
        part.duplicate().get(message, 0, length);
        try {
            apply(PieceCodec.content(message, length));
        } catch (IllegalArgumentException | MalformedInputException e) {
            throw new IOException("the primary sent an invalid change: " + e.getMessage(), e);
        }
    }

    private void apply(Content content) throws IOException {
        ByteBuffer packed = content.packed();
        boolean isZero = content.size() == 0;
        if (!isZero) {
            int size = decompressor.decompress(
                    packed.array(), packed.arrayOffset(), packed.remaining(), plain, 0, plain.length);
            long all = content.runs().stream().mapToLong(Run::length).sum();
            if (size != content.size() || all != size) {
                throw new IOException("a part has %d bytes for ranges of %d".formatted(size, all));
            }
        }
        int at = 0;
        for (Run run : content.runs()) {
            if (run.length() <= 0 || run.length() > Packer.SIZE) {
                throw new IOException("a part changes %d bytes at once".formatted(run.length()));
            }
            int length = (int) run.length();
            ByteBuffer data = isZero ? ByteBuffer.allocate(length) : ByteBuffer.wrap(plain, at, length);
            at += length;
            switch (content.target()) {
                case MEMORY -> remember(run, data, isZero);
                case DISK -> {
                    if (isZero) {
                        standby.zero(new GuestDisk.Range(run.offset(), length));
                    } else {
                        standby.write(run.offset(), data);
                    }
                }
                case DEVICES -> keep(run.offset(), data);
            }
        }
    }

    /// What is zero already is not touched: so it takes no memory.
    private void remember(Run run, ByteBuffer data, boolean isZero) throws IOException {
        if (run.offset() < 0 || run.offset() > memory.size() - run.length()) {
            throw new IOException("the VM has no memory at " + run.offset());
        }
        if (isZero) {
            there.clear().limit(data.remaining());
            if (memory.read(there, run.offset()) == data.remaining()
                    && there.flip().equals(data)) {
                return;
            }
        }
        for (long at = run.offset(); data.hasRemaining(); ) {
            at += memory.write(data, at);
        }
    }

    private void keep(long offset, ByteBuffer data) throws IOException {
        if (offset == 0) {
            devices.reset();
        }
        if (offset != devices.size() || devices.size() > MAX_DEVICES) {
            throw new IOException("the device state has a gap, or is incomplete");
        }
        devices.write(data.array(), data.arrayOffset() + data.position(), data.remaining());
    }

    @Override
    public void close() throws IOException {
        memory.close();
    }
}
