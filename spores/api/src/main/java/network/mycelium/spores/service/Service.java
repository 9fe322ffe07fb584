package network.mycelium.spores.service;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// What a bundle offers to other nodes.
///
/// @param name by which it is looked up: small letters, digits, `.` and `-`, such as `weather`
/// @param endpoint how it is spoken to: a libp2p protocol of its node, such as `/weather/1.0.0`, or a URL
/// @param attributes what tells it apart from others of its name, such as `version` or `region`
public record Service(String name, String endpoint, Map<String, String> attributes) {
    public static final int MAX_NAME = 64;
    public static final int MAX_ENDPOINT = 256;
    public static final int MAX_ATTRIBUTES = 16;
    /// Characters of a key and its value together.
    public static final int MAX_ATTRIBUTE = 256;

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]*[a-z0-9])?");

    /// Copies the attributes, in the order of their keys.
    ///
    /// @throws IllegalArgumentException if something is over its limit, or is no printable text
    public Service {
        if (name.length() > MAX_NAME || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    ("Invalid service name \"%2$s\": expected at most %1$d lowercase letters, digits,"
                                    + " . and -, with a letter or digit at each end")
                            .formatted(MAX_NAME, brief(name)));
        }
        check(name, "endpoint", endpoint, MAX_ENDPOINT);
        if (endpoint.isEmpty()) {
            throw new IllegalArgumentException("The service %s has no endpoint".formatted(name));
        }
        if (attributes.size() > MAX_ATTRIBUTES) {
            throw new IllegalArgumentException("The service %s has %d attributes; the limit is %d"
                    .formatted(name, attributes.size(), MAX_ATTRIBUTES));
        }
        for (var one : attributes.entrySet()) {
            check(name, "attribute " + brief(one.getKey()), one.getKey() + one.getValue(), MAX_ATTRIBUTE);
        }
        attributes = java.util.Collections.unmodifiableMap(new TreeMap<>(attributes));
    }

    private static void check(String service, String what, String text, int limit) {
        if (text.length() > limit || text.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "The %s of the service %s has %d characters; expected at most %d printable characters"
                            .formatted(what, service, text.length(), limit));
        }
    }

    private static String brief(String text) {
        String shown = text.codePoints()
                .filter(c -> !Character.isISOControl(c))
                .limit(MAX_NAME)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        return shown.isEmpty() ? "(empty)" : shown;
    }
}
