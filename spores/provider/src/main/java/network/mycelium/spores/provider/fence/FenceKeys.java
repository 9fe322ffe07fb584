package network.mycelium.spores.provider.fence;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition;
import network.mycelium.spores.Transaction.Condition.HasValue;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.Transaction.Operation.Put;

/// The keys in which fences stand, and who may write them: a member in its own name only, so that nobody takes a fence
/// from its holder. A member can still take what is free, and have a later epoch begin.
public final class FenceKeys {
    public static final String PREFIX = "fences/";

    private static final Range ALL = Range.prefix(PREFIX);
    static final String HELD = "fences/held/";
    static final String QUIET = "fences/quiet";
    static final String EPOCH = "fences/epoch";

    private FenceKeys() {}

    /// Whether a member that is not an operator may do this. Operators may do everything, so that they can
    /// repair.
    ///
    /// @param caller the member's peer id
    public static boolean allow(String caller, Transaction transaction) {
        return transaction.otherwise().stream().noneMatch(FenceKeys::writes)
                && transaction.then().stream()
                        .filter(FenceKeys::writes)
                        .allMatch(one -> one instanceof Put put && allow(caller, put, transaction.conditions()));
    }

    private static boolean writes(Operation operation) {
        return switch (operation) {
            case Put put -> ALL.contains(put.key());
            case Delete delete ->
                delete.range().from().compareTo(ALL.to()) < 0
                        && delete.range().to().compareTo(ALL.from()) > 0;
            case Get _ -> false;
        };
    }

    private static boolean allow(String caller, Put put, List<Condition> conditions) {
        String value = new String(put.value(), UTF_8);
        if (put.key().startsWith(HELD)) {
            return put.bound()
                    && value.equals(caller)
                    && conditions.stream()
                            .filter(condition -> condition.key().equals(put.key()))
                            .anyMatch(condition -> switch (condition) {
                                case Unchanged free -> free.modified() == 0;
                                case HasValue own -> Arrays.equals(own.value(), put.value());
                            });
        }
        boolean seen = conditions.stream()
                .anyMatch(condition ->
                        condition instanceof Unchanged && condition.key().equals(EPOCH));
        return seen
                && switch (put.key()) {
                    case QUIET -> put.bound() && value.equals(caller);
                    case EPOCH -> value.matches("[1-9][0-9]{0,5} [0-9]{1,10}");
                    default -> false;
                };
    }
}
