package network.mycelium.node.command;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Hides the values of the variables that `deploy` sets. They are stored encrypted, and must not stay readable in logs.
final class VariableValues {
    private static final Pattern COMMAND = Pattern.compile("\\bdeploy['\"]?(?=[ \\t])");
    private static final Pattern OPTION = Pattern.compile("['\"]?(-e|--env|--set)['\"]?");
    private static final Pattern SEPARATE = Pattern.compile("(['\"]?)[^=]*+=");
    private static final Pattern ATTACHED = Pattern.compile("(['\"]?)(-e=?|--env=|--set=)[^=]++=");

    private VariableValues() {}

    /// Before the words are joined, because their quoting cannot always be undone.
    static List<String> hide(List<String> words) {
        List<String> hidden = new ArrayList<>(words);
        boolean isDeploy = false;
        for (int i = 0; i < words.size(); i++) {
            if (isDeploy) {
                Matcher name = untilValue(words.get(i - 1), words.get(i));
                if (name.lookingAt()) {
                    hidden.set(i, name.group() + "...");
                }
            }
            isDeploy |= words.get(i).equals("deploy") || words.get(i).endsWith(":deploy");
        }
        return hidden;
    }

    /// Matches the start of a word up to a variable's value.
    private static Matcher untilValue(String previous, String word) {
        return (OPTION.matcher(previous).matches() ? SEPARATE : ATTACHED).matcher(word);
    }

    /// @param text lines that may contain such commands
    static String hide(String text) {
        var hidden = new StringBuilder();
        int done = 0;
        Matcher command = COMMAND.matcher(text);
        Matcher argument = StoredValues.ARGUMENT.matcher(text);
        for (int at = 0; command.find(at); ) {
            String previous = "";
            for (at = command.end(); argument.region(at, text.length()).lookingAt(); at = argument.end()) {
                String word = argument.group(1);
                Matcher name = untilValue(previous, word);
                if (name.lookingAt()) {
                    hidden.append(text, done, argument.start(1) + name.end())
                            .append("...")
                            .append(name.group(1));
                    done = argument.end();
                }
                previous = word;
            }
        }
        return hidden.append(text, done, text.length()).toString();
    }
}
