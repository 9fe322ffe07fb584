package network.mycelium.node.command;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/// Finds the name that a mistyped one probably meant.
public final class Suggestions {
    private static final int MAX_LENGTH = 64;
    private static final int MAX_SUGGESTIONS = 3;

    private Suggestions() {}

    /// Returns ` Did you mean X?`, with its leading space, or an empty string if no name is close.
    public static String didYouMean(String typed, Collection<String> names) {
        List<String> closest = closest(typed, names);
        return closest.isEmpty() ? "" : " Did you mean %s?".formatted(String.join(" or ", closest));
    }

    /// Returns up to three names that are at most two edits away (one for a short name), or that start with the text.
    public static List<String> closest(String typed, Collection<String> names) {
        String text = bare(typed);
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            return List.of();
        }
        int limit = text.length() < 6 ? 1 : 2;
        int best = names.stream()
                .mapToInt(name -> distance(text, bare(name)))
                .min()
                .orElse(0);
        return names.stream()
                .filter(name -> best <= limit
                        ? distance(text, bare(name)) == best
                        : text.length() > 2 && bare(name).startsWith(text))
                .distinct()
                .sorted()
                .limit(MAX_SUGGESTIONS)
                .toList();
    }

    private static String bare(String name) {
        return (name.startsWith("--") ? name.substring(2) : name).toLowerCase(Locale.ROOT);
    }

    /// The optimal string alignment distance: swapping two neighbours is one edit.
    private static int distance(String a, String b) {
        int[][] edits = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replace = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replace, 1 + Math.min(edits[i - 1][j], edits[i][j - 1]));
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], 1 + edits[i - 2][j - 2]);
                }
            }
        }
        return edits[a.length()][b.length()];
    }
}
