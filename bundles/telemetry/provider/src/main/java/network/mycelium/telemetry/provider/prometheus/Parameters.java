package network.mycelium.telemetry.provider.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.series.QueryException;

/// The parameters of a request. It remembers which were read, so that the answer can name the others.
final class Parameters {
    /// Clients write "for ever" as times near the limits of 64 bits. They are cut to this many seconds.
    private static final double MAX_SECONDS = 9e12;

    private final Map<String, List<String>> values = new LinkedHashMap<>();
    private final Set<String> read = new HashSet<>();

    /// @param form URL-encoded, such as `query=up&time=5`
    Parameters(String form) {
        for (String pair : form.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2 && !parts[1].isEmpty()) {
                values.computeIfAbsent(decode(parts[0]), _ -> new ArrayList<>()).add(decode(parts[1]));
            }
        }
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            throw new RequestRefusal(400, "A parameter has an invalid escape. Write a percent sign as %25.", e);
        }
    }

    List<String> all(String name) {
        read.add(name);
        return values.getOrDefault(name, List.of());
    }

    Optional<String> text(String name) {
        return all(name).stream().findFirst();
    }

    static Supplier<RequestRefusal> missing(String name) {
        return () -> new RequestRefusal(400, "The parameter " + name + " is missing.");
    }

    /// Milliseconds since 1970, from seconds or RFC 3339.
    Optional<Long> time(String name) {
        return text(name).map(text -> {
            if (text.matches("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?")) {
                return millis(Double.parseDouble(text));
            }
            try {
                OffsetDateTime time = OffsetDateTime.parse(text);
                return millis((double) time.toEpochSecond()) + time.getNano() / 1_000_000;
            } catch (DateTimeParseException e) {
                throw new RequestRefusal(
                        400, invalid(name, "seconds since 1970, or a time like 2026-01-31T12:00:00Z"), e);
            }
        });
    }

    private static long millis(double seconds) {
        return Math.round(Math.clamp(seconds, -MAX_SECONDS, MAX_SECONDS) * 1000);
    }

    /// Milliseconds, from seconds or a duration.
    Optional<Long> duration(String name) {
        try {
            return text(name).map(PromQl::duration);
        } catch (QueryException e) {
            throw new RequestRefusal(400, invalid(name, "seconds, or a duration like 1m30s"), e);
        }
    }

    /// The most results that the client wants.
    int limit() {
        String text = text("limit").orElse("0");
        if (!text.matches("\\d{1,18}")) {
            throw new RequestRefusal(400, invalid("limit", "a count, or 0 for no limit"));
        }
        long limit = Long.parseLong(text);
        return limit == 0 ? Integer.MAX_VALUE : Math.clamp(limit, 1, Integer.MAX_VALUE);
    }

    private static String invalid(String name, String form) {
        return "The parameter %s is invalid. It takes %s.".formatted(name, form);
    }

    List<String> unread() {
        return values.keySet().stream().filter(name -> !read.contains(name)).toList();
    }
}
