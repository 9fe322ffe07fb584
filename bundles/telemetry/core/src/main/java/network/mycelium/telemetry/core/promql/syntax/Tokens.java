package network.mycelium.telemetry.core.promql.syntax;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;

/// Reads the tokens of a query on demand. The position is always past white space and comments.
public final class Tokens {
    private static final Pattern NUMBER =
            Pattern.compile("0[xX][0-9a-fA-F_]++|(?:[0-9][0-9_]*+\\.?+|\\.[0-9])[0-9_]*+(?:[eE][+-]?[0-9][0-9_]*+)?");
    private static final Pattern DURATION = Pattern.compile(
            "(?:(\\d++)y)?(?:(\\d++)w)?(?:(\\d++)d)?(?:(\\d++)h)?(?:(\\d++)m(?!s))?(?:(\\d++)s)?(?:(\\d++)ms)?");
    private static final long[] UNITS = {31_536_000_000L, 604_800_000, 86_400_000, 3_600_000, 60_000, 1000, 1};
    private static final long MAX_DURATION = Long.MAX_VALUE / 1_000_000;

    private final String text;
    private int at;

    public Tokens(String text) {
        if (text.length() > QueryLimits.MAX_LENGTH) {
            throw new QueryException(
                    Kind.LIMIT,
                    "The query has %s characters, and the limit is %s."
                            .formatted(text.length(), QueryLimits.MAX_LENGTH));
        }
        this.text = text;
        moveTo(0);
    }

    public int position() {
        return at;
    }

    private void moveTo(int position) {
        at = position;
        while (at < text.length()) {
            if (peek() == '#') {
                while (at < text.length() && peek() != '\n' && peek() != '\r') {
                    at++;
                }
            } else if (" \t\r\n".indexOf(peek()) >= 0) {
                at++;
            } else {
                return;
            }
        }
    }

    public boolean atEnd() {
        return at == text.length();
    }

    /// The next character, or 0 at the end.
    char peek() {
        return charAt(at);
    }

    private char charAt(int index) {
        return index < text.length() ? text.charAt(index) : 0;
    }

    /// Whether a symbol comes next, or a keyword in any case.
    public boolean sees(String token) {
        return isLetter(token.charAt(0)) ? peekWord().equalsIgnoreCase(token) : text.startsWith(token, at);
    }

    public boolean accept(String token) {
        boolean seen = sees(token);
        if (seen) {
            moveTo(at + token.length());
        }
        return seen;
    }

    public void expect(String token) {
        if (!accept(token)) {
            throw expected('"' + token + '"');
        }
    }

    /// The next name or keyword; empty if there is none.
    public String peekWord() {
        int end = at;
        while (isLetter(charAt(end)) || charAt(end) == ':' || (end > at && isDigit(charAt(end)))) {
            end++;
        }
        return text.substring(at, end);
    }

    public String word() {
        String word = peekWord();
        moveTo(at + word.length());
        return word;
    }

    /// Whether a name can be written without quotes as a label.
    public static boolean isLabelName(String name) {
        return !name.isEmpty()
                && isLetter(name.charAt(0))
                && name.chars().allMatch(c -> isLetter((char) c) || isDigit((char) c));
    }

