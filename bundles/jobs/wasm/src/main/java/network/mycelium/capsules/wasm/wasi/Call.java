package network.mycelium.capsules.wasm.wasi;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import network.mycelium.capsules.wasm.wire.FileRules;
import run.endive.runtime.Memory;
import run.endive.runtime.WasmRuntimeException;

/// The arguments of one WASI call, by position. An address outside the memory traps, as in Wasmtime.
final class Call {
    final Memory memory;
    private final long[] arguments;

    Call(Memory memory, long[] arguments) {
        this.memory = memory;
        this.arguments = arguments;
    }

    /// A structure of zeros to fill.
    static ByteBuffer structure(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }

    /// The whole content of a [#structure].
    @SuppressWarnings("ByteBufferBackingArray") // A structure has an array of its own.
    static byte[] bytes(ByteBuffer structure) {
        return structure.array();
    }

    int i32(int position) {
        return (int) arguments[position];
    }

    long i64(int position) {
        return arguments[position];
    }

    /// A size or an offset in a file.
    long offset(int position) {
        Errno.INVAL.raiseIf(arguments[position] < 0);
        return arguments[position];
    }

    /// Traps unless the memory contains the range. No memory reaches 2 GiB, so negative numbers are outside.
    void requireRange(int address, long length) {
        if (address < 0 || length < 0 || address + length > (long) memory.pages() * Memory.PAGE_SIZE) {
            throw new WasmRuntimeException("out of bounds memory access");
        }
    }

    /// The path whose address is at `position` and whose length follows.
    String path(int position) {
        int length = i32(position + 1);
        Errno.NAMETOOLONG.raiseIf(length < 0 || length > FileRules.MAX_PATH);
        try {
            String path = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(memory.readBytes(i32(position), length)))
                    .toString();
            Errno.INVAL.raiseIf(path.contains("\0"));
            return path;
        } catch (CharacterCodingException _) {
            throw new Errno.Failure(Errno.ILSEQ);
        }
    }

    /// Stores a result at the address that is at `position`.
    void putInt(int position, int value) {
        memory.writeI32(i32(position), value);
    }

    /// As [#putInt].
    void putLong(int position, long value) {
        memory.writeLong(i32(position), value);
    }

    /// As [#putInt].
    void put(int position, ByteBuffer structure) {
        memory.write(i32(position), bytes(structure));
    }
}
