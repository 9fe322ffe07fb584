package network.mycelium.telemetry.core.promql;

import static network.mycelium.telemetry.series.QueryResult.Type.MATRIX;
import static network.mycelium.telemetry.series.QueryResult.Type.SCALAR;
import static network.mycelium.telemetry.series.QueryResult.Type.STRING;
import static network.mycelium.telemetry.series.QueryResult.Type.VECTOR;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.telemetry.series.QueryResult.Type;

/// The types of a function. If it takes more arguments than it has parameters, the last parameter repeats.
record Signature(Type result, List<Type> parameters, int least, int most) {
    private static final Set<String> EXPERIMENTAL = Set.of(
            "double_exponential_smoothing",
            "holt_winters",
            "info",
            "limitk",
            "limit_ratio",
            "mad_over_time",
            "sort_by_label",
            "sort_by_label_desc");

    static Signature of(Type result, List<Type> parameters) {
        return new Signature(result, parameters, parameters.size(), parameters.size());
    }

    private static Signature vector(Type... parameters) {
        return of(VECTOR, List.of(parameters));
    }

    static boolean isExperimental(String name) {
        return EXPERIMENTAL.contains(name);
    }

    static Optional<Signature> find(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "time", "pi" -> of(SCALAR, List.of());
                    case "scalar" -> of(SCALAR, List.of(VECTOR));
                    case "vector" -> vector(SCALAR);
                    case "absent", "sort", "sort_desc", "timestamp" -> vector(VECTOR);
                    case "absent_over_time" -> vector(MATRIX);
                    case "clamp" -> vector(VECTOR, SCALAR, SCALAR);
                    case "clamp_min", "clamp_max" -> vector(VECTOR, SCALAR);
                    case "round" -> new Signature(VECTOR, List.of(VECTOR, SCALAR), 1, 2);
                    case "histogram_quantile" -> vector(SCALAR, VECTOR);
                    case "histogram_fraction" -> vector(SCALAR, SCALAR, VECTOR);
                    case "label_replace" -> vector(VECTOR, STRING, STRING, STRING, STRING);
                    case "label_join" -> new Signature(VECTOR, List.of(VECTOR, STRING), 3, Integer.MAX_VALUE);
                    case "predict_linear" -> vector(MATRIX, SCALAR);
                    case "quantile_over_time" -> vector(SCALAR, MATRIX);
                    case String _
                    when ValueFunctions.CALENDAR.containsKey(name) -> new Signature(VECTOR, List.of(VECTOR), 0, 1);
                    case String _ when ValueFunctions.MATH.containsKey(name) -> vector(VECTOR);
                    case String _ when Histograms.NATIVE_ONLY.contains(name) -> vector(VECTOR);
                    case String _ when RangeFunctions.PLAIN.containsKey(name) -> vector(MATRIX);
                    default -> null;
                });
    }

    Type parameter(int index) {
        return parameters.get(Math.min(index, parameters.size() - 1));
    }
}
