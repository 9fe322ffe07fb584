package network.mycelium.capsules.wasm.engine;

import network.mycelium.capsules.wasm.rewrite.ModuleRewriter;
import run.endive.runtime.WasmRuntimeException;

/// What compiled code calls for globals, loads and stores, in place of Endive's methods with the same names.
///
/// A worker runs one program at a time on one thread. Its state is static, so that an access follows no references.
public final class Intrinsics {
    static final long[] GLOBALS = new long[ModuleRewriter.MAX_GLOBALS];

    private static final RawMemory RAW = RawMemory.INSTANCE;

    /// The address of the linear memory.
    static long memoryStart;
    /// The bytes of the linear memory that the program may access.
    static long memorySize;

    private Intrinsics() {}

    /// The host address of a range of the linear memory. This check isolates the program from the worker.
    ///
    /// @param base unsigned
    /// @param offset unsigned
    /// @param length not negative
    static long address(int base, int offset, long length) {
        long at = (base & 0xffff_ffffL) + (offset & 0xffff_ffffL);
        if (at + length > memorySize) {
            throw outOfBounds();
        }
        return memoryStart + at;
    }

    static WasmRuntimeException outOfBounds() {
        return new WasmRuntimeException("out of bounds memory access");
    }

    /// The bits of a global.
    public static long readGlobal(int index) {
        return GLOBALS[index];
    }

    /// Sets the bits of a global.
    public static void writeGlobal(long value, int index) {
        GLOBALS[index] = value;
    }

    /// Loads a `byte`.
    public static byte memoryReadByte(int base, int offset) {
        return RAW.getByte(address(base, offset, 1));
    }

    /// Stores a `byte`.
    public static void memoryWriteByte(int base, byte value, int offset) {
        RAW.putByte(address(base, offset, 1), value);
    }

    /// Loads a `short`.
    public static short memoryReadShort(int base, int offset) {
        return RAW.getShort(address(base, offset, 2));
    }

    /// Stores a `short`.
    public static void memoryWriteShort(int base, short value, int offset) {
        RAW.putShort(address(base, offset, 2), value);
    }

    /// Loads a `int`.
    public static int memoryReadInt(int base, int offset) {
        return RAW.getInt(address(base, offset, 4));
    }

    /// Stores a `int`.
    public static void memoryWriteInt(int base, int value, int offset) {
        RAW.putInt(address(base, offset, 4), value);
    }

    /// Loads a `long`.
    public static long memoryReadLong(int base, int offset) {
        return RAW.getLong(address(base, offset, 8));
    }

    /// Stores a `long`.
    public static void memoryWriteLong(int base, long value, int offset) {
        RAW.putLong(address(base, offset, 8), value);
    }

    /// Loads a `float`.
    public static float memoryReadFloat(int base, int offset) {
        return RAW.getFloat(address(base, offset, 4));
    }

    /// Stores a `float`.
    public static void memoryWriteFloat(int base, float value, int offset) {
        RAW.putFloat(address(base, offset, 4), value);
    }

    /// Loads a `double`.
    public static double memoryReadDouble(int base, int offset) {
        return RAW.getDouble(address(base, offset, 8));
    }

    /// Stores a `double`.
    public static void memoryWriteDouble(int base, double value, int offset) {
        RAW.putDouble(address(base, offset, 8), value);
    }
}
