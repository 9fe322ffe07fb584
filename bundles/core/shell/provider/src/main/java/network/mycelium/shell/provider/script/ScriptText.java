package network.mycelium.shell.provider.script;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.apache.felix.gogo.runtime.Parser;
import org.apache.felix.gogo.runtime.Parser.Statement;
import org.apache.felix.gogo.runtime.Token;

/// Prepares a script for Gogo. It finds statements with Gogo's own parser, so quoted text is never changed.
///
/// - `component list` becomes `component:list`, because Gogo knows only the second form.
/// - `lb > file` becomes `gogo:print { lb } > file`, because Gogo redirects what a command prints but not what it
///   returns.
final class ScriptText {
    private ScriptText() {}

    /// Replaces `length` characters.
    private record Edit(int length, String text) {}

    /// @param isCommand whether a scope and a name form a command
    /// @throws org.apache.felix.gogo.runtime.SyntaxError if it is not valid in Gogo's language
    static String prepare(String script, BiPredicate<String, String> isCommand) {
        var parser = new Parser(script);
        parser.program();
        Map<Integer, Edit> edits = new TreeMap<>(Comparator.reverseOrder());
        for (Statement statement : parser.statements()) {
            List<Token> tokens = statement.tokens();
            boolean assigns = tokens.size() > 1 && Token.eq("=", tokens.get(1));
            int first = assigns ? 2 : 0;
            if (tokens.size() > first + 1 && isScoped(tokens.get(first), tokens.get(first + 1), isCommand)) {
                int gap = end(tokens.get(first));
                edits.put(gap, new Edit(tokens.get(first + 1).start() - gap, ":"));
            }
            if (!assigns && redirectsOutput(statement)) {
                edits.put(tokens.getFirst().start(), new Edit(0, "gogo:print { "));
                edits.put(statement.redirections().getFirst().start(), new Edit(0, " } "));
            }
        }
        var prepared = new StringBuilder(script);
        edits.forEach((at, edit) -> prepared.replace(at, at + edit.length(), edit.text()));
        return prepared.toString();
    }

    private static boolean isScoped(Token scope, Token name, BiPredicate<String, String> isCommand) {
        return isWord(scope) && isWord(name) && isCommand.test(scope.toString(), name.toString());
    }

    private static boolean isWord(Token token) {
        return token.getClass() == Token.class && token.toString().matches("\\p{Alpha}[\\w-]*");
    }

    /// Only where the redirections follow the last argument.
    private static boolean redirectsOutput(Statement statement) {
        return !statement.tokens().isEmpty()
                && statement.redirections().stream()
                        .anyMatch(token -> token.toString().matches("[1&]?>>?"))
                && statement.redirections().getFirst().start()
                        > statement.tokens().getLast().start();
    }

    private static int end(Token token) {
        return token.start() + token.length();
    }
}
