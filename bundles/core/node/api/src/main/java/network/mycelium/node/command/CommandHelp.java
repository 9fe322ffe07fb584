package network.mycelium.node.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The help page of a command or subcommand, derived from its [Declaration].
///
/// @param path how a user calls it: `network charter add`
/// @param inherited the options of the commands above a subcommand
public record CommandHelp(String path, Command command, List<Parameter> inherited) {
    private static final int WIDTH = 100;
    /// A longer name has its description on the next line.
    private static final int MAX_NAME = 30;

    public CommandHelp {
        inherited = List.copyOf(inherited);
    }

    public static CommandHelp of(String scope, Command command) {
        return new CommandHelp(scope + " " + command.name(), command, List.of());
    }

    /// The page of the subcommand that a command line names, or else this page.
    ///
    /// @param given what follows the command's name
    public CommandHelp select(List<?> given) {
        for (int i = 0; i < given.size(); i++) {
            String word = String.valueOf(given.get(i));
            if (command.valued().contains(word)) {
                i++;
            } else if (!word.startsWith("-")) {
                Optional<Command> subcommand = command.declaration().subcommand(word);
                return subcommand.isEmpty() ? this : page(subcommand.get()).select(given.subList(i + 1, given.size()));
            }
        }
        return this;
    }

    private CommandHelp page(Command subcommand) {
        return new CommandHelp(path + " " + subcommand.name(), subcommand, options());
    }

    /// This page and those of all subcommands.
    public List<CommandHelp> pages() {
        List<CommandHelp> pages = new ArrayList<>(List.of(this));
        command.declaration()
                .subcommands()
                .forEach(subcommand -> pages.addAll(page(subcommand).pages()));
        return pages;
    }

    /// Its own options, then the inherited ones.
    public List<Parameter> options() {
        return Stream.concat(command.declaration().options().stream(), inherited.stream())
                .toList();
    }

    /// The usage line: `container scale DEPLOYMENT N [OPTIONS]`.
    public String usage() {
        Declaration declaration = command.declaration();
        if (!declaration.isDeclared()) {
            return (path + " " + command.usage()).strip();
        }
        List<String> parts = new ArrayList<>(List.of(path));
        List<String> trailing = new ArrayList<>();
        if (!declaration.subcommands().isEmpty()) {
            parts.add(declaration.handler().isPresent() ? "[SUBCOMMAND]" : "SUBCOMMAND");
        }
        for (Parameter argument : declaration.arguments()) {
            (argument.usage().contains("--") ? trailing : parts).add(argument.usage());
        }
        options().stream().filter(Parameter::required).forEach(option -> parts.add(option.usage()));
        if (options().stream().anyMatch(option -> !option.required())) {
            parts.add("[OPTIONS]");
        }
        parts.addAll(trailing);
        return String.join(" ", parts);
    }

    /// The examples as whole command lines.
    public List<String> examples() {
        return command.declaration().examples().stream()
                .map(example -> ("mycelium " + path + " " + example).strip())
                .toList();
    }

    /// How help names a parameter: `DEPLOYMENT`, `--cpus, --processors N`.
    public static String label(Parameter parameter) {
        return parameter.isOption()
                ? (String.join(", ", parameter.names()) + " " + parameter.placeholder()).strip()
                : parameter.name();
    }

    /// The description of a parameter, with the values that it accepts and its default.
    public static String describe(Parameter parameter) {
        List<String> notes = new ArrayList<>();
        if (!parameter.type().hint().isEmpty()) {
            notes.add(parameter.type().hint());
        }
        if (parameter.isOption() && parameter.repeated()) {
            notes.add("repeatable");
        }
        parameter.type().defaultValue().ifPresent(value -> notes.add("default: " + value));
        return parameter.description() + (notes.isEmpty() ? "" : " (" + String.join("; ", notes) + ")");
    }

    /// The text that `--help` prints, without a final line break.
    public String text() {
        Declaration declaration = command.declaration();
        var text = new StringBuilder(command.summary()).append("\n\n");
        if (!declaration.details().isEmpty()) {
            wrap(text, declaration.details(), 0);
            text.append('\n');
        }
        text.append("Usage: ").append(usage()).append('\n');
        if (!declaration.aliases().isEmpty()) {
            text.append("Aliases: ")
                    .append(String.join(", ", declaration.aliases()))
                    .append('\n');
        }
        Map<String, String> subcommands = new LinkedHashMap<>();
        declaration.subcommands().forEach(each -> subcommands.put(each.name(), each.summary()));
        section(text, "Subcommands", subcommands);
        section(text, "Arguments", rows(declaration.arguments()));
        section(text, "Options", rows(options()));
        if (!declaration.examples().isEmpty()) {
            text.append(declaration.examples().size() == 1 ? "\nExample:\n" : "\nExamples:\n");
            examples().forEach(example -> text.append("  ").append(example).append('\n'));
        }
        return text.toString().strip();
    }

    /// The text of this page and of all subcommands, for the manifest of a component.
    public String fullText() {
        return pages().stream().map(CommandHelp::text).collect(Collectors.joining("\n\n\n"));
    }

    private static Map<String, String> rows(List<Parameter> parameters) {
        Map<String, String> rows = new LinkedHashMap<>();
        parameters.forEach(parameter -> rows.put(label(parameter), describe(parameter)));
        return rows;
    }

    private static void section(StringBuilder text, String title, Map<String, String> rows) {
        if (rows.isEmpty()) {
            return;
        }
        int width = rows.keySet().stream()
                .mapToInt(String::length)
                .filter(length -> length <= MAX_NAME)
                .max()
                .orElse(0);
        text.append('\n').append(title).append(":\n");
        rows.forEach((name, description) -> {
            text.append("  ").append(name);
            if (name.length() > width) {
                text.append('\n').repeat(' ', width + 4);
            } else {
                text.repeat(' ', width + 2 - name.length());
            }
            wrap(text, description, width + 4);
        });
    }

    /// Appends words to a line that already has `indent` characters.
    private static void wrap(StringBuilder text, String words, int indent) {
        int column = indent;
        for (String word : words.split(" +", -1)) {
            if (column > indent && column + 1 + word.length() > WIDTH) {
                text.append('\n').repeat(' ', indent);
                column = indent;
            }
            String spaced = column > indent ? " " + word : word;
            text.append(spaced);
            column += spaced.length();
        }
        text.append('\n');
    }
}
