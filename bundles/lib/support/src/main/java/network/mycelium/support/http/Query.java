package network.mycelium.support.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// What follows the `?` of a request. Names may come more than once; mostly the first one counts.
public final class Query {
    private static final int MAX = 1_000;

    private final Map<String, List<String>> values = new LinkedHashMap<>();

    /// @param text as it stands in the request; null if there is none
    /// @throws HttpException 400 if it cannot be read
    public Query(String text) throws HttpException {
        if (text == null || text.isEmpty()) {
            return;
        }
        String[] parts = text.split("&", MAX + 1);
        if (parts.length > MAX) {
            throw new HttpException(400, "A request has %d parameters at most".formatted(MAX));
        }
        for (String part : parts) {
            int equals = part.indexOf('=');
            String name = equals < 0 ? part : part.substring(0, equals);
            String value = equals < 0 ? "" : part.substring(equals + 1);
            values.computeIfAbsent(decode(name), key -> new ArrayList<>()).add(decode(value));
        }
    }

    private static String decode(String text) throws HttpException {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, "The parameter %s is not encoded as URLs are".formatted(text));
        }
    }

    public List<String> all(String name) {
        return List.copyOf(values.getOrDefault(name, List.of()));
    }

    /// The first value of each name.
    public Map<String, String> firstValues() {
        Map<String, String> first = new LinkedHashMap<>();
        values.forEach((name, all) -> first.put(name, all.getFirst()));
        return first;
    }

    /// Without those that are empty.
    public Optional<String> text(String name) {
        return all(name).stream().findFirst().filter(value -> !value.isEmpty());
    }

    /// @param otherwise if it is not there; there without a value it is true
    public boolean flag(String name, boolean otherwise) throws HttpException {
        List<String> all = all(name);
        if (all.isEmpty()) {
            return otherwise;
        }
        return switch (all.getFirst()) {
            case "true", "1", "" -> true;
            case "false", "0" -> false;
            default -> throw new HttpException(400, "%s is true or false, not %s".formatted(name, all.getFirst()));
        };
    }

    public OptionalLong number(String name) throws HttpException {
        Optional<String> text = text(name);
        if (text.isEmpty()) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseLong(text.get()));
        } catch (NumberFormatException e) {
            throw new HttpException(400, "%s is a whole number, not %s".formatted(name, text.get()));
        }
    }
}
