package network.mycelium.kubernetes.core.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;

/// The requests that one path of an Ingress matches, as a rule of Traefik.
///
/// @param host empty for all; it may start with `*.`
/// @param path without a final slash if the match is by elements
record Route(String host, Match match, String path) {
    /// Ranks of paths are below this, so that the host decides first.
    private static final long PATH_RANKS = 1L << 24;

    /// From the lowest precedence to the highest.
    enum Match {
        DEFAULT_BACKEND,
        CHARACTERS,
        ELEMENTS,
        EXACT
    }

    static Route defaultBackend(String host) {
        return new Route(host, Match.DEFAULT_BACKEND, "");
    }

    /// @param entry an item of `http.paths`
    static Route of(String host, JsonObject entry) {
        String path = entry.text("path");
        return switch (entry.text("pathType")) {
            case "Exact" -> new Route(host, Match.EXACT, path);
            case "Prefix" -> new Route(host, Match.ELEMENTS, withoutFinalSlashes(path));
            default ->
                path.length() <= 1 ? new Route(host, Match.ELEMENTS, "") : new Route(host, Match.CHARACTERS, path);
        };
    }

    private static String withoutFinalSlashes(String path) {
        int end = path.length();
        while (end > 0 && path.charAt(end - 1) == '/') {
            end--;
        }
        return path.substring(0, end);
    }

    String rule() {
        List<String> terms = new ArrayList<>();
        if (host.startsWith("*.")) {
            terms.add(call("HostRegexp", "^[^.]+" + host.substring(1).replaceAll("[^a-z0-9]", "\\\\$0") + "$"));
        } else if (!host.isEmpty()) {
            terms.add(call("Host", host));
        }
        terms.add(
                switch (match) {
                    case EXACT -> call("Path", path);
                    case CHARACTERS -> call("PathPrefix", path);
                    case ELEMENTS, DEFAULT_BACKEND ->
                        path.isEmpty()
                                ? call("PathPrefix", "/")
                                : "(%s || %s)".formatted(call("Path", path), call("PathPrefix", path + "/"));
                });
        return String.join(" && ", terms);
    }

    /// A matcher with a Go string. Traefik also runs its file as a template, so all punctuation is escaped.
    private static String call(String matcher, String text) {
        var call = new StringBuilder(matcher).append("(\"");
        for (byte each : text.getBytes(UTF_8)) {
            if (each > 0 && (Character.isLetterOrDigit(each) || "/._-".indexOf(each) >= 0)) {
                call.append((char) each);
            } else {
                call.append("\\x").append(HexFormat.of().toHexDigits(each));
            }
        }
        return call.append("\")").toString();
    }

    /// An exact host precedes a wildcard, a longer path a shorter one, and an exact path a prefix.
    long priority() {
        long hostRank = host.isEmpty() ? 0 : host.startsWith("*.") ? 1 : 2;
        return hostRank * PATH_RANKS + (long) path.length() * Match.values().length + match.ordinal() + 1;
    }

    @Override
    public String toString() {
        return match == Match.DEFAULT_BACKEND ? "the default backend" : host + (path.isEmpty() ? "/" : path);
    }
}
