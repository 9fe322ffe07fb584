package network.mycelium.telemetry.core.series;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Estimates the size of a regular expression before RE2/J compiles it. RE2/J expands counted repetitions without a
/// limit, so `((a{999}){999}){999}` would fill the heap.
final class RegexSize {
    /// The most instructions of one expression.
    static final int MAX = 10_000;

    /// A class such as `\pL` holds a table of several kilobytes.
    private static final int UNICODE_CLASS = 20;

    private static final Pattern REPEAT = Pattern.compile("\\{(\\d{1,9}+)(?:,(\\d{1,9}+)?)?}");
    private static final Pattern FLAGS = Pattern.compile("\\(\\?([imsU-]*+)([:)])");
    private static final Pattern NAMED_CLASS = Pattern.compile("\\[:\\^?[a-z]++:]|\\\\[dDsSwW]");
    private static final Pattern PROPERTY = Pattern.compile("\\\\[pP](?:\\{\\^?\\w*+}|.)");
    private static final Pattern CODE = Pattern.compile("\\\\(?:x\\{0*(\\p{XDigit}{1,6})}|x\\p{XDigit}{2}|[0-7]{1,3})");

    private final String text;
    private final Matcher matcher;
    private final Deque<Long> groupStarts = new ArrayDeque<>();
    private int at;
    private long size;
    /// The size of what a repetition at this position would repeat.
    private long last;

    private boolean ignoresCase;
    private boolean hasOldCyrillic;

    RegexSize(String text) {
        this.text = text;
        matcher = REPEAT.matcher(text);
        while (at < text.length() && size <= MAX) {
            element();
        }
    }

    /// Approximates the instructions. The count stops just above [#MAX].
    long instructions() {
        return size;
    }

    /// RE2/J 1.8 loops for ever when it folds the case of U+1C80 to U+1C88, which its tables lack.
    boolean foldsUnknownLetters() {
        return ignoresCase && hasOldCyrillic;
    }

    private void element() {
        if (accept(FLAGS)) {
            ignoresCase |= matcher.group(1).contains("i");
            if (matcher.group(2).equals(":")) {
                groupStarts.push(size++);
            }
        } else if (accept(REPEAT)) {
            long count = Long.parseLong(matcher.group(matcher.group(2) == null ? 1 : 2));
            grow(Math.max(0, count - 1) * last + count);
        } else if (accept("(")) {
            groupStarts.push(size++);
        } else if (!groupStarts.isEmpty() && accept(")")) {
            last = ++size - groupStarts.pop();
        } else if (accept("*") || accept("+") || accept("?")) {
            grow(1);
        } else if (accept("\\Q")) {
            while (at < text.length() && !accept("\\E")) {
                char quoted = text.charAt(at++);
                range(quoted, quoted);
                atom(1);
            }
        } else if (accept("[")) {
            characterClass();
        } else if (accept(PROPERTY)) {
            atom(UNICODE_CLASS);
        } else {
            int literal = character();
            range(literal, literal);
            atom(1);
        }
    }

    private void characterClass() {
        accept("^");
        for (boolean first = true; at < text.length() && (first || !accept("]")); first = false) {
            if (accept(PROPERTY)) {
                size += UNICODE_CLASS;
            } else if (!accept(NAMED_CLASS)) {
                int low = character();
                range(low, !text.startsWith("-]", at) && accept("-") ? character() : low);
            }
        }
        atom(1);
    }

    /// Reads one character, which may be escaped. Short escapes give 0, as only high code points matter.
    private int character() {
        if (accept(CODE)) {
            return matcher.group(1) == null ? 0 : Integer.parseInt(matcher.group(1), 16);
        }
        accept("\\");
        int codePoint = at < text.length() ? text.codePointAt(at) : 0;
        at += Character.charCount(codePoint);
        return codePoint;
    }

    private void range(int low, int high) {
        hasOldCyrillic |= low <= 0x1c88 && high >= 0x1c80;
    }

    private void atom(int instructions) {
        last = 0;
        grow(instructions);
    }

    private void grow(long instructions) {
        last += instructions;
        size += instructions;
    }

    private boolean accept(String token) {
        boolean found = text.startsWith(token, at);
        at += found ? token.length() : 0;
        return found;
    }

    private boolean accept(Pattern token) {
        boolean found = at < text.length()
                && matcher.usePattern(token).region(at, text.length()).lookingAt();
        at = found ? matcher.end() : at;
        return found;
    }
}
