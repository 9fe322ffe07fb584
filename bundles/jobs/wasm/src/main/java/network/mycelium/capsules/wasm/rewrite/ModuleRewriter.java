package network.mycelium.capsules.wasm.rewrite;

import static network.mycelium.capsules.wasm.rewrite.Opcodes.EMPTY_TYPE;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.END;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.F32_CONST;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.F64_CONST;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.FUNCTION_TYPE;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.GLOBAL_GET;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I32;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I32_CONST;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I64;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.I64_CONST;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.REF_FUNC;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.REF_NULL;
import static network.mycelium.capsules.wasm.rewrite.Opcodes.UNREACHABLE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/// Checks a WASI command and rewrites it, in one pass whose time and memory are linear in the module's size.
///
/// The result has two more globals at the end: the remaining fuel and the remaining call depth. It has no custom
/// sections. The pass does not check the types of instructions; the engine validates the result.
public final class ModuleRewriter {
    /// The size of a module, in bytes.
    public static final int MAX_BYTES = 32 << 20;

    /// The number of globals of a rewritten module.
    public static final int MAX_GLOBALS = 16_384;

    private static final int MAX_TYPES = 20_000;
    private static final int MAX_FUNCTIONS = 200_000;
    private static final int MAX_IMPORTS = 1000;
    private static final int MAX_VALUES = 1000;
    private static final byte[] HEADER = {0, 'a', 's', 'm', 1, 0, 0, 0};
    private static final String TARGETS = "Build it with --target=wasm32-wasip1 (Clang, Rust) or GOOS=wasip1 (Go).";

    private static final int CUSTOM = 0;
    private static final int TYPES = 1;
    private static final int IMPORTS = 2;
    private static final int FUNCTIONS = 3;
    private static final int TABLES = 4;
    private static final int MEMORIES = 5;
    private static final int GLOBALS = 6;
    private static final int EXPORTS = 7;
    private static final int CODE = 10;
    private static final int TAGS = 13;
    private static final List<Integer> ORDER = List.of(1, 2, 3, 4, 5, 13, 6, 7, 8, 9, 12, 10, 11);

    private record FunctionType(String signature, int parameters, BinaryWriter resultType) {}

    private final IntPredicate keepsCode;
    private final Supplier<BinaryWriter> writers;
    private final BinaryWriter out;
    private final List<FunctionType> types = new ArrayList<>();
    private final List<FunctionType> functions = new ArrayList<>();
    private int imports;
    private int bodies;
    private int globals;
    private boolean hasCounters;
    private boolean hasStart;

    private ModuleRewriter(IntPredicate keepsCode, Supplier<BinaryWriter> writers) {
        this.keepsCode = keepsCode;
        this.writers = writers;
        out = writers.get();
    }

    /// Checks a module as [#rewrite] does, without the memory for a result, which can be 15 times as large.
    public static void check(byte[] module) throws InvalidModuleException {
        new ModuleRewriter(_ -> false, () -> BinaryWriter.DISCARDING).module(module);
    }

    /// The rewritten module.
    ///
    /// @param keepsCode whether the function with an index keeps its code; any other function only traps
    public static byte[] rewrite(byte[] module, IntPredicate keepsCode) throws InvalidModuleException {
        var rewriter = new ModuleRewriter(keepsCode, BinaryWriter::new);
        rewriter.module(module);
        return rewriter.out.toByteArray();
    }

    private void module(byte[] module) throws InvalidModuleException {
        var in = new BinaryReader(module, 0, module.length);
        header(module, in);
        int rank = -1;
        while (in.hasMore()) {
            int id = in.u8();
            BinaryReader content = in.sized();
            if (id == CUSTOM) {
                continue;
            }
            if (ORDER.indexOf(id) <= rank) {
                throw content.malformed("section " + id + " is unknown or out of order");
            }
            rank = ORDER.indexOf(id);
            if (rank > ORDER.indexOf(GLOBALS) && !hasCounters) {
                out.u8(GLOBALS).sized(withCounters(new BinaryWriter()));
            }
            out.u8(id).sized(section(id, content));
        }
        if (imports + bodies != functions.size()) {
            throw in.malformed("it is truncated");
        }
        if (!hasStart) {
            throw new InvalidModuleException("The module exports no function _start. Build a program with a main"
                    + " function, without -mexec-model=reactor (Clang), --crate-type=cdylib (Rust) or"
                    + " -buildmode=c-shared (Go).");
        }
    }

