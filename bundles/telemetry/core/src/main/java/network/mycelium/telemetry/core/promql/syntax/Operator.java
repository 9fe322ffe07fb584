package network.mycelium.telemetry.core.promql.syntax;

/// The binary operators. A symbol comes before those that are its prefix.
public enum Operator {
    OR("or", 1),
    AND("and", 2),
    UNLESS("unless", 2),
    EQUAL("==", 3),
    NOT_EQUAL("!=", 3),
    AT_MOST("<=", 3),
    AT_LEAST(">=", 3),
    LESS("<", 3),
    GREATER(">", 3),
    ADD("+", 4),
    SUBTRACT("-", 4),
    MULTIPLY("*", 5),
    DIVIDE("/", 5),
    MODULO("%", 5),
    ATAN2("atan2", 5),
    POWER("^", 6);

    public final String symbol;
    public final int precedence;

    Operator(String symbol, int precedence) {
        this.symbol = symbol;
        this.precedence = precedence;
    }

    public boolean isSet() {
        return precedence < EQUAL.precedence;
    }

    public boolean compares() {
        return precedence == EQUAL.precedence;
    }

    /// The result, which for a comparison is 1 or 0.
    public double apply(double left, double right) {
        return switch (this) {
            case EQUAL -> left == right ? 1 : 0;
            case NOT_EQUAL -> left != right ? 1 : 0;
            case AT_MOST -> left <= right ? 1 : 0;
            case AT_LEAST -> left >= right ? 1 : 0;
            case LESS -> left < right ? 1 : 0;
            case GREATER -> left > right ? 1 : 0;
            case ADD -> left + right;
            case SUBTRACT -> left - right;
            case MULTIPLY -> left * right;
            case DIVIDE -> left / right;
            case MODULO -> left % right;
            case ATAN2 -> Math.atan2(left, right);
            // IEEE 754 gives 1 for these, and Java NaN.
            case POWER -> left == 1 || (left == -1 && Double.isInfinite(right)) ? 1 : Math.pow(left, right);
            case OR, AND, UNLESS -> throw new IllegalStateException(symbol + " does not apply to values.");
        };
    }
}
