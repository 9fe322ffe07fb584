package network.mycelium.repository.delta.vcdiff;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import network.mycelium.repository.delta.vcdiff.SourceIndex.Match;

/// Writes a VCDIFF delta. It copies only from the source, and leaves repetitions within the target to the compression
/// of the whole delta.
public final class VcdiffEncoder {
    private static final int WINDOW = 1 << 20;
    /// A match in the expected place is taken without a search from this length on.
    private static final int LONG_MATCH = 64;
    /// What a match in another place costs more, in bytes: its address, and that of the way back.
    private static final int JUMP_COST = 8;

    private final ByteBuffer source;
    private final SourceIndex index;
    private final ByteArrayOutputStream data = new ByteArrayOutputStream();
    private final ByteArrayOutputStream instructions = new ByteArrayOutputStream();
    private final ByteArrayOutputStream addresses = new ByteArrayOutputStream();
    /// The source address minus the target position of the last copy. After a few changed bytes, such as an offset or
    /// an index of the constant pool, source and target usually agree again at this distance.
    private int distance;

    private VcdiffEncoder(ByteBuffer source) {
        this.source = source;
        this.index = new SourceIndex(source);
    }

    /// @param source less than 1 GiB, as is the target
    public static void encode(ByteBuffer source, ByteBuffer target, OutputStream delta) throws IOException {
        var encoder = new VcdiffEncoder(source);
        delta.write(VcdiffDecoder.HEADER);
        for (int start = 0; start < target.limit(); start += WINDOW) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("creating the delta was cancelled");
            }
            int size = Math.min(WINDOW, target.limit() - start);
            encoder.match(target.slice(0, start + size), start);
            encoder.writeWindow(size, delta);
        }
    }

    private void match(ByteBuffer target, int start) throws IOException {
        var cache = new AddressCache();
        int encoded = start;
        for (int at = start; at < target.limit(); ) {
            Match match = best(target, at);
            if (match.length() < CodeTable.MIN_COPY) {
                at++;
                continue;
            }
            // The index may have skipped the first bytes of the match.
            int back = 0;
            while (back < Math.min(at - encoded, match.address())
                    && source.get(match.address() - back - 1) == target.get(at - back - 1)) {
                back++;
            }
            add(target, encoded, at - back - encoded);
            copy(cache.write(match.address() - back, addresses), match.length() + back);
            distance = match.address() - at;
            at += match.length();
            encoded = at;
        }
        add(target, encoded, target.limit() - encoded);
    }

    private Match best(ByteBuffer target, int at) {
        Match expected = index.at(at + distance, target, at);
        if (expected.length() >= LONG_MATCH) {
            return expected;
        }
        Match found = index.longest(target, at);
        return found.length() > expected.length() + JUMP_COST ? found : expected;
    }

    private void add(ByteBuffer target, int from, int size) throws IOException {
        if (size == 0) {
            return;
        }
        boolean inline = size <= CodeTable.MAX_ADD;
        instructions.write(CodeTable.addOpcode(inline ? size : 0));
        if (!inline) {
            Varint.write(instructions, size);
        }
        byte[] bytes = new byte[size];
        target.get(from, bytes);
        data.writeBytes(bytes);
    }

    private void copy(int mode, int size) throws IOException {
        boolean inline = size <= CodeTable.MAX_COPY;
        instructions.write(CodeTable.copyOpcode(inline ? size : 0, mode));
        if (!inline) {
            Varint.write(instructions, size);
        }
    }

    private void writeWindow(int size, OutputStream out) throws IOException {
        if (addresses.size() == 0) {
            out.write(0);
        } else {
            out.write(VcdiffDecoder.VCD_SOURCE);
            Varint.write(out, source.limit());
            Varint.write(out, 0);
        }
        ByteArrayOutputStream[] sections = {data, instructions, addresses};
        int length = Varint.length(size) + 1;
        for (ByteArrayOutputStream section : sections) {
            length += Varint.length(section.size()) + section.size();
        }
        Varint.write(out, length);
        Varint.write(out, size);
        out.write(0);
        for (ByteArrayOutputStream section : sections) {
            Varint.write(out, section.size());
        }
        for (ByteArrayOutputStream section : sections) {
            section.writeTo(out);
            section.reset();
        }
    }
}
