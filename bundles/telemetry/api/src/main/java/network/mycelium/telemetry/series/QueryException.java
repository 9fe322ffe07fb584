package network.mycelium.telemetry.series;

/// A query failed. The message says what is wrong, where, and what to do.
public final class QueryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// Why a query failed.
    public enum Kind {
        /// The text or a parameter is invalid.
        INVALID,
        /// The query does not fit the data, as in a many-to-many match.
        EXECUTION,
        /// The query is too large. The message names the limit.
        LIMIT,
        /// The query took too long. The message names the limit.
        TIMEOUT
    }

    private final Kind kind;

    /// A failure without a cause.
    public QueryException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /// A failure that another exception caused.
    public QueryException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /// Why the query failed.
    public Kind kind() {
        return kind;
    }
}
