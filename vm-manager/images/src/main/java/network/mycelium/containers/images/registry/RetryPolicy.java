package network.mycelium.containers.images.registry;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Set;
import network.mycelium.support.rate.Backoff;

/// Decides whether and when a request to a registry is repeated.
final class RetryPolicy {
    private static final int MAX_RETRIES = 3;
    private static final Set<Integer> TRANSIENT = Set.of(408, 429, 500, 502, 503, 504);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(2));
    /// A registry that asks for a longer wait has refused the request.
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private RetryPolicy() {}

    static boolean isTransient(int status) {
        return TRANSIENT.contains(status);
    }

    /// @param retryAfter the response's `Retry-After` header: seconds, or a date
    /// @param retries how often the request was repeated already
    /// @return empty if the response is final
    static Optional<Duration> delay(int status, Optional<String> retryAfter, int retries, Instant now) {
        if (!isTransient(status) || retries >= MAX_RETRIES) {
            return Optional.empty();
        }
        return retryAfter
                .flatMap(text -> asked(text.strip(), now))
                .or(() -> Optional.of(BACKOFF.delay(retries)))
                .filter(wait -> wait.compareTo(MAX_WAIT) <= 0);
    }

    private static Optional<Duration> asked(String text, Instant now) {
        if (text.matches("\\d{1,18}")) {
            return Optional.of(Duration.ofSeconds(Long.parseLong(text)));
        }
        try {
            Instant until = DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from);
            return Optional.of(until.isAfter(now) ? Duration.between(now, until) : Duration.ZERO);
        } catch (DateTimeParseException e) {
            // RFC 9110 has the recipient ignore an invalid value.
            return Optional.empty();
        }
    }
}
