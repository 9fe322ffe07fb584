package network.mycelium.capsules.wasm.rewrite;

import java.nio.charset.StandardCharsets;

/// Reads a range of a module in the binary format.
final class BinaryReader {
    private final byte[] bytes;
    private final int end;
    private int position;

    BinaryReader(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.position = start;
        this.end = end;
    }

    int position() {
        return position;
    }

    int remaining() {
        return end - position;
    }

    boolean hasMore() {
        return position < end;
    }

    int peek() throws InvalidModuleException {
        require(1);
        return bytes[position] & 0xff;
    }

    int u8() throws InvalidModuleException {
        require(1);
        return bytes[position++] & 0xff;
    }

    long u32() throws InvalidModuleException {
        long value = 0;
        for (int shift = 0; shift < 35; shift += 7) {
            int next = u8();
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80 && value >>> 32 == 0) {
                return value;
            }
        }
        throw malformed("an integer is too long");
    }

    /// An index below `count`.
    int index(long count, String kind) throws InvalidModuleException {
        long index = u32();
        if (index >= count) {
            throw malformed(kind + " " + index + " does not exist");
        }
        return (int) index;
    }

    /// A number of bytes or items that follow. Each item takes a byte, so the number cannot exceed what is left.
    int count() throws InvalidModuleException {
        long count = u32();
        require(count);
        return (int) count;
    }

    /// Skips a signed integer of at most `maxBytes` bytes.
    void skipInteger(int maxBytes) throws InvalidModuleException {
        for (int i = 0; i < maxBytes; i++) {
            if (u8() < 0x80) {
                return;
            }
        }
        throw malformed("an integer is too long");
    }

    void skip(int count) throws InvalidModuleException {
        require(count);
        position += count;
    }

    /// Reads a length, and skips that many bytes.
    ///
    /// @return a reader of those bytes
    BinaryReader sized() throws InvalidModuleException {
        int length = count();
        position += length;
        return new BinaryReader(bytes, position - length, position);
    }

    /// Cuts a name that is longer than any that matters.
    String name() throws InvalidModuleException {
        int length = count();
        position += length;
        return new String(bytes, position - length, Math.min(length, 256), StandardCharsets.UTF_8);
    }

    int valueType() throws InvalidModuleException {
        int type = u8();
        return switch (type) {
            case Opcodes.I32, Opcodes.I64, Opcodes.F32, Opcodes.F64, Opcodes.FUNCREF, Opcodes.EXTERNREF -> type;
            case 0x7b -> throw UnsupportedFeature.SIMD.refusal();
            case 0x69, 0x74 -> throw UnsupportedFeature.EXCEPTIONS.refusal();
            case 0x63, 0x64, 0x6a, 0x6b, 0x6c, 0x6d, 0x6e, 0x71, 0x72, 0x73 ->
                throw UnsupportedFeature.GARBAGE_COLLECTION.refusal();
            default -> throw malformed("a value type is unknown");
        };
    }

    /// Copies the bytes from `start` to the present position.
    void copySince(int start, BinaryWriter out) {
        out.write(bytes, start, position - start);
    }

    void requireEnd() throws InvalidModuleException {
        if (hasMore()) {
            throw malformed("unexpected bytes follow");
        }
    }

    InvalidModuleException malformed(String fault) {
        return new InvalidModuleException(
                "The module is malformed at byte " + position + ": " + fault + ". Build or copy it again.");
    }

    private void require(long count) throws InvalidModuleException {
        if (count > end - position) {
            throw malformed("it is truncated");
        }
    }
}
