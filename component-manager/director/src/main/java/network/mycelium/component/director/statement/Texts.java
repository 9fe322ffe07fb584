package network.mycelium.component.director.statement;

/// Texts that others wrote, before they are kept or shown.
public final class Texts {
    private Texts() {}

    /// On one line, without control characters, and cut where it is too long.
    public static String shown(String text, int most) {
        String line = text.codePoints()
                .limit(most + 1L)
                .map(c -> isUnsafe(c) ? ' ' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        return line.codePointCount(0, line.length()) <= most
                ? line
                : line.substring(0, line.offsetByCodePoints(0, most)) + "…";
    }

    /// As [#shown], but cut in the middle: a reason ends with its root cause.
    public static String reason(String text, int most) {
        int length = text.codePointCount(0, text.length());
        if (length <= most) {
            return shown(text, most);
        }
        String end = text.substring(text.offsetByCodePoints(0, length - most / 2));
        return shown(text, most - most / 2 - 1) + shown(end, most);
    }

    /// Terminals obey control characters and are led astray by those that turn the direction of writing.
    private static boolean isUnsafe(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }
}
