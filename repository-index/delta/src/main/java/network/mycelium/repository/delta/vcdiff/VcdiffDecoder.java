package network.mycelium.repository.delta.vcdiff;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import network.mycelium.repository.delta.vcdiff.CodeTable.Instruction;

/// Applies a VCDIFF delta from an untrusted input. It holds one window in memory at a time.
public final class VcdiffDecoder {
    /// The magic, the version, and an indicator without options.
    static final byte[] HEADER = {(byte) 0xd6, (byte) 0xc3, (byte) 0xc4, 0, 0};

    static final int VCD_SOURCE = 1;

    private static final int MAX_WINDOW = 4 << 20;
    /// An instruction for one byte takes at most this many.
    private static final int MAX_BYTES_PER_BYTE = 8;

    private final ByteBuffer segment;
    private final byte[] window;
    private final InputStream data;
    private final InputStream instructions;
    private final InputStream addresses;
    private final AddressCache cache = new AddressCache();
    private int position;

    private VcdiffDecoder(ByteBuffer segment, int size, InputStream in) throws IOException {
        if (Varint.readByte(in) != 0) {
            throw new IOException("the delta uses secondary compression, which is not supported");
        }
        int dataBytes = Varint.read(in);
        int instructionBytes = Varint.read(in);
        int addressBytes = Varint.read(in);
        if ((long) dataBytes + instructionBytes + addressBytes > Math.min(2 * MAX_WINDOW, MAX_BYTES_PER_BYTE * size)) {
            throw new IOException("the delta has more instructions than its window can use");
        }
        this.segment = segment;
        this.data = section(in, dataBytes);
        this.instructions = section(in, instructionBytes);
        this.addresses = section(in, addressBytes);
        this.window = new byte[size];
    }

    /// @param source less than 1 GiB
    /// @param limit the most bytes that the target may have
    /// @throws IOException if the delta is malformed, does not fit the source, or exceeds the limit
    public static void decode(ByteBuffer source, InputStream delta, OutputStream target, long limit)
            throws IOException {
        if (!Arrays.equals(delta.readNBytes(HEADER.length), HEADER)) {
            throw new IOException("the delta is not plain VCDIFF");
        }
        long written = 0;
        for (int indicator; (indicator = delta.read()) >= 0; ) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("applying the delta was cancelled");
            }
            ByteBuffer segment = segment(source, indicator, delta);
            // The length of the encoding, which the lengths of its sections repeat.
            Varint.read(delta);
            int size = Varint.read(delta);
            if (size == 0 || size > MAX_WINDOW) {
                throw new IOException(
                        "the delta has a window of %d bytes: expected 1 to %d".formatted(size, MAX_WINDOW));
            }
            written += size;
            if (written > limit) {
                throw new IOException("the delta expands to more than %d bytes".formatted(limit));
            }
            target.write(new VcdiffDecoder(segment, size, delta).run());
        }
    }

    private static ByteBuffer segment(ByteBuffer source, int indicator, InputStream in) throws IOException {
        if (indicator == 0) {
            return source.slice(0, 0);
        }
        if (indicator != VCD_SOURCE) {
            throw new IOException("the delta has a window of the unsupported kind " + indicator);
        }
        int length = Varint.read(in);
        int offset = Varint.read(in);
        if ((long) offset + length > source.limit()) {
            throw new IOException("the delta copies from beyond the end of its base");
        }
        return source.slice(offset, length);
    }

    private static InputStream section(InputStream in, int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the delta is truncated");
        }
        return new ByteArrayInputStream(bytes);
    }

    private byte[] run() throws IOException {
        for (int opcode; (opcode = instructions.read()) >= 0; ) {
            for (Instruction instruction : CodeTable.instructions(opcode)) {
                execute(instruction);
            }
        }
        if (position < window.length || data.read() >= 0 || addresses.read() >= 0) {
            throw new IOException("the instructions of the delta do not fill their window");
        }
        return window;
    }

    private void execute(Instruction instruction) throws IOException {
        int size = instruction.size() == 0 ? Varint.read(instructions) : instruction.size();
        if (size > window.length - position) {
            throw new IOException("the instructions of the delta overrun their window");
        }
        switch (instruction.type()) {
            case RUN -> Arrays.fill(window, position, position + size, (byte) Varint.readByte(data));
            case ADD -> {
                if (data.readNBytes(window, position, size) < size) {
                    throw new EOFException("the delta is truncated");
                }
            }
            case COPY -> copy(cache.read(instruction.mode(), segment.limit() + position, addresses), size);
        }
        position += size;
    }

    private void copy(int address, int size) {
        int fromSource = Math.clamp(segment.limit() - (long) address, 0, size);
        if (fromSource > 0) {
            segment.get(address, window, position, fromSource);
        }
        // Byte by byte, because a copy may overlap its own output.
        for (int i = fromSource; i < size; i++) {
            window[position + i] = window[address + i - segment.limit()];
        }
    }
}
