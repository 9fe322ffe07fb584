package network.mycelium.support.http;

import java.time.Duration;

/// The limits for a server's clients. A client that exceeds them is refused or disconnected; others are not affected.
///
/// @param requests served at once; one more is answered with 429
/// @param head how long a client may take to say what it wants
/// @param stall how long a client may take for 64 KiB of an answer
/// @param url characters of a request's target; a longer one is answered with 414
public record HttpLimits(int requests, Duration head, Duration stall, int url) {
    public static final HttpLimits DEFAULT =
            new HttpLimits(1_024, Duration.ofSeconds(10), Duration.ofSeconds(30), 8 << 10);

    public HttpLimits {
        if (requests < 1 || url < 64 || !head.isPositive() || !stall.isPositive()) {
            throw new IllegalArgumentException(
                    "A server needs room for a request, and time for it, not %d requests, %s, %s, %d characters"
                            .formatted(requests, head, stall, url));
        }
    }
}
