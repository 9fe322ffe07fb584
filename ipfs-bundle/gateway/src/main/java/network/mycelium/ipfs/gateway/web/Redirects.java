package network.mycelium.ipfs.gateway.web;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.ipfs.core.ipld.NameBytes;

/// The rules of a site's `_redirects` file (ipfs/specs: web-redirects-file).
final class Redirects {
    static final String FILE = "_redirects";
    static final int MAX_BYTES = 64 << 10;

    /// Placeholders may repeat, so a short rule could make a target of any length.
    private static final int MAX_TARGET = 16 << 10;

    private static final Set<String> STATUSES = Set.of("200", "301", "302", "303", "307", "308", "404", "410", "451");
    private static final Pattern PLACEHOLDER = Pattern.compile(":\\w+");
    private static final Pattern ABSOLUTE = Pattern.compile("(https?|ipfs|ipns)://.+");
    private static final String SPLAT = ":splat";

    /// What to do for a path.
    ///
    /// @param to a path of the site or a URL, percent-encoded
    record Match(String to, int status) {
        boolean isRedirect() {
            return status / 100 == 3;
        }

        /// The target with the client's query, whose parameters replace the rule's of the same name.
        String location(Optional<String> query) {
            if (query.isEmpty() || query.get().isEmpty()) {
                return to;
            }
            String[] anchor = to.split("#", 2);
            String[] target = anchor[0].split("\\?", 2);
            Set<String> given =
                    Arrays.stream(query.get().split("&")).map(Match::key).collect(Collectors.toSet());
            Stream<String> kept = Arrays.stream(target.length == 2 ? target[1].split("&") : new String[0])
                    .filter(pair -> !given.contains(key(pair)));
            return Stream.concat(kept, query.stream())
                    .collect(Collectors.joining("&", target[0] + "?", anchor.length == 2 ? "#" + anchor[1] : ""));
        }

        private static String key(String pair) {
            return NameBytes.fromUrl(pair.split("=", 2)[0]);
        }
    }

    /// @param from the segments before any asterisk
    /// @param splat what stands before the asterisk in the last segment, if there is one
    private record Rule(List<String> from, Optional<String> splat, String to, int status) {}

    private final List<Rule> rules = new ArrayList<>();

    /// @throws IllegalArgumentException naming the first invalid line
    Redirects(String text) {
        List<String> lines = text.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                    rules.add(rule(lines.get(i).split("\\s+")));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line %d: %s".formatted(i + 1, e.getMessage()), e);
            }
        }
    }

    private static Rule rule(String[] words) {
        require(words.length == 2 || words.length == 3, "expected `from to [status]`");
        String status = words.length == 3 ? words[2] : "301";
        require(!status.endsWith("!"), "forced redirects (or \"shadowing\") are not supported");
        require(STATUSES.contains(status), "unsupported redirect status " + status);
        String from = words[0];
        String to = words[1];
        require(from.startsWith("/"), "`from` must begin with /");
        require(
                to.startsWith("/")
                        || (status.startsWith("3") && ABSOLUTE.matcher(to).matches()),
                "`to` must begin with /, or be a URL in a redirect");
        int star = from.indexOf('*');
        require(star < 0 || star == from.length() - 1, "`from` may have one *, at its end");
        int slash = star < 0 ? from.length() : from.lastIndexOf('/');
        List<String> names = Route.names(from.substring(0, slash));
        Set<String> placeholders = new HashSet<>(star < 0 ? Set.of() : Set.of(SPLAT));
        names.forEach(
                name -> require(!name.startsWith(":") || placeholders.add(name), "duplicate placeholder " + name));
        Optional<String> splat =
                star < 0 ? Optional.empty() : Optional.of(NameBytes.fromUrl(from.substring(slash + 1, star)));
        return new Rule(names, splat, Urls.of(to), Integer.parseInt(status));
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /// Applies the first rule that matches the decoded segments of a path.
    ///
    /// @throws IllegalArgumentException if the target is too long
    Optional<Match> match(List<String> names) {
        return rules.stream()
                .flatMap(rule ->
                        values(rule, names).map(values -> new Match(fill(rule.to(), values), rule.status())).stream())
                .findFirst();
    }

    private static Optional<Map<String, String>> values(Rule rule, List<String> names) {
        int fixed = rule.from().size();
        if (rule.splat().isPresent() ? names.size() < fixed : names.size() != fixed) {
            return Optional.empty();
        }
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < fixed; i++) {
            String wanted = rule.from().get(i);
            if (wanted.startsWith(":")) {
                values.put(wanted, NameBytes.toUrl(names.get(i)));
            } else if (!wanted.equals(names.get(i))) {
                return Optional.empty();
            }
        }
        if (rule.splat().isPresent()) {
            String rest = names.stream().skip(fixed).map(NameBytes::toUrl).collect(Collectors.joining("/"));
            String prefix = NameBytes.toUrl(rule.splat().get());
            if (!rest.startsWith(prefix)) {
                return Optional.empty();
            }
            values.put(SPLAT, rest.substring(prefix.length()));
        }
        return Optional.of(values);
    }

    private static String fill(String to, Map<String, String> values) {
        var out = new StringBuilder();
        Matcher placeholders = PLACEHOLDER.matcher(to);
        while (placeholders.find()) {
            placeholders.appendReplacement(
                    out, Matcher.quoteReplacement(values.getOrDefault(placeholders.group(), placeholders.group())));
            require(out.length() <= MAX_TARGET, "the target of a rule is too long");
        }
        String filled = placeholders.appendTail(out).toString();
        // A value must not turn a path into `//host`.
        return to.startsWith("//") ? filled : filled.replaceFirst("^/+", "/");
    }
}
