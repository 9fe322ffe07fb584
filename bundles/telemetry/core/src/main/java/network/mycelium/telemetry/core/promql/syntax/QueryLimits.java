package network.mycelium.telemetry.core.promql.syntax;

/// What one query may use.
///
/// @param maxSamples the samples in memory at once, the result included. A query may read many more.
/// @param maxSeries the series of one selector, and of the result
/// @param maxPoints the steps of a range query
/// @param timeoutMillis the time after which the caller ends a query. The engine has no clock and only names it.
public record QueryLimits(int maxSamples, int maxSeries, int maxPoints, long timeoutMillis) {
    /// Limits for a node with a small heap.
    public static final QueryLimits DEFAULT = new QueryLimits(2_000_000, 50_000, 11_000, 30_000);

    static final int MAX_LENGTH = 65_536;
    public static final int MAX_DEPTH = 200;
    public static final int MAX_SUBQUERY_STEPS = 250_000;

    /// Times within this many milliseconds of 1970 cannot overflow, whatever ranges and offsets a query adds.
    public static final long MAX_TIME = 1L << 53;

    /// @throws IllegalArgumentException if a limit is not positive
    public QueryLimits {
        if (maxSamples < 1 || maxSeries < 1 || maxPoints < 1 || timeoutMillis < 1) {
            throw new IllegalArgumentException("The limits of a query must be positive.");
        }
    }
}
