package network.mycelium.telemetry.core.exposition;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.telemetry.series.Labels;

/// The part of a line that names a series: `name{label="value"}`, or `{"dotted.name","dotted.label"="value"}`.
public final class SeriesText {
    /// Labels of one series at most, its name included.
    static final int MAX_LABELS = 64;

    private final String text;
    private final List<String> pairs = new ArrayList<>();
    private int at;

    private SeriesText(String text) {
        this.text = text;
    }

    /// @throws IllegalArgumentException if the text is invalid
    public static Labels parse(String text) {
        return new SeriesText(text).series();
    }

    /// Writes a list of labels with its braces.
    ///
    /// @param pairs names and values in turn
    public static String labels(String... pairs) {
        var text = new StringBuilder("{");
        for (int i = 0; i < pairs.length; i += 2) {
            String value = pairs[i + 1].replace("\\", "\\\\").replace("\"", "\\\"");
            text.append(i == 0 ? "" : ",").append(pairs[i]).append("=\"");
            text.append(value.replace("\n", "\\n")).append('"');
        }
        return text.append('}').toString();
    }

    private Labels series() {
        if (peek() != '{') {
            add(Labels.NAME, name("a metric name"));
        }
        if (accept('{')) {
            while (!accept('}')) {
                label();
                if (!accept(',') && peek() != '}') {
                    throw expected("a comma or }");
                }
            }
        }
        if (at < text.length()) {
            throw expected("a value");
        }
        Labels labels = Labels.of(pairs.toArray(String[]::new));
        if (labels.metric().isEmpty()) {
            throw new IllegalArgumentException("the series has no metric name");
        }
        return labels;
    }

    private void label() {
        boolean quoted = peek() == '"';
        String name = quoted ? quoted() : name("a label name");
        if (name.isEmpty()) {
            throw expected("a label name");
        } else if (accept('=')) {
            add(name, quoted());
        } else if (quoted) {
            add(Labels.NAME, name);
        } else {
            throw expected("=");
        }
    }

    private void add(String name, String value) {
        if (pairs.size() == 2 * MAX_LABELS) {
            throw new IllegalArgumentException("the series has more than " + MAX_LABELS + " labels");
        }
        // Many series share each name and most values.
        pairs.add(name.intern());
        pairs.add(value.intern());
    }

    private String name(String what) {
        int start = at;
        while (at < text.length() && isNamePart(text.charAt(at), at == start)) {
            at++;
        }
        if (at == start) {
            throw expected(what);
        }
        return text.substring(start, at);
    }

    private static boolean isNamePart(char c, boolean first) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || c == '_'
                || c == ':'
                || (!first && c >= '0' && c <= '9');
    }

    private String quoted() {
        if (!accept('"')) {
            throw expected("a value in double quotes");
        }
        var value = new StringBuilder();
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c == '"') {
                return value.toString();
            } else if (c != '\\' || at == text.length()) {
                value.append(c);
            } else {
                char escaped = text.charAt(at++);
                switch (escaped) {
                    case 'n' -> value.append('\n');
                    case '\\', '"' -> value.append(escaped);
                    // As in Prometheus: some exporters write Windows paths without escapes.
                    default -> value.append('\\').append(escaped);
                }
            }
        }
        throw expected("a closing quote");
    }

    /// The next character that is not blank; 0 at the end.
    private char peek() {
        while (at < text.length() && Exposition.isBlank(text.charAt(at))) {
            at++;
        }
        return at < text.length() ? text.charAt(at) : 0;
    }

    private boolean accept(char c) {
        boolean found = peek() == c;
        at += found ? 1 : 0;
        return found;
    }

    private IllegalArgumentException expected(String what) {
        return new IllegalArgumentException("expected %s at column %d".formatted(what, at + 1));
    }
}
