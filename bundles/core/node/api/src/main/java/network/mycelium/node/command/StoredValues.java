package network.mycelium.node.command;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Replaces the value of `spore put` and the transaction of `spore txn` by their length. Any value may be a secret.
/// Only that one argument is hidden, so the rest of a line stays on the audit record.
final class StoredValues {
    private static final Pattern COMMAND = Pattern.compile("\\bspore['\"]?[ \\t:]++['\"]?(put|txn)['\"]?(?=[ \\t])");
    static final Pattern ARGUMENT =
            Pattern.compile("[ \\t]++(<\\d++ bytes>|(?:\\\\.|'[^']*+'|\"(?:\\\\.|[^\"\\\\])*+\"|\\S)++)");
    private static final Pattern HIDDEN = Pattern.compile("<\\d++ bytes>");
    private static final Set<String> VALUED = Set.of("--if", "--ttl", "--file");

    private StoredValues() {}

    static boolean isHidden(String word) {
        return HIDDEN.matcher(word).matches();
    }

    /// @param words a command with its arguments
    static List<String> hide(List<String> words) {
        int first = !words.isEmpty() && words.getFirst().equals("spore") ? 2 : 1;
        if (words.size() <= first) {
            return words;
        }
        String command = String.join(":", words.subList(0, first));
        if (!command.equals("spore:put") && !command.equals("spore:txn")) {
            return words;
        }
        List<String> hidden = new ArrayList<>(words);
        List<String> arguments = hidden.subList(first, hidden.size());
        position(command.endsWith("put"), arguments).ifPresent(at -> arguments.set(at, length(arguments.get(at))));
        return hidden;
    }

    /// @param text lines that may contain such commands
    static String hide(String text) {
        var hidden = new StringBuilder();
        int done = 0;
        Matcher command = COMMAND.matcher(text);
        for (int from = 0; command.find(from); from = Math.max(done, command.end())) {
            List<MatchResult> arguments = arguments(text, command.end());
            List<String> words = arguments.stream().map(word -> word.group(1)).toList();
            Optional<Integer> at = position(command.group(1).equals("put"), words);
            if (at.isPresent()) {
                MatchResult value = arguments.get(at.get());
                hidden.append(text, done, value.start(1)).append(length(value.group(1)));
                done = value.end(1);
            }
        }
        return hidden.append(text, done, text.length()).toString();
    }

    /// More than the commands take, with all their options.
    private static List<MatchResult> arguments(String text, int from) {
        List<MatchResult> arguments = new ArrayList<>();
        Matcher next = ARGUMENT.matcher(text).region(from, text.length());
        while (arguments.size() < 16 && next.lookingAt()) {
            arguments.add(next.toMatchResult());
            next.region(next.end(), text.length());
        }
        return arguments;
    }

    private static Optional<Integer> position(boolean hasKey, List<String> arguments) {
        boolean options = true;
        boolean keyIsNext = hasKey;
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            if (options && word.startsWith("--")) {
                options = !word.equals("--");
                i += VALUED.contains(word) ? 1 : 0;
            } else if (keyIsNext) {
                keyIsNext = false;
            } else {
                return Optional.of(i);
            }
        }
        return Optional.empty();
    }

    private static String length(String value) {
        return isHidden(value) ? value : "<%d bytes>".formatted(value.getBytes(StandardCharsets.UTF_8).length);
    }
}
