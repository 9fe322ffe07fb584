package network.mycelium.capsules.wasm.rewrite;

import java.util.Arrays;

/// Writes the binary format.
final class BinaryWriter {
    /// Stays empty, whatever is written.
    static final BinaryWriter DISCARDING = new BinaryWriter();

    private byte[] bytes = new byte[64];
    private int size;

    BinaryWriter u8(int value) {
        if (reserve(1)) {
            bytes[size++] = (byte) value;
        }
        return this;
    }

    BinaryWriter u32(int value) {
        int rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            u8(rest | 0x80);
        }
        return u8(rest);
    }

    /// A value that is not negative, in the signed encoding.
    BinaryWriter signed(int value) {
        int rest = value;
        for (; rest >>> 6 != 0; rest >>>= 7) {
            u8(rest | 0x80);
        }
        return u8(rest);
    }

    /// An instruction with an index.
    BinaryWriter op(int opcode, int index) {
        return u8(opcode).u32(index);
    }

    BinaryWriter write(byte[] source, int start, int length) {
        if (reserve(length)) {
            System.arraycopy(source, start, bytes, size, length);
            size += length;
        }
        return this;
    }

    BinaryWriter write(BinaryWriter content) {
        return write(content.bytes, 0, content.size);
    }

    /// The content after its length.
    BinaryWriter sized(BinaryWriter content) {
        return u32(content.size).write(content);
    }

    byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /// @return whether this writer keeps bytes
    private boolean reserve(int count) {
        if (this == DISCARDING) {
            return false;
        }
        if (count > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + count));
        }
        return true;
    }
}
