package network.mycelium.nat.relay;

import java.util.Arrays;

/// The status codes of the hop and stop protocols.
enum RelayStatus {
    UNKNOWN(0, "it sent an unknown status"),
    OK(100, "ok"),
    RESERVATION_REFUSED(200, "it has no free reservation"),
    RESOURCE_LIMIT_EXCEEDED(201, "it is at its limit"),
    PERMISSION_DENIED(202, "it denies permission"),
    CONNECTION_FAILED(203, "it cannot reach the peer"),
    NO_RESERVATION(204, "the peer has no reservation there"),
    MALFORMED_MESSAGE(400, "it takes the request for malformed"),
    UNEXPECTED_MESSAGE(401, "it did not expect the request");

    private final int code;
    private final String reason;

    RelayStatus(int code, String reason) {
        this.code = code;
        this.reason = reason;
    }

    static RelayStatus of(long code) {
        return Arrays.stream(values()).filter(s -> s.code == code).findFirst().orElse(UNKNOWN);
    }

    int code() {
        return code;
    }

    /// Why a relay refused, for people.
    String reason() {
        return reason;
    }
}
