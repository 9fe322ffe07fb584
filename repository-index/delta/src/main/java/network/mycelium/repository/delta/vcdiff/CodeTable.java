package network.mycelium.repository.delta.vcdiff;

import java.util.ArrayList;
import java.util.List;

/// The default instruction code table (RFC 3284, section 5.6).
final class CodeTable {
    enum Type {
        RUN,
        ADD,
        COPY
    }

    /// @param size 0 if it follows the opcode
    record Instruction(Type type, int size, int mode) {}

    static final int MAX_ADD = 17;
    static final int MIN_COPY = 4;
    static final int MAX_COPY = 18;

    private static final List<List<Instruction>> ENTRIES = build();

    private CodeTable() {}

    /// The one or two instructions of an opcode.
    static List<Instruction> instructions(int opcode) {
        return ENTRIES.get(opcode);
    }

    /// @param size 0 if it follows the opcode
    static int addOpcode(int size) {
        return 1 + size;
    }

    /// @param size 0 if it follows the opcode
    static int copyOpcode(int size, int mode) {
        return 19 + 16 * mode + (size == 0 ? 0 : size - MIN_COPY + 1);
    }

    private static List<List<Instruction>> build() {
        List<List<Instruction>> table = new ArrayList<>();
        table.add(List.of(new Instruction(Type.RUN, 0, 0)));
        for (int size = 0; size <= MAX_ADD; size++) {
            table.add(List.of(add(size)));
        }
        for (int mode = 0; mode < AddressCache.MODES; mode++) {
            table.add(List.of(copy(0, mode)));
            for (int size = MIN_COPY; size <= MAX_COPY; size++) {
                table.add(List.of(copy(size, mode)));
            }
        }
        for (int mode = 0; mode < AddressCache.MODES; mode++) {
            for (int added = 1; added <= 4; added++) {
                for (int copied = MIN_COPY; copied <= (mode < 6 ? 6 : MIN_COPY); copied++) {
                    table.add(List.of(add(added), copy(copied, mode)));
                }
            }
        }
        for (int mode = 0; mode < AddressCache.MODES; mode++) {
            table.add(List.of(copy(MIN_COPY, mode), add(1)));
        }
        return List.copyOf(table);
    }

    private static Instruction add(int size) {
        return new Instruction(Type.ADD, size, 0);
    }

    private static Instruction copy(int size, int mode) {
        return new Instruction(Type.COPY, size, mode);
    }
}
