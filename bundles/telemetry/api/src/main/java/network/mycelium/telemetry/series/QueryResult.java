package network.mycelium.telemetry.series;

import java.util.List;

/// The answer to a PromQL query.
///
/// @param series for a scalar, one series without labels; for a vector, series with one sample each
/// @param text the value of a string; otherwise empty
/// @param warnings sentences about a result that may mislead
/// @param missing the names of the members whose series are absent or incomplete, because neither they nor a replica
///     answered
public record QueryResult(Type type, List<Series> series, String text, List<String> warnings, List<String> missing) {
    /// PromQL's value types. A range query gives a matrix.
    public enum Type {
        SCALAR,
        VECTOR,
        MATRIX,
        STRING
    }

    /// Copies the lists.
    public QueryResult {
        series = List.copyOf(series);
        warnings = List.copyOf(warnings);
        missing = List.copyOf(missing);
    }
}
