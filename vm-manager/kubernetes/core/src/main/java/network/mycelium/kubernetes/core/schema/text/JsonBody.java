package network.mycelium.kubernetes.core.schema.text;

import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.node.command.JsonText;

/// Reads the JSON of a request. It limits the number of values and accepts a name twice.
public final class JsonBody {
    /// Each value takes far more memory than text. No object that can be stored has as many.
    public static final int MAX_VALUES = 200_000;

    private static final int MAX_DUPLICATES = 100;
    private static final int MAX_PATH = 256;

    private JsonBody() {}

    /// @param duplicates receives the paths of the first fields that occur again. Their last value counts
    /// @return a value in the form of [JsonObject#freeze]
    /// @throws IllegalArgumentException if the text is invalid or too large
    public static Object parse(String text, List<String> duplicates) {
        if (text.length() > MAX_VALUES && countValues(text) > MAX_VALUES) {
            throw new IllegalArgumentException("the body has more than %d values".formatted(MAX_VALUES));
        }
        return JsonObject.freeze(JsonText.parse(text, new JsonText.Options().duplicates(path -> {
                    if (duplicates.size() < MAX_DUPLICATES) {
                        duplicates.add(path.subSequence(0, Math.min(path.length(), MAX_PATH))
                                .toString());
                    }
                })));
    }

    /// An upper estimate, without parsing.
    public static int countValues(String text) {
        int count = 0;
        for (int at = 0; at < text.length(); at = next(text, at)) {
            char c = text.charAt(at);
            count += c == ',' || c == '{' || c == '[' ? 1 : 0;
        }
        return count;
    }

    /// The position after the object or list that starts here, or the end of the text.
    static int endOfValue(String text, int start) {
        int depth = 0;
        for (int at = start; at < text.length(); at = next(text, at)) {
            char c = text.charAt(at);
            if (c == '{' || c == '[') {
                depth++;
            } else if ((c == '}' || c == ']') && --depth == 0) {
                return at + 1;
            }
        }
        return text.length();
    }

    /// The position after a character, or after the string that it opens.
    private static int next(String text, int start) {
        int at = start + 1;
        if (text.charAt(start) != '"') {
            return at;
        }
        while (at < text.length() && text.charAt(at) != '"') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return at + 1;
    }
}
