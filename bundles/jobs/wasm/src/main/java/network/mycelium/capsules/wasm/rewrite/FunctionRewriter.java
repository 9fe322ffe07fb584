package network.mycelium.capsules.wasm.rewrite;

import static network.mycelium.capsules.wasm.rewrite.Opcodes.BLOCK;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.BR;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.BR_IF;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.BR_TABLE;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.CALL;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.CALL_INDIRECT;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.ELSE;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.EMPTY_TYPE;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.END;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.F32;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.F32_CONST;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.F32_NE;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.F64;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.F64_CONST;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.F64_NE;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.FIRST_LOAD;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.GLOBAL_GET;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.GLOBAL_SET;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I32;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I32_ADD;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I32_CONST;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I64_ADD;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I64_CONST;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I64_EXTEND_I32_S;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I64_LT_S;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I64_SUB;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.IF;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.LAST_NUMERIC;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.LAST_STORE;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.LOCAL_GET;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.LOCAL_SET;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.LOCAL_TEE;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.LOOP;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.MEMORY_GROW;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.MEMORY_SIZE;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.MISCELLANEOUS;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.REF_FUNC;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.REF_IS_NULL;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.REF_NULL;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.RETURN;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.SELECT_TYPED;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.TABLE_GET;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.TABLE_SET;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.UNREACHABLE;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.computesF32;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.computesF64;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.hidesNan;

import java.util.function.Supplier;

/// Rewrites one function body.
///
/// Each straight run of instructions adds its length to a local. Loop headers and the function's exit subtract that
/// local from the fuel global, and trap once it is negative. The entry of a function that calls others does the same
/// for the call depth. The program cannot reach the counters, because every index is checked against the original
/// module.
final class FunctionRewriter {
    private static final int MAX_LOCALS = 40_000;
    /// A frame counts once more against the call depth for every so many locals.
    private static final int LOCALS_PER_FRAME = 16;
    /// A larger function also pays before each call, which limits the unpaid work of the frames on the stack.
    private static final int LARGE_BODY_BYTES = 64 << 10;

    private static final byte[] F32_NAN = {0, 0, (byte) 0xc0, 0x7f};
    private static final byte[] F64_NAN = {0, 0, 0, 0, 0, 0, (byte) 0xf8, 0x7f};

    private final BinaryReader in;
    private final BinaryWriter code;
    private final BinaryWriter out;
    private final boolean large;
    private final BinaryWriter declared;
    private final int fuelGlobal;
    private final int depthGlobal;
    private int locals;
    private int nesting;
    private int uncharged;
    private boolean calls;
    private boolean floats;

    /// @param globals the number of globals in the original module
    /// @param writers creates the buffers for the result
    FunctionRewriter(BinaryReader body, int parameters, int globals, Supplier<BinaryWriter> writers) {
        in = body;
        code = writers.get();
        out = writers.get();
        declared = writers.get();
        large = body.remaining() > LARGE_BODY_BYTES;
        locals = parameters;
        fuelGlobal = globals;
        depthGlobal = globals + 1;
    }

    /// @param resultType the block type that has the function's results
    BinaryWriter rewrite(BinaryWriter resultType) throws InvalidModuleException {
        int groups = in.count();
        declarations(groups);
        while (nesting >= 0) {
            instruction();
        }
        in.requireEnd();

        out.u32(groups + (floats ? 3 : 1)).write(declared);
        out.u32(1).u8(I32);
        if (floats) {
            out.u32(1).u8(F32).u32(1).u8(F64);
        }
        if (calls) {
            changeDepth(I64_SUB);
            out.op(GLOBAL_GET, depthGlobal);
            trapIfNegative(out);
        }
        // The block takes the place of the function's own label, so every exit passes the code after it.
        out.u8(BLOCK).write(resultType).write(code);
        settle(out);
        if (calls) {
            changeDepth(I64_ADD);
        }
        return out.u8(END);
    }

    private void declarations(int groups) throws InvalidModuleException {
        int start = in.position();
        for (int i = 0; i < groups; i++) {
            long total = locals + in.u32();
            if (total > MAX_LOCALS) {
                throw new InvalidModuleException(
                        "A function has more than " + MAX_LOCALS + " locals. Build the module with -O2 or --release.");
            }
            locals = (int) total;
            var _ = in.valueType();
        }
        in.copySince(start, declared);
    }

    private void instruction() throws InvalidModuleException {
        int start = in.position();
        int opcode = in.u8();
        operands(opcode);
        switch (opcode) {
            case BLOCK -> {}
            case LOOP, ELSE, END -> charge();
            case UNREACHABLE, IF, BR, BR_IF, BR_TABLE, RETURN -> {
                uncharged++;
                charge();
            }
            default -> uncharged++;
        }
        if (large && (opcode == CALL || opcode == CALL_INDIRECT)) {
            charge();
            checkpoint();
        }
        if (opcode == RETURN) {
            code.op(BR, nesting);
        } else {
            in.copySince(start, code);
        }
        if (opcode == LOOP) {
            checkpoint();
        } else if (computesF32(opcode) && !hidesNan(in.peek())) {
            canonicalize(locals + 1, F32_NE, F32_CONST, F32_NAN);
        } else if (computesF64(opcode) && !hidesNan(in.peek())) {
            canonicalize(locals + 2, F64_NE, F64_CONST, F64_NAN);
        }
    }

