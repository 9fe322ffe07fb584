package network.mycelium.telemetry.provider.prometheus;

import network.mycelium.telemetry.series.QueryException;

/// A request that is answered with an error. The message is for the client.
final class RequestRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    final int status;

    RequestRefusal(int status, String message) {
        super(message);
        this.status = status;
    }

    RequestRefusal(int status, String message, Throwable cause) {
        super(message, cause);
        this.status = status;
    }

    static RequestRefusal of(QueryException failure) {
        int status = switch (failure.kind()) {
            case INVALID -> 400;
            case EXECUTION, LIMIT -> 422;
            case TIMEOUT -> 503;
        };
        return new RequestRefusal(status, failure.getMessage(), failure);
    }

    /// Prometheus's name for the kind of error.
    String type() {
        return switch (status) {
            case 404 -> "not_found";
            case 422 -> "execution";
            case 503 -> getCause() instanceof QueryException ? "timeout" : "unavailable";
            default -> "bad_data";
        };
    }
}
