package network.mycelium.telemetry.core.promql;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.telemetry.core.promql.syntax.Expr;
import network.mycelium.telemetry.core.promql.syntax.Operator;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;
import network.mycelium.telemetry.series.QueryResult.Type;

/// Evaluates a binary operator. One side stays in memory, and the other passes by series by series.
record BinaryOperation(Evaluator evaluator, Expr.Binary binary, Grid grid) {
    /// The series on the side that may have only one for each key and step.
    private static final class Partners {
        final List<Row> rows = new ArrayList<>(1);
        final BitSet steps = new BitSet(0);
    }

    void evaluate(Consumer<Row> out) {
        if (binary.operator() == Operator.OR) {
            union(out);
        } else if (binary.operator().isSet()) {
            Groups<BitSet> right = steps(binary.right(), _ -> {});
            filter(binary.left(), right, binary.operator() == Operator.AND, out);
        } else if (binary.right().type() == Type.SCALAR) {
            double[] right = evaluator.scalar(binary.right(), grid);
            withScalar(binary.left(), (value, i) -> apply(value, right[i], value), out);
        } else if (binary.left().type() == Type.SCALAR) {
            double[] left = evaluator.scalar(binary.left(), grid);
            withScalar(binary.right(), (value, i) -> apply(left[i], value, value), out);
        } else {
            match(out);
        }
    }

    private boolean filters() {
        return binary.operator().compares() && !binary.bool();
    }

    /// @param kept the result of a filter whose comparison holds
    private double apply(double left, double right, double kept) {
        double result = binary.operator().apply(left, right);
        if (!filters()) {
            return result;
        }
        return result == 1 ? kept : Row.ABSENT;
    }

    private void withScalar(Expr input, Evaluator.Mapping mapping, Consumer<Row> out) {
        evaluator.rows(input, grid, row -> {
            Evaluator.replace(row, mapping);
            out.accept(filters() ? row : row.derive());
        });
    }

    private Labels key(Row row) {
        return binary.matching().grouping().key(row.resultLabels());
    }

    private void union(Consumer<Row> out) {
        filter(binary.right(), steps(binary.left(), out), false, out);
    }

    /// The steps at which each key has a value. It passes the rows to `out`.
    private Groups<BitSet> steps(Expr input, Consumer<Row> out) {
        var steps = new Groups<BitSet>(evaluator.query);
        evaluator.rows(input, grid, row -> {
            row.mark(steps(steps, key(row)));
            out.accept(row);
        });
        return steps;
    }

    private BitSet steps(Groups<BitSet> steps, Labels key) {
        return steps.get(key, Math.ceilDiv(grid.size(), Long.SIZE), BitSet::new);
    }

    /// Keeps the values at the steps that the other side has, or else at those that it lacks.
    private void filter(Expr input, Groups<BitSet> other, boolean shared, Consumer<Row> out) {
        evaluator.rows(input, grid, row -> {
            BitSet steps = other.find(key(row)).orElseGet(BitSet::new);
            Evaluator.replace(row, (value, i) -> steps.get(i) == shared ? value : Row.ABSENT);
            out.accept(row);
        });
        other.clear();
    }

    private boolean swapped() {
        return binary.matching().many() == Expr.Many.RIGHT;
    }

    private void match(Consumer<Row> out) {
        var partners = new Groups<Partners>(evaluator.query);
        Labels[] ambiguous = new Labels[grid.size()];
        evaluator.rows(swapped() ? binary.left() : binary.right(), grid, row -> keep(row, partners, ambiguous));
        var matched = new Groups<BitSet>(evaluator.query);
        evaluator.rows(swapped() ? binary.right() : binary.left(), grid, row -> {
            checkUnambiguous(row, ambiguous);
            Labels key = key(row);
            for (Row partner : partners.find(key).map(found -> found.rows).orElse(List.of())) {
                Row result = combine(row, partner);
                boolean oneToOne = binary.matching().many() == Expr.Many.NEITHER;
                checkFirst(result, steps(matched, oneToOne ? key : result.labels()), key);
                out.accept(result);
            }
        });
        partners.clear();
        matched.clear();
    }

    /// @param ambiguous receives, for each step, a key that several series have
    private void keep(Row row, Groups<Partners> partners, Labels[] ambiguous) {
        Labels key = key(row);
        Partners group = partners.get(key, 0, Partners::new);
        partners.hold(grid.size());
        group.rows.add(row);
        for (int i = 0; i < grid.size(); i++) {
            if (Row.isPresent(row.values()[i])) {
                ambiguous[i] = group.steps.get(i) ? key : ambiguous[i];
                group.steps.set(i);
            }
        }
    }

    private void checkUnambiguous(Row row, Labels[] ambiguous) {
        for (int i = 0; i < ambiguous.length; i++) {
            if (ambiguous[i] != null && Row.isPresent(row.values()[i])) {
                throw new QueryException(
                        Kind.EXECUTION,
                        ("Several series on the %s of \"%s\" match %s, but many-to-many matching is not allowed."
                                        + " Match on more labels, or aggregate that side.")
                                .formatted(swapped() ? "left" : "right", binary.operator().symbol, ambiguous[i]));
            }
        }
    }

    private void checkFirst(Row result, BitSet used, Labels key) {
        for (int i = used.nextSetBit(0); i >= 0; i = used.nextSetBit(i + 1)) {
            if (!Row.isPresent(result.values()[i])) {
                continue;
            }
            if (binary.matching().many() != Expr.Many.NEITHER) {
                throw Row.duplicate(result.labels());
            }
            throw new QueryException(
                    Kind.EXECUTION,
                    "Several series on the left of \"%s\" match %s. Add group_left, or match on more labels."
                            .formatted(binary.operator().symbol, key));
        }
        result.mark(used);
    }

    private Row combine(Row row, Row partner) {
        double[] left = (swapped() ? partner : row).values();
        double[] right = (swapped() ? row : partner).values();
        double[] values = new double[grid.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] =
                    Row.isPresent(left[i]) && Row.isPresent(right[i]) ? apply(left[i], right[i], left[i]) : Row.ABSENT;
        }
        return new Row(labels(row, partner), false, values);
    }

    private Labels labels(Row row, Row partner) {
        Expr.Matching matching = binary.matching();
        Labels labels = filters() ? row.resultLabels() : row.labels().without(Labels.NAME);
        if (matching.many() == Expr.Many.NEITHER) {
            Expr.Grouping grouping = matching.grouping();
            return labels.filter(name -> grouping.names().contains(name) == grouping.only());
        }
        for (String name : matching.copied()) {
            labels = labels.with(name, partner.resultLabels().get(name));
        }
        return labels;
    }
}