    private static boolean isLetter(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    public boolean seesNumber() {
        return isDigit(peek()) || (peek() == '.' && isDigit(charAt(at + 1)));
    }

    /// A number without a sign. A duration stands for its seconds.
    public double number() {
        Matcher number = NUMBER.matcher(text).region(at, text.length());
        if (!number.lookingAt()) {
            throw expected("a number");
        }
        Matcher duration = DURATION.matcher(text).region(at, text.length());
        boolean timed = duration.lookingAt() && duration.end() > at;
        int end = timed ? duration.end() : number.end();
        if (isLetter(charAt(end)) || isDigit(charAt(end)) || charAt(end) == '.') {
            throw error(at, "This is neither a number nor a duration. Write it like 1.5, 90s or 1h30m");
        }
        double value = timed ? millis(duration) / 1000 : value(number.group());
        if (Double.isInfinite(value)) {
            throw error(at, "The number is too large");
        }
        moveTo(end);
        return value;
    }

    private static double millis(Matcher duration) {
        double millis = 0;
        for (int unit = 0; unit < UNITS.length; unit++) {
            String count = duration.group(unit + 1);
            millis += count == null ? 0 : Double.parseDouble(count) * UNITS[unit];
        }
        return millis;
    }

    private double value(String written) {
        String digits = written.replace("_", "").toLowerCase(Locale.ROOT);
        if (written.endsWith("_") || written.contains("__") || written.contains("_.") || written.contains("._")) {
            throw error(at, "An underscore in a number must stand between digits");
        }
        if (digits.startsWith("0x")) {
            return Double.parseDouble(digits + "p0");
        }
        return digits.matches("0[0-7]{1,21}") ? Long.parseLong(digits, 8) : Double.parseDouble(digits);
    }

    /// A duration or a number of seconds, in milliseconds.
    public long duration() {
        int start = at;
        if (!seesNumber()) {
            throw expected("a duration such as 5m");
        }
        long millis = Math.round(number() * 1000);
        if (millis > MAX_DURATION) {
            throw error(start, "The duration is longer than 292 years");
        }
        return millis;
    }

    public boolean seesString() {
        return peek() == '"' || peek() == '\'' || peek() == '`';
    }

    /// A string with Go's escapes. It is gathered as bytes, since `\xc3\xa4` is one character.
    public String string() {
        if (!seesString()) {
            throw expected("a string in quotes");
        }
        int start = at;
        char quote = text.charAt(at++);
        var bytes = new ByteArrayOutputStream();
        while (peek() != quote) {
            if (atEnd() || (peek() == '\n' && quote != '`')) {
                throw error(start, "The string has no closing quote");
            }
            int codePoint = text.codePointAt(at);
            at += Character.charCount(codePoint);
            if (codePoint == '\\' && quote != '`') {
                escape(quote, bytes);
            } else {
                bytes.writeBytes(Character.toString(codePoint).getBytes(UTF_8));
            }
        }
        moveTo(at + 1);
        return bytes.toString(UTF_8);
    }

    private void escape(char quote, ByteArrayOutputStream bytes) {
        char kind = peek();
        int simple = ("abfnrtv\\" + quote).indexOf(kind);
        if (simple >= 0) {
            bytes.write(("\007\b\f\n\r\t\013\\" + quote).charAt(simple));
            at++;
        } else if (kind == 'x') {
            bytes.write(code(1, 2, 16, 0xff));
        } else if (kind == 'u' || kind == 'U') {
            int codePoint = code(1, kind == 'u' ? 4 : 8, 16, Character.MAX_CODE_POINT);
            bytes.writeBytes(Character.toString(codePoint).getBytes(UTF_8));
        } else {
            bytes.write(code(0, 3, 8, 0xff));
        }
    }

    private int code(int skip, int digits, int radix, int most) {
        long code = 0;
        for (int i = 0; i < digits; i++) {
            char c = charAt(at + skip + i);
            int digit = c < 128 ? Character.digit(c, radix) : -1;
            code = code * radix + digit;
            if (digit < 0 || code > most || (i == digits - 1 && code >= 0xd800 && code <= 0xdfff)) {
                throw error(at - 1, "The escape is invalid. Write \\\\ for a backslash");
            }
        }
        at += skip + digits;
        return (int) code;
    }

    public QueryException expected(String what) {
        return error(at, "Expected " + what + " but found " + (atEnd() ? "the end" : describeNext()));
    }

    /// Pasted text may contain invisible characters or typographic quotes, so these are named by their code.
    private String describeNext() {
        String word = peekWord();
        int next = text.codePointAt(at);
        if (next < ' ' || next > '~') {
            return "the character U+%04X".formatted(next);
        }
        return '"' + (word.isEmpty() ? Character.toString(next) : word) + '"';
    }

    /// @param sentence has no full stop
    public QueryException error(int position, String sentence) {
        return new QueryException(Kind.INVALID, where(position) + sentence + ".");
    }

    /// The start of an error message, such as `At column 5: `.
    String where(int position) {
        long line = 1 + text.chars().limit(position).filter(c -> c == '\n').count();
        int column = position - text.lastIndexOf('\n', position - 1);
        String where = text.strip().contains("\n") || line > 1 ? "line " + line + ", column " : "column ";
        return "At " + where + column + ": ";
    }
}
