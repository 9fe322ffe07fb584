package network.mycelium.mycorrhiza.mesh;

import java.util.List;
import java.util.regex.Pattern;

/// The checks that the parts of a card share.
final class CardLimits {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/-]*");

    private CardLimits() {}

    static void share(String what, double value) {
        if (!(value >= 0 && value <= 1)) {
            throw new IllegalArgumentException("Invalid %s %s: expected 0 to 1".formatted(what, value));
        }
    }

    static void range(String what, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException("Invalid %s %d: expected %d to %d".formatted(what, value, least, most));
        }
    }

    static void name(String what, String text) {
        if (text.length() > NodeCard.MAX_NAME || !NAME.matcher(text).matches()) {
            String shown = text.substring(0, Math.min(text.length(), NodeCard.MAX_NAME))
                    .replaceAll("\\p{Cc}", "?");
            throw new IllegalArgumentException(
                    "Invalid %s \"%s\": expected 1 to %d letters, digits and ._/-, starting with a letter or digit"
                            .formatted(what, shown, NodeCard.MAX_NAME));
        }
    }

    /// The names in their order, each once.
    static List<String> names(String what, List<String> names, int most) {
        List<String> sorted = names.stream().distinct().sorted().toList();
        if (sorted.size() > most) {
            throw new IllegalArgumentException(
                    "A card has at most %d of \"%s\", not %d; remove some".formatted(most, what, sorted.size()));
        }
        sorted.forEach(one -> name(what, one));
        return sorted;
    }
}
