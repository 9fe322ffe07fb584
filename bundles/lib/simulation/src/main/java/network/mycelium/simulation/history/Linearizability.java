package network.mycelium.simulation.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.simulation.history.Operation.Kind;
import network.mycelium.simulation.history.Operation.Outcome;

/// Checks that a history could have happened one operation after the other, each at one moment between its call and its
/// return. The search is that of Wing and Gong with Lowe's memory of what was tried ("Testing for linearizability",
/// 2017).
///
/// Keys are checked one by one, which is sound and much faster. The time grows with the operations of unknown outcome
/// on
/// one key: a dozen are fine, thirty may not end.
public final class Linearizability {
    private static final class Event {
        final Operation operation;
        final int id;
        Event matching;
        Event before;
        Event after;

        Event(Operation operation, int id) {
            this.operation = operation;
            this.id = id;
        }

        boolean isCall() {
            return matching != null;
        }

        void unlink() {
            before.after = after;
            if (after != null) {
                after.before = before;
            }
        }

        void relink() {
            before.after = this;
            if (after != null) {
                after.before = this;
            }
        }
    }

    private record Tried(BitSet done, long value) {}

    private record Step(Event call, long valueBefore) {}

    private Linearizability() {}

    /// @throws AssertionError with the operations on the first key whose history is impossible
    public static void check(List<Operation> history) {
        Map<String, List<Operation>> byKey = history.stream().collect(Collectors.groupingBy(Operation::key));
        byKey.forEach((key, operations) -> {
            if (!isLinearizable(operations)) {
                throw new AssertionError("not linearizable: "
                        + operations.stream()
                                .sorted(Comparator.comparingLong(Operation::invoked))
                                .map(Operation::toString)
                                .collect(Collectors.joining("\n", "\n", "")));
            }
        });
    }

    /// @param operations on one key, which has the value 0 before them
    public static boolean isLinearizable(List<Operation> operations) {
        // What did not happen, and reads that nobody saw, say nothing. A refused compare-and-set does: it read.
        List<Operation> telling = operations.stream()
                .filter(o -> o.outcome() == Outcome.OK
                        || o.outcome() == Outcome.UNKNOWN && o.kind() != Kind.READ
                        || o.outcome() == Outcome.FAILED && o.kind() == Kind.CAS)
                .toList();
        Event head = link(telling);
        long open = telling.stream().filter(o -> o.outcome() != Outcome.UNKNOWN).count();
        Set<Tried> tried = new HashSet<>();
        Deque<Step> steps = new ArrayDeque<>();
        var done = new BitSet(telling.size());
        long value = 0;
        Event event = head.after;
        while (open > 0) {
            if (event.isCall()) {
                Operation operation = event.operation;
                if (isPossible(operation, value)) {
                    long next = after(operation, value);
                    done.set(event.id);
                    if (tried.add(new Tried((BitSet) done.clone(), next))) {
                        steps.push(new Step(event, value));
                        value = next;
                        open -= operation.outcome() == Outcome.UNKNOWN ? 0 : 1;
                        event.unlink();
                        event.matching.unlink();
                        event = head.after;
                        continue;
                    }
                    done.clear(event.id);
                }
                event = event.after;
            } else {
                // This return waits for a call that was not placed yet: take back the last one.
                if (steps.isEmpty()) {
                    return false;
                }
                Step last = steps.pop();
                event = last.call();
                value = last.valueBefore();
                done.clear(event.id);
                open += event.operation.outcome() == Outcome.UNKNOWN ? 0 : 1;
                event.matching.relink();
                event.relink();
                event = event.after;
            }
        }
        return true;
    }

    private static boolean isPossible(Operation operation, long value) {
        return switch (operation.kind()) {
            case READ -> operation.value() == value;
            case WRITE -> true;
            case CAS ->
                operation.outcome() == Outcome.UNKNOWN
                        || (operation.outcome() == Outcome.OK) == (operation.expected() == value);
        };
    }

    private static long after(Operation operation, long value) {
        return switch (operation.kind()) {
            case READ -> value;
            case WRITE -> operation.value();
            case CAS -> operation.expected() == value ? operation.value() : value;
        };
    }

    private record Timed(long time, int order, Event event) {}

    private static Event link(List<Operation> operations) {
        List<Timed> events = new ArrayList<>();
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            var call = new Event(operation, i);
            var end = new Event(operation, i);
            call.matching = end;
            events.add(new Timed(operation.invoked(), 0, call));
            boolean known = operation.outcome() != Outcome.UNKNOWN;
            events.add(new Timed(known ? operation.returned() : Long.MAX_VALUE, 1, end));
        }
        events.sort(Comparator.comparingLong(Timed::time).thenComparingInt(Timed::order));
        var head = new Event(null, -1);
        Event last = head;
        for (Timed timed : events) {
            last.after = timed.event();
            timed.event().before = last;
            last = timed.event();
        }
        return head;
    }
}
