package network.mycelium.federation.core;

import java.util.regex.Pattern;

/// Checks the names and IDs in documents. Each method returns its argument, or throws [IllegalArgumentException].
public final class Names {
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final Pattern NETWORK = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern NONCE = Pattern.compile("[0-9a-f]{32}");
    private static final int MAX_PRINTED = 200;

    private Names() {}

    /// A DNS label.
    ///
    /// @param what such as `namespace`, for the error
    public static String label(String what, String text) {
        return require(LABEL, what, text, "at most 63 lowercase letters, digits and -");
    }

    /// `NAME.NAMESPACE`.
    public static String service(String text) {
        int dot = text.indexOf('.');
        label("service name", dot < 0 ? text : text.substring(0, dot));
        label("namespace", dot < 0 ? "" : text.substring(dot + 1));
        return text;
    }

    public static String network(String text) {
        return require(NETWORK, "network ID", text, "64 hexadecimal digits");
    }

    public static String nonce(String text) {
        return require(NONCE, "nonce", text, "32 hexadecimal digits");
    }

    /// Another network's text as one short line without control characters.
    public static String printable(String text) {
        return text.codePoints()
                .limit(MAX_PRINTED)
                .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.FORMAT ? '?' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static String require(Pattern pattern, String what, String text, String expected) {
        if (!pattern.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "Invalid %s \"%s\": expected %s.".formatted(what, printable(text), expected));
        }
        return text;
    }
}
