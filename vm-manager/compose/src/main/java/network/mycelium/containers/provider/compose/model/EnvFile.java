package network.mycelium.containers.provider.compose.model;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads files of variables. A name without a value takes the caller's value, or is left out. Errors name the line but
/// do not quote it.
public final class EnvFile {
    private static final Pattern BLANK = Pattern.compile("\\s+|#.*");
    private static final Pattern KEY =
            Pattern.compile("(?:export\\h+)?([\\p{L}\\p{N}_.\\[\\]-]+)\\h*(?:([=:])\\h*|$)", Pattern.MULTILINE);
    private static final Pattern ESCAPE = Pattern.compile("\\\\([abfnrtv$\\\\]|0[0-3][0-7]{2})");
    private static final String ESCAPED = "abfnrtv\\";
    private static final String MEANT = "\007\b\f\n\r\t\013\\";

    private final String file;
    private final String text;
    private int at;
    private int line = 1;

    private EnvFile(String file, String text) {
        this.file = file;
        this.text = text.replace("\r\n", "\n");
    }

    /// The format of `docker run --env-file`: a value is the rest of its line, quotes included.
    ///
    /// @param outer gives null for a variable that the caller has not set
    public static Map<String, Node> raw(String file, String text, Function<String, String> outer) {
        Map<String, Node> all = new LinkedHashMap<>();
        int number = 0;
        for (String line : text.lines().map(String::stripLeading).toList()) {
            var position = new Node(file, ++number, "", "", null);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] parts = line.split("=", 2);
            if (!parts[0].matches("\\S+")) {
                throw position.fault("expected NAME=VALUE, without spaces in the name");
            }
            String value = parts.length < 2 ? outer.apply(parts[0]) : parts[1];
            if (value != null) {
                all.put(parts[0], position.with(value));
            }
        }
        return all;
    }

    /// The format of Compose, with quotes, comments, `export` and variables.
    static Map<String, Node> dotenv(
            String file, String text, Function<String, String> outer, Consumer<String> warnings) {
        return new EnvFile(file, text).read(outer, warnings);
    }

    private Map<String, Node> read(Function<String, String> outer, Consumer<String> warnings) {
        Map<String, Node> all = new LinkedHashMap<>();
        Function<String, String> known = name -> Optional.ofNullable(outer.apply(name))
                .orElseGet(() -> all.containsKey(name) ? all.get(name).text() : null);
        while (at < text.length()) {
            Matcher blank = BLANK.matcher(text).region(at, text.length());
            if (blank.lookingAt()) {
                moveTo(blank.end());
                continue;
            }
            var position = new Node(file, line, "", "", null);
            Matcher key = KEY.matcher(text).region(at, text.length());
            if (!key.lookingAt()) {
                throw position.fault("expected NAME=VALUE");
            }
            moveTo(key.end());
            var template = new Template(known, name -> warnings.accept(position.about(ComposeLoader.unset(name))));
            try {
                String value = key.group(2) == null ? outer.apply(key.group(1)) : value(template);
                if (value != null) {
                    all.put(key.group(1), position.with(value));
                }
            } catch (IllegalArgumentException e) {
                throw position.fault(e.getMessage());
            }
        }
        return all;
    }

    private void moveTo(int end) {
        for (; at < end; at++) {
            line += text.charAt(at) == '\n' ? 1 : 0;
        }
    }

    private String value(Template template) {
        if (text.startsWith("'", at)) {
            return quoted('\'');
        }
        if (text.startsWith("\"", at)) {
            return template.expand(ESCAPE.matcher(quoted('"'))
                    .replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape.group(1)))));
        }
        int end = text.indexOf('\n', at);
        String value = text.substring(at, end < 0 ? text.length() : end);
        moveTo(at + value.length());
        return template.expand(value.split(" #", 2)[0].stripTrailing());
    }

    private String quoted(char quote) {
        var value = new StringBuilder();
        for (int i = at + 1; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == quote) {
                moveTo(i + 1);
                return value.toString();
            }
            if (c == '\\' && i + 1 < text.length()) {
                c = text.charAt(++i);
                value.append(c == quote ? "" : "\\");
            }
            value.append(c);
        }
        throw new IllegalArgumentException("the closing quote is missing");
    }

    private static String unescaped(String escape) {
        if (escape.equals("$")) {
            return "$$";
        }
        return Character.toString(
                escape.length() > 1 ? Integer.parseInt(escape, 8) : MEANT.charAt(ESCAPED.indexOf(escape)));
    }
}
