package network.mycelium.telemetry.core.promql.syntax;

import java.util.List;
import java.util.Set;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryResult.Type;

/// A parsed expression whose types are checked.
public sealed interface Expr {
    Type type();

    default List<Expr> children() {
        return List.of();
    }

    static String describe(Type type) {
        return switch (type) {
            case SCALAR -> "a scalar";
            case VECTOR -> "an instant vector";
            case MATRIX -> "a range vector";
            case STRING -> "a string";
        };
    }

    /// What the modifier `@` names.
    enum Anchor {
        NONE,
        TIME,
        START,
        END
    }

    /// The modifiers `@` and `offset`, in milliseconds.
    record Shift(Anchor anchor, long time, long offset) {
        public static final Shift NONE = new Shift(Anchor.NONE, 0, 0);
    }

    /// The labels of `by` and `on`, or those that `without` and `ignoring` exclude.
    record Grouping(boolean only, Set<String> names) {
        public Labels key(Labels labels) {
            return labels.filter(only ? names::contains : name -> !names.contains(name) && !name.equals(Labels.NAME));
        }
    }

    /// The side of a binary operator that may have several series for one of the other side.
    enum Many {
        NEITHER,
        LEFT,
        RIGHT
    }

    /// @param copied the labels that `group_left` or `group_right` takes from the side with one series
    record Matching(Grouping grouping, Many many, Set<String> copied) {}

    record Constant(double value) implements Expr {
        @Override
        public Type type() {
            return Type.SCALAR;
        }
    }

    record Text(String value) implements Expr {
        @Override
        public Type type() {
            return Type.STRING;
        }
    }

    record Selector(List<LabelMatcher> matchers, Shift shift) implements Expr {
        @Override
        public Type type() {
            return Type.VECTOR;
        }
    }

    /// A range vector.
    sealed interface Ranged extends Expr {
        long range();

        Shift shift();

        @Override
        default Type type() {
            return Type.MATRIX;
        }
    }

    record RangeSelector(Selector selector, long range) implements Ranged {
        @Override
        public Shift shift() {
            return selector.shift();
        }

        @Override
        public List<Expr> children() {
            return List.of(selector);
        }
    }

    record Subquery(Expr inner, long range, long step, Shift shift) implements Ranged {
        @Override
        public List<Expr> children() {
            return List.of(inner);
        }
    }

    record Negation(Type type, Expr operand) implements Expr {
        @Override
        public List<Expr> children() {
            return List.of(operand);
        }
    }

    record Binary(Type type, Operator operator, Expr left, Expr right, boolean bool, Matching matching)
            implements Expr {
        @Override
        public List<Expr> children() {
            return List.of(left, right);
        }
    }

    /// @param children the arguments
    record Call(Type type, String name, List<Expr> children) implements Expr {
        public Expr argument(int index) {
            return children.get(index);
        }

        public String text(int index) {
            return ((Text) children.get(index)).value();
        }
    }

    /// @param children the parameter, if the operator has one, and the input
    record Aggregate(Aggregator operator, Grouping grouping, List<Expr> children) implements Expr {
        @Override
        public Type type() {
            return Type.VECTOR;
        }

        public Expr parameter() {
            return children.getFirst();
        }

        public Expr input() {
            return children.getLast();
        }
    }
}
