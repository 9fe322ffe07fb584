package network.mycelium.containers.provider.compose.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Splits a command into arguments by quotes and backslashes. It runs no shell.
final class ShellWords {
    private static final String OPERATORS = ";&|<>";

    private ShellWords() {}

    /// @param warnings told of an operator such as `&&`, at which Compose ends the command
    static List<String> split(Node command, Consumer<String> warnings) {
        String text = command.text();
        List<String> words = new ArrayList<>();
        var word = new StringBuilder();
        boolean inWord = false;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\' && quote != '\'' && i + 1 < text.length()) {
                word.append(text.charAt(++i));
            } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
                quote = quote == 0 ? c : 0;
            } else if (quote == 0 && OPERATORS.indexOf(c) >= 0) {
                warnings.accept(command.about(
                        "as in Docker, no shell runs this, so it ends at \"%c\"; use sh -c '...'".formatted(c)));
                // The digit of 2>&1 belongs to the operator.
                inWord &= c != '>' || !word.toString().matches("\\d+");
                break;
            } else if (quote == 0 && Character.isWhitespace(c)) {
                if (inWord) {
                    words.add(word.toString());
                }
                word.setLength(0);
                inWord = false;
                continue;
            } else {
                word.append(c);
            }
            inWord = true;
        }
        if (quote != 0) {
            throw command.fault("the closing quote is missing");
        }
        if (inWord) {
            words.add(word.toString());
        }
        return words;
    }
}
