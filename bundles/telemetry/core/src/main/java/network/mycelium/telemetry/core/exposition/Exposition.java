package network.mycelium.telemetry.core.exposition;

import java.io.IOException;
import java.io.Reader;
import java.util.Locale;

/// Reads the [text format](https://prometheus.io/docs/instrumenting/exposition_formats/) of Prometheus or OpenMetrics
/// line by line, so that a reading beyond a limit ends early. It skips metadata and exemplars.
public final class Exposition {
    /// Characters of a line with a sample at most.
    public static final int MAX_LINE = 16_384;

    private static final int EXACT_DIGITS = 15;

    /// The formats differ in the unit of timestamps, and OpenMetrics marks its end.
    public enum Format {
        PROMETHEUS,
        OPEN_METRICS;

        /// The format of a `Content-Type`. Many exporters send none, or a wrong one.
        public static Format of(String contentType) {
            boolean open = contentType.toLowerCase(Locale.ROOT).contains("application/openmetrics-text");
            return open ? OPEN_METRICS : PROMETHEUS;
        }
    }

    private final Format format;
    private final SeriesTable table;
    private final StringBuilder line = new StringBuilder();
    private int number = 1;
    private int at;
    private boolean ended;

    private Exposition(Format format, SeriesTable table) {
        this.format = format;
        this.table = table;
    }

    /// Puts each sample into a table.
    ///
    /// @throws IOException if the reader fails, or a line is invalid or beyond a limit; the message names the line
    public static void read(Reader in, Format format, SeriesTable table) throws IOException {
        var exposition = new Exposition(format, table);
        try {
            exposition.lines(in);
        } catch (IllegalArgumentException e) {
            throw new IOException("line %d: %s".formatted(exposition.number, e.getMessage()), e);
        }
    }

    private void lines(Reader in) throws IOException {
        char[] buffer = new char[2048];
        for (int size = in.read(buffer); size >= 0; size = in.read(buffer)) {
            int start = 0;
            for (int i = 0; i < size; i++) {
                if (buffer[i] == '\n') {
                    append(buffer, start, i);
                    endLine();
                    start = i + 1;
                }
            }
            append(buffer, start, size);
        }
        endLine();
        if (format == Format.OPEN_METRICS && !ended) {
            throw new IOException("the response is incomplete: OpenMetrics ends with # EOF");
        }
    }

    private void append(char[] buffer, int from, int to) {
        line.append(buffer, from, to - from);
        if (line.length() > MAX_LINE) {
            if (line.charAt(0) != '#') {
                throw new IllegalArgumentException("the line exceeds the limit of " + MAX_LINE + " characters");
            }
            line.setLength(MAX_LINE);
        }
    }

    private void endLine() {
        at = number == 1 && !line.isEmpty() && line.charAt(0) == '\uFEFF' ? 1 : 0;
        if (skipBlanks()) {
            if (line.charAt(at) == '#') {
                ended = line.indexOf("# EOF") == at;
            } else {
                ended = false;
                sample();
            }
        }
        line.setLength(0);
        number++;
    }

    private void sample() {
        String series = series();
        if (!skipBlanks()) {
            throw new IllegalArgumentException("expected a metric name and a value");
        }
        double value = number("value");
        if (!hasField()) {
            table.put(series, value);
            return;
        }
        double time = number("timestamp") * (format == Format.OPEN_METRICS ? 1000 : 1);
        if (!Double.isFinite(time) || hasField()) {
            throw new IllegalArgumentException("expected only a timestamp after the value");
        }
        table.put(series, Math.round(time), value);
    }

    /// Only finds the end of the series. The table parses it once, when it is new.
    private String series() {
        int start = at;
        while (at < line.length() && line.charAt(at) != '{' && !isBlank(line.charAt(at))) {
            at++;
        }
        int nameEnd = at;
        if (!skipBlanks() || line.charAt(at) != '{') {
            return line.substring(start, nameEnd);
        }
        boolean quoted = false;
        while (at < line.length()) {
            char c = line.charAt(at++);
            if (c == '}' && !quoted) {
                return line.substring(start, at);
            }
            quoted ^= c == '"';
            at += quoted && c == '\\' ? 1 : 0;
        }
        throw new IllegalArgumentException("expected " + (quoted ? "a closing quote" : "}"));
    }

    /// An exemplar begins with `#`.
    private boolean hasField() {
        return skipBlanks() && line.charAt(at) != '#';
    }

    /// Whether anything follows the blanks.
    private boolean skipBlanks() {
        while (at < line.length() && isBlank(line.charAt(at))) {
            at++;
        }
        return at < line.length();
    }

    static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\r';
    }

    private double number(String what) {
        int start = at;
        long whole = 0;
        boolean digits = true;
        boolean decimal = true;
        for (; at < line.length() && !isBlank(line.charAt(at)); at++) {
            char c = line.charAt(at);
            boolean digit = c >= '0' && c <= '9';
            digits &= digit;
            decimal &= digit || "+-.eE".indexOf(c) >= 0;
            whole = 10 * whole + (c - '0');
        }
        if (digits && at - start <= EXACT_DIGITS) {
            return (double) whole;
        }
        String text = line.substring(start, at);
        try {
            return decimal ? Double.parseDouble(text) : special(text);
        } catch (NumberFormatException e) {
            String shown = text.length() > 40 ? text.substring(0, 40) + "…" : text;
            throw new IllegalArgumentException("invalid %s \"%s\": expected a number".formatted(what, shown), e);
        }
    }

    private static double special(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "nan", "-nan", "+nan" -> Double.NaN;
            case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
            case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
            default -> throw new NumberFormatException();
        };
    }
}
