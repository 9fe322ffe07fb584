package network.mycelium.node.command;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// How many calls of a kind run at once, for one caller and for all; at the bound the next is refused. The last places
/// may be for operators, so that others cannot lock them out. Thread-safe.
public final class CallerSlots {
    private final int total;
    private final int perCaller;
    private final int forOperators;
    private final Map<String, Integer> taken = new HashMap<>();
    private int all;

    /// @param total with those for operators
    public CallerSlots(int total, int perCaller, int forOperators) {
        this.total = total;
        this.perCaller = perCaller;
        this.forOperators = forOperators;
    }

    /// A place that was taken; closing it, once, gives it back.
    public interface Slot extends AutoCloseable {
        @Override
        void close();
    }

    /// @param caller by what it is known for certain
    /// @return empty if there is none for this caller
    public synchronized Optional<Slot> take(String caller, boolean operator) {
        int own = taken.getOrDefault(caller, 0);
        if (own >= perCaller || all >= (operator ? total : total - forOperators)) {
            return Optional.empty();
        }
        taken.put(caller, own + 1);
        all++;
        return Optional.of(() -> giveBack(caller));
    }

    public synchronized int inUse() {
        return all;
    }

    private synchronized void giveBack(String caller) {
        all--;
        taken.computeIfPresent(caller, (key, own) -> own == 1 ? null : own - 1);
    }
}
