package network.mycelium.kubernetes.core.schema.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.node.command.JsonText;

/// Reads the JSON of a request. Unlike [JsonText], it limits the number of values and accepts a name twice.
public final class JsonBody {
    /// Each value takes far more memory than text. No object that can be stored has as many.
    public static final int MAX_VALUES = 200_000;

    private static final int MAX_DUPLICATES = 100;
    private static final int MAX_PATH = 256;

    /// An object or a list that the scan is in.
    private static final class Level {
        /// Where the latest member with each name starts and ends; null in a list.
        private final Map<String, int[]> members;

        private String name;
        private int index;

        Level(boolean isObject) {
            members = isObject ? new HashMap<>() : null;
        }
    }

    private JsonBody() {}

    /// @param duplicates receives the paths of the first fields that occur again. Their last value counts
    /// @return a value in the form of [JsonObject#freeze]
    /// @throws IllegalArgumentException if the text is invalid or too large
    public static Object parse(String text, List<String> duplicates) {
        if (text.length() > MAX_VALUES && countValues(text) > MAX_VALUES) {
            throw new IllegalArgumentException("the body has more than %d values".formatted(MAX_VALUES));
        }
        try {
            return JsonObject.freeze(JsonText.parse(text));
        } catch (IllegalArgumentException e) {
            if (!JsonText.isValue(text)) {
                throw e;
            }
            return JsonObject.freeze(JsonText.parse(withoutDuplicates(text, duplicates)));
        }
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

    /// Overwrites each member of valid JSON with spaces if a later one has its name.
    private static String withoutDuplicates(String text, List<String> duplicates) {
        char[] result = text.toCharArray();
        List<Level> levels = new ArrayList<>();
        for (int at = 0; at < text.length(); at = next(text, at)) {
            char c = text.charAt(at);
            Level level = levels.isEmpty() ? null : levels.getLast();
            if (c == '{' || c == '[') {
                levels.add(new Level(c == '{'));
            } else if (c == '}' || c == ']') {
                levels.removeLast();
            } else if (c == ',' && level.members == null) {
                level.index++;
            } else if (c == ',') {
                level.members.get(level.name)[1] = at + 1;
                level.name = null;
            } else if (c == '"' && level.members != null && level.name == null) {
                level.name = (String) JsonText.parse(text.substring(at, next(text, at)));
                int[] earlier = level.members.put(level.name, new int[] {at, at});
                if (earlier != null) {
                    Arrays.fill(result, earlier[0], earlier[1], ' ');
                    if (duplicates.size() < MAX_DUPLICATES) {
                        duplicates.add(path(levels));
                    }
                }
            }
        }
        return new String(result);
    }

    private static String path(List<Level> levels) {
        var path = new StringBuilder();
        for (Level level : levels) {
            path.append(level.members == null ? "[" + level.index + "]" : (path.isEmpty() ? "" : ".") + level.name);
        }
        return path.substring(0, Math.min(path.length(), MAX_PATH));
    }
}
