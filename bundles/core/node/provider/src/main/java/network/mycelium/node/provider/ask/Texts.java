package network.mycelium.node.provider.ask;

import java.io.IOException;
import network.mycelium.node.command.Json;

/// Bounds for what other bundles say.
public final class Texts {
    private static final int MAX_TEXT = 1_000;
    private static final int MAX_REASON = 4_000;
    private static final int MAX_VALUE = 16 << 10;

    private Texts() {}

    /// The beginning of a text, if it is long.
    public static String cut(String text) {
        return cut(text, MAX_TEXT);
    }

    /// Shortens a long reason in the middle, because its cause is at the end.
    public static String reason(String text) {
        return text.length() <= MAX_REASON
                ? text
                : "%s [%d characters omitted] %s"
                        .formatted(
                                text.substring(0, MAX_REASON / 2),
                                text.length() - MAX_REASON,
                                text.substring(text.length() - MAX_REASON / 2));
    }

    public static String cut(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most - 1) + "…";
    }

    /// A value as it can be shown, whole.
    ///
    /// @throws IOException if that takes more than 32 KiB as text and as JSON
    public static Object bounded(Object value) throws IOException {
        var room = new Room(2 * MAX_VALUE);
        Json.write(room, value);
        room.take(String.valueOf(value).length());
        return value;
    }

    /// Counts what is written, and takes no more than there is room.
    public static final class Room implements Appendable {
        private final int size;
        private int left;

        /// @param size in characters
        public Room(int size) {
            this.size = size;
            this.left = size;
        }

        private Appendable take(int length) throws IOException {
            left -= length;
            if (left < 0) {
                throw new IOException("it says more than %d KiB".formatted(size >> 10));
            }
            return this;
        }

        @Override
        public Appendable append(CharSequence text) throws IOException {
            return take(text.length());
        }

        @Override
        public Appendable append(CharSequence text, int from, int to) throws IOException {
            return take(to - from);
        }

        @Override
        public Appendable append(char c) throws IOException {
            return take(1);
        }
    }
}
