package network.mycelium.telemetry.core.promql.syntax;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import network.mycelium.telemetry.series.QueryResult.Type;

/// The aggregation operators.
public enum Aggregator {
    SUM,
    AVG,
    MIN,
    MAX,
    COUNT,
    GROUP,
    STDDEV,
    STDVAR,
    TOPK,
    BOTTOMK,
    QUANTILE,
    COUNT_VALUES;

    public static Optional<Aggregator> named(String word) {
        return Arrays.stream(values())
                .filter(operator -> operator.name().equalsIgnoreCase(word))
                .findFirst();
    }

    public boolean ranks() {
        return this == TOPK || this == BOTTOMK;
    }

    public List<Type> parameters() {
        return switch (this) {
            case TOPK, BOTTOMK, QUANTILE -> List.of(Type.SCALAR, Type.VECTOR);
            case COUNT_VALUES -> List.of(Type.STRING, Type.VECTOR);
            default -> List.of(Type.VECTOR);
        };
    }
}