    private void header(byte[] module, BinaryReader in) throws InvalidModuleException {
        if (module.length < 4 || !Arrays.equals(module, 0, 4, HEADER, 0, 4)) {
            throw new InvalidModuleException("The program is not a WebAssembly module in binary format. " + TARGETS);
        }
        in.skip(HEADER.length);
        if (module[6] == 1) {
            throw new InvalidModuleException(
                    "The program is a WebAssembly component (WASI 0.2), which jobs do not support. " + TARGETS);
        }
        if (!Arrays.equals(module, 0, HEADER.length, HEADER, 0, HEADER.length)) {
            throw in.malformed("its version is not 1");
        }
        in.copySince(0, out);
    }

    private BinaryWriter section(int id, BinaryReader in) throws InvalidModuleException {
        int start = in.position();
        BinaryWriter rewritten = null;
        switch (id) {
            case TYPES -> rewritten = types(in);
            case GLOBALS -> rewritten = globals(in);
            case CODE -> rewritten = code(in);
            case IMPORTS -> imports(in);
            case FUNCTIONS -> {
                for (int left = count(in, MAX_FUNCTIONS, "functions"); left > 0; left--) {
                    functions.add(types.get(in.index(types.size(), "type")));
                }
            }
            case TABLES -> tables(in);
            case MEMORIES -> memories(in);
            case EXPORTS -> exports(in);
            case TAGS -> throw UnsupportedFeature.EXCEPTIONS.refusal();
            default -> {
                while (in.hasMore()) {
                    in.u8();
                }
            }
        }
        in.requireEnd();
        if (rewritten == null) {
            rewritten = writers.get();
            in.copySince(start, rewritten);
        }
        return rewritten;
    }

    /// Appends a type without parameters for each type with several results, for the block around a function's code.
    private BinaryWriter types(BinaryReader in) throws InvalidModuleException {
        int total = count(in, MAX_TYPES, "types");
        int start = in.position();
        var added = writers.get();
        for (int left = total; left > 0; left--) {
            if (in.u8() != FUNCTION_TYPE) {
                throw UnsupportedFeature.GARBAGE_COLLECTION.refusal();
            }
            String parameters = values(in);
            int resultsStart = in.position();
            String results = values(in);
            var resultType = new BinaryWriter();
            switch (results.length()) {
                case 0 -> resultType.u8(EMPTY_TYPE);
                case 1 -> in.copySince(in.position() - 1, resultType);
                default -> {
                    resultType.signed(total++);
                    in.copySince(resultsStart, added.u8(FUNCTION_TYPE).u32(0));
                }
            }
            types.add(new FunctionType(parameters + ":" + results, parameters.length(), resultType));
        }
        var section = writers.get().u32(total);
        in.copySince(start, section);
        return section.write(added);
    }

    /// One letter for each value, as in [WasiSignatures].
    private static String values(BinaryReader in) throws InvalidModuleException {
        var letters = new StringBuilder();
        for (int left = count(in, MAX_VALUES, "parameters or results in a function"); left > 0; left--) {
            letters.append(
                    switch (in.valueType()) {
                        case I32 -> 'i';
                        case I64 -> 'l';
                        default -> '?';
                    });
        }
        return letters.toString();
    }

    private void imports(BinaryReader in) throws InvalidModuleException {
        imports = count(in, MAX_IMPORTS, "imports");
        for (int i = 0; i < imports; i++) {
            String module = in.name();
            String name = in.name();
            int kind = in.u8();
            if (kind == 2) {
                limits(in);
            }
            if (name.equals("thread-spawn")) {
                throw UnsupportedFeature.THREADS.refusal();
            }
            String shown = printable(module) + "." + printable(name);
            var signature = WasiSignatures.of(name).filter(_ -> kind == 0 && module.equals(WasiSignatures.MODULE));
            if (signature.isEmpty()) {
                throw new InvalidModuleException(
                        "The module imports " + shown + ", which WASI preview 1 does not have. " + TARGETS);
            }
            FunctionType type = types.get(in.index(types.size(), "type"));
            if (!type.signature().equals(signature.get())) {
                throw new InvalidModuleException("The module imports " + shown + " with a wrong type. " + TARGETS);
            }
            functions.add(type);
        }
    }

