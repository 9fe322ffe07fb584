package network.mycelium.itests;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandHelp;
import network.mycelium.node.command.Declaration;
import network.mycelium.node.command.Parameter;
import network.mycelium.node.command.UsageException;

/// The conventions for the help of a bundled command.
final class DeclarationRules {
    /// Add a verb here when a summary needs it.
    private static final Set<String> VERBS = Set.of("""
            acknowledge add admit allow apply assign attach back become block cast change check choose close co-sign
            collect compact compare confirm connect convert copy create define delete download drain end enlarge
            evaluate extend forecast free hold import join keep leave lift list live-migrate load look make manage
            mark measure move offer pause print propose publish read readmit record recover release remove rename
            replace require restart restore resume revoke run save schedule search set show sign silence start stop
            store submit test transfer try unload update upgrade upload verify write
            """.strip().split("\\s+"));

    private static final int MAX_SUMMARY = 80;
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|[^\\s'])+");

    private DeclarationRules() {}

    /// @return one line for each convention that the command or a subcommand breaks
    static List<String> violations(String scope, Command command) {
        CommandHelp root = CommandHelp.of(scope, command);
        if (!command.declaration().isDeclared()) {
            return List.of(root.path() + ": declare it with Command.named");
        }
        List<String> violations = new ArrayList<>();
        for (CommandHelp page : root.pages()) {
            List<String> own = new ArrayList<>();
            checkText(page.command(), own);
            checkExamples(command, page, own);
            own.forEach(violation -> violations.add(page.path() + ": " + violation));
        }
        return violations;
    }

    private static void checkText(Command command, List<String> violations) {
        String summary = command.summary();
        if (!VERBS.contains(summary.split("[ ,]", 2)[0].toLowerCase(Locale.ROOT))) {
            violations.add("the summary does not start with a known verb: " + summary);
        }
        if (!isPhrase(summary) || summary.length() > MAX_SUMMARY) {
            violations.add("the summary needs a capital, no full stop and at most 80 characters");
        }
        parameters(command.declaration())
                .filter(parameter -> !isPhrase(parameter.description()))
                .forEach(parameter ->
                        violations.add(parameter.name() + " needs a description with a capital and no full stop"));
    }

    private static boolean isPhrase(String text) {
        return !text.isBlank() && !Character.isLowerCase(text.charAt(0)) && !text.matches("(?s).*[^.]\\.");
    }

    private static Stream<Parameter> parameters(Declaration declaration) {
        return Stream.concat(declaration.arguments().stream(), declaration.options().stream());
    }

    private static void checkExamples(Command root, CommandHelp page, List<String> violations) {
        Declaration declaration = page.command().declaration();
        boolean hasParameters = parameters(declaration).findAny().isPresent();
        if (hasParameters
                && declaration.subcommands().isEmpty()
                && page.examples().isEmpty()) {
            violations.add("it has no example");
        }
        for (String example : page.examples()) {
            // After mycelium, the scope and the name.
            List<String> words = WORD.matcher(example)
                    .results()
                    .skip(3)
                    .map(word -> word.group().replace("'", ""))
                    .toList();
            try {
                Arguments given = Arguments.parse(root, words, InputStream.nullInputStream(), Path.of(""));
                // Reading a value also checks the default.
                parameters(CommandHelp.of("", root).select(words).command().declaration())
                        .filter(parameter -> parameter.type().defaultValue().isPresent())
                        .forEach(parameter -> given.text(parameter.name()));
            } catch (UsageException e) {
                violations.add("the example `%s` fails: %s".formatted(example, e.getMessage()));
            }
        }
    }
}
