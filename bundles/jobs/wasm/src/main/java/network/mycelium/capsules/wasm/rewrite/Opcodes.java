package network.mycelium.capsules.wasm.rewrite;

/// The codes of the binary format that the rewriter writes or treats specially.
final class Opcodes {
    static final int I32 = 0x7f;
    static final int I64 = 0x7e;
    static final int F32 = 0x7d;
    static final int F64 = 0x7c;
    static final int FUNCREF = 0x70;
    static final int EXTERNREF = 0x6f;
    static final int FUNCTION_TYPE = 0x60;
    static final int EMPTY_TYPE = 0x40;

    static final int UNREACHABLE = 0x00;
    static final int BLOCK = 0x02;
    static final int LOOP = 0x03;
    static final int IF = 0x04;
    static final int ELSE = 0x05;
    static final int END = 0x0b;
    static final int BR = 0x0c;
    static final int BR_IF = 0x0d;
    static final int BR_TABLE = 0x0e;
    static final int RETURN = 0x0f;
    static final int CALL = 0x10;
    static final int CALL_INDIRECT = 0x11;
    static final int SELECT_TYPED = 0x1c;
    static final int LOCAL_GET = 0x20;
    static final int LOCAL_SET = 0x21;
    static final int LOCAL_TEE = 0x22;
    static final int GLOBAL_GET = 0x23;
    static final int GLOBAL_SET = 0x24;
    static final int TABLE_GET = 0x25;
    static final int TABLE_SET = 0x26;
    static final int FIRST_LOAD = 0x28;
    static final int LAST_STORE = 0x3e;
    static final int MEMORY_SIZE = 0x3f;
    static final int MEMORY_GROW = 0x40;
    static final int I32_CONST = 0x41;
    static final int I64_CONST = 0x42;
    static final int F32_CONST = 0x43;
    static final int F64_CONST = 0x44;
    static final int I64_LT_S = 0x53;
    static final int F32_NE = 0x5c;
    static final int F64_NE = 0x62;
    static final int I32_ADD = 0x6a;
    static final int I64_ADD = 0x7c;
    static final int I64_SUB = 0x7d;
    static final int I64_EXTEND_I32_S = 0xac;
    static final int LAST_NUMERIC = 0xc4;
    static final int REF_NULL = 0xd0;
    static final int REF_IS_NULL = 0xd1;
    static final int REF_FUNC = 0xd2;
    static final int MISCELLANEOUS = 0xfc;

    private Opcodes() {}

    /// Whether the instruction computes an `f32` whose bits the CPU chooses if it is a NaN.
    static boolean computesF32(int opcode) {
        return (opcode >= 0x8d && opcode <= 0x97) || opcode == 0xb6; // f32.ceil to f32.max, and f32.demote_f64
    }

    /// As [#computesF32], for `f64`.
    static boolean computesF64(int opcode) {
        return (opcode >= 0x9b && opcode <= 0xa5) || opcode == 0xbb; // f64.ceil to f64.max, and f64.promote_f32
    }

    /// Whether the instruction takes the float on top of the stack, and treats all NaNs alike.
    static boolean hidesNan(int opcode) {
        return computesF32(opcode) || computesF64(opcode) || (opcode >= 0x5b && opcode <= 0x66); // f32.eq to f64.ge
    }
}