    private static String printable(String name) {
        return name.substring(0, Math.min(name.length(), 80)).replaceAll("\\p{C}", "?");
    }

    private static void tables(BinaryReader in) throws InvalidModuleException {
        for (int left = count(in, 100, "tables"); left > 0; left--) {
            if (in.peek() == EMPTY_TYPE) {
                throw UnsupportedFeature.GARBAGE_COLLECTION.refusal();
            }
            in.valueType();
            limits(in);
        }
    }

    private static void memories(BinaryReader in) throws InvalidModuleException {
        int count = in.count();
        if (count > 1) {
            throw UnsupportedFeature.MULTIPLE_MEMORIES.refusal();
        }
        if (count == 1) {
            limits(in);
        }
    }

    private static void limits(BinaryReader in) throws InvalidModuleException {
        int flags = in.index(8, "kind of limits");
        if (flags > 1) {
            throw (flags < 4 ? UnsupportedFeature.THREADS : UnsupportedFeature.MEMORY64).refusal();
        }
        for (int bound = 0; bound <= flags; bound++) {
            in.u32();
        }
    }

    private BinaryWriter globals(BinaryReader in) throws InvalidModuleException {
        globals = count(in, MAX_GLOBALS - 2, "globals");
        int start = in.position();
        for (int i = 0; i < globals; i++) {
            in.valueType();
            in.skip(1);
            constantExpression(in);
        }
        var declared = writers.get();
        in.copySince(start, declared);
        return withCounters(declared);
    }

    private static void constantExpression(BinaryReader in) throws InvalidModuleException {
        for (int opcode = in.u8(); opcode != END; opcode = in.u8()) {
            switch (opcode) {
                case I32_CONST, I64_CONST, GLOBAL_GET, REF_FUNC -> in.skipInteger(10);
                case F32_CONST -> in.skip(4);
                case F64_CONST -> in.skip(8);
                case REF_NULL -> in.valueType();
                case 0x6a, 0x6b, 0x6c, 0x7c, 0x7d, 0x7e -> {} // add, sub and mul of integers
                default -> throw in.malformed("the value of a global is not constant");
            }
        }
    }

    private BinaryWriter withCounters(BinaryWriter declared) {
        hasCounters = true;
        var section = writers.get().u32(globals + 2).write(declared);
        for (int i = 0; i < 2; i++) {
            section.u8(I64).u8(1).u8(I64_CONST).signed(0).u8(END);
        }
        return section;
    }

    private void exports(BinaryReader in) throws InvalidModuleException {
        for (int left = in.count(); left > 0; left--) {
            boolean start = in.name().equals("_start");
            if (in.u8() == 0 && start) {
                FunctionType type = functions.get(in.index(functions.size(), "function"));
                if (!type.signature().equals(":")) {
                    throw new InvalidModuleException("The function _start has parameters or results. " + TARGETS);
                }
                hasStart = true;
            } else {
                in.u32();
            }
        }
    }

    private BinaryWriter code(BinaryReader in) throws InvalidModuleException {
        bodies = in.count();
        if (imports + bodies != functions.size()) {
            throw in.malformed("the numbers of functions and bodies differ");
        }
        var stub = new BinaryWriter().u32(0).u8(UNREACHABLE).u8(END);
        var section = writers.get().u32(bodies);
        for (int index = imports; index < functions.size(); index++) {
            FunctionType type = functions.get(index);
            var body = new FunctionRewriter(in.sized(), type.parameters(), globals, writers).rewrite(type.resultType());
            section.sized(keepsCode.test(index) ? body : stub);
        }
        return section;
    }

    private static int count(BinaryReader in, int max, String items) throws InvalidModuleException {
        int count = in.count();
        if (count > max) {
            throw new InvalidModuleException(
                    "The module has more than " + max + " " + items + ". Run the program with --image.");
        }
        return count;
    }
}