    private void operands(int opcode) throws InvalidModuleException {
        switch (opcode) {
            case BLOCK, LOOP, IF -> {
                blockType();
                nesting++;
            }
            case END -> nesting--;
            case BR, BR_IF -> in.index(nesting + 1L, "label");
            case BR_TABLE -> {
                for (int left = in.count(); left >= 0; left--) {
                    in.index(nesting + 1L, "label");
                }
            }
            case CALL, CALL_INDIRECT -> {
                calls = true;
                indexes(opcode == CALL ? 1 : 2);
            }
            case SELECT_TYPED -> {
                for (int left = in.count(); left > 0; left--) {
                    in.valueType();
                }
            }
            case LOCAL_GET, LOCAL_SET, LOCAL_TEE -> in.index(locals, "local");
            case GLOBAL_GET, GLOBAL_SET -> in.index(fuelGlobal, "global");
            case TABLE_GET, TABLE_SET, MEMORY_SIZE, MEMORY_GROW, REF_FUNC -> indexes(1);
            case I32_CONST -> in.skipInteger(5);
            case I64_CONST -> in.skipInteger(10);
            case F32_CONST -> in.skip(4);
            case F64_CONST -> in.skip(8);
            case REF_NULL -> in.valueType();
            case MISCELLANEOUS -> miscellaneous();
            case UNREACHABLE, ELSE, RETURN, REF_IS_NULL, 0x01, 0x1a, 0x1b -> {} // also nop, drop and select
            case 0x06, 0x07, 0x08, 0x09, 0x0a, 0x18, 0x19, 0x1f -> throw UnsupportedFeature.EXCEPTIONS.refusal();
            case 0x12, 0x13 -> throw UnsupportedFeature.TAIL_CALLS.refusal();
            case 0x14, 0x15, 0xd3, 0xd4, 0xd5, 0xd6, 0xfb -> throw UnsupportedFeature.GARBAGE_COLLECTION.refusal();
            case 0xfd -> throw UnsupportedFeature.SIMD.refusal();
            case 0xfe -> throw UnsupportedFeature.THREADS.refusal();
            default -> {
                if (opcode < FIRST_LOAD || opcode > LAST_NUMERIC) {
                    throw in.malformed("an instruction is unknown");
                }
                if (opcode <= LAST_STORE) {
                    in.index(4, "alignment");
                    indexes(1);
                }
            }
        }
    }

    private void blockType() throws InvalidModuleException {
        int first = in.peek();
        if (first > EMPTY_TYPE && first < 0x80) {
            in.valueType();
        } else {
            in.skipInteger(5);
        }
    }

    private void miscellaneous() throws InvalidModuleException {
        int operation = in.index(18, "instruction");
        indexes(
                switch (operation) {
                    case 8, 10, 12, 14 -> 2; // init and copy, of memories and tables
                    default -> operation < 8 ? 0 : 1; // saturating truncations have no operand
                });
    }

    private void indexes(int count) throws InvalidModuleException {
        for (int i = 0; i < count; i++) {
            in.u32();
        }
    }

    private void charge() {
        if (uncharged > 0) {
            code.op(LOCAL_GET, locals).u8(I32_CONST).signed(uncharged).u8(I32_ADD);
            code.op(LOCAL_SET, locals);
            uncharged = 0;
        }
    }

    private void checkpoint() {
        settle(code);
        code.u8(I32_CONST).signed(0).op(LOCAL_SET, locals);
    }

    private void settle(BinaryWriter to) {
        to.op(GLOBAL_GET, fuelGlobal).op(LOCAL_GET, locals).u8(I64_EXTEND_I32_S);
        to.u8(I64_SUB).op(GLOBAL_SET, fuelGlobal).op(GLOBAL_GET, fuelGlobal);
        trapIfNegative(to);
    }

    private void changeDepth(int operation) {
        out.op(GLOBAL_GET, depthGlobal).u8(I64_CONST).signed(1 + locals / LOCALS_PER_FRAME);
        out.u8(operation).op(GLOBAL_SET, depthGlobal);
    }

    private static void trapIfNegative(BinaryWriter out) {
        out.u8(I64_CONST).signed(0).u8(I64_LT_S);
        out.u8(IF).u8(EMPTY_TYPE).u8(UNREACHABLE).u8(END);
    }

    private void canonicalize(int local, int notEqual, int constant, byte[] nan) {
        floats = true;
        code.op(LOCAL_TEE, local).op(LOCAL_GET, local).u8(notEqual);
        code.u8(IF).u8(EMPTY_TYPE).u8(constant).write(nan, 0, nan.length);
        code.op(LOCAL_SET, local).u8(END).op(LOCAL_GET, local);
    }
}
