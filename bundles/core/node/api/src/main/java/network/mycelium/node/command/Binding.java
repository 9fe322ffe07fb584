package network.mycelium.node.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.node.command.ValueType.Value;

/// Matches a command line with a [Declaration]: selects the subcommand, names the arguments, and checks each value.
final class Binding {
    /// Options that the shell accepts for every command.
    static final List<String> UNIVERSAL = List.of("--json", "--yes");

    private final Arguments caller;
    private final Map<String, Parameter> parameters = new HashMap<>();
    private final Map<String, List<Value>> values = new HashMap<>();
    private final List<Parameter> options = new ArrayList<>();
    private Command selected;

    /// @param words the arguments; keywords and paths are normalised in place, and short flags are removed
    /// @param literalFrom the index of the first argument after `--`
    /// @param given the options in their order, each with its value
    /// @throws UsageException if the command does not accept them
    Binding(
            Command command,
            Arguments caller,
            List<String> words,
            int literalFrom,
            List<Map.Entry<String, String>> given) {
        this.caller = caller;
        int first = select(command, words);
        for (int i = Math.min(literalFrom, words.size()) - 1; i >= first; i--) {
            if (words.get(i).startsWith("-") && parameters.containsKey(words.get(i))) {
                add(parameters.get(words.remove(i)), "");
            }
        }
        for (Map.Entry<String, String> option : given) {
            Parameter parameter = parameters.get(option.getKey());
            if (parameter != null) {
                add(parameter, option.getKey(), option.getValue());
            } else if (!UNIVERSAL.contains(option.getKey())) {
                throw new UsageException("Option %s does not apply to %s.".formatted(option.getKey(), selected.name()));
            }
        }
        assign(words.subList(first, words.size()));
        for (Parameter option : options) {
            if (option.required() && !values.containsKey(option.name())) {
                throw missing(option);
            }
        }
    }

    /// @return how many arguments name subcommands
    private int select(Command command, List<String> words) {
        selected = command;
        for (int depth = 0; ; depth++) {
            Declaration declaration = selected.declaration();
            declaration.options().forEach(this::declare);
            options.addAll(declaration.options());
            boolean more = depth < words.size();
            Optional<Command> subcommand = more ? declaration.subcommand(words.get(depth)) : Optional.empty();
            if (subcommand.isEmpty()) {
                List<String> names =
                        declaration.subcommands().stream().map(Command::name).toList();
                if (more && !names.isEmpty() && declaration.arguments().isEmpty()) {
                    String word = words.get(depth);
                    throw new UsageException("Unknown subcommand \"%s\": expected one of %s.%s"
                            .formatted(word, String.join(", ", names), Suggestions.didYouMean(word, names)));
                }
                if (declaration.handler().isEmpty()) {
                    throw new UsageException(
                            "Missing subcommand: expected one of %s.".formatted(String.join(", ", names)));
                }
                return depth;
            }
            selected = subcommand.get();
            words.set(depth, selected.name());
        }
    }

    private void declare(Parameter parameter) {
        parameter.names().forEach(name -> parameters.put(name, parameter));
    }

    /// Required arguments get one word each. Optional and repeated ones share the rest, from left to right.
    private void assign(List<String> words) {
        List<Parameter> arguments = selected.declaration().arguments();
        List<Parameter> required =
                arguments.stream().filter(Parameter::required).toList();
        int spare = words.size() - required.size();
        if (spare < 0) {
            throw missing(required.get(words.size()));
        }
        if (words.size() > arguments.size() && arguments.stream().noneMatch(Parameter::repeated)) {
            for (String word : words) {
                if (word.matches("-[a-zA-Z]{1,2}")) {
                    throw new UsageException("Unknown option %s.".formatted(word));
                }
            }
            // Not the argument itself: it may be the rest of a secret that lacks its quotes.
            throw new UsageException(
                    arguments.isEmpty()
                            ? "Too many arguments: expected none."
                            : "Too many arguments: expected none after %s."
                                    .formatted(arguments.getLast().name()));
        }
        int next = 0;
        for (Parameter argument : arguments) {
            declare(argument);
            int extra = argument.repeated() ? spare : Math.min(spare, argument.required() ? 0 : 1);
            spare -= extra;
            for (int end = next + extra + (argument.required() ? 1 : 0); next < end; next++) {
                words.set(next, add(argument, words.get(next)));
            }
        }
    }

    private String add(Parameter parameter, String text) {
        return add(parameter, parameter.name(), text);
    }

    private String add(Parameter parameter, String typedName, String text) {
        Value value = parameter.type().check(typedName, text, caller);
        values.computeIfAbsent(parameter.name(), name -> new ArrayList<>()).add(value);
        return value.text();
    }

    private static UsageException missing(Parameter parameter) {
        return new UsageException(
                "Missing %s %s.".formatted(parameter.isOption() ? "option" : "argument", parameter.name()));
    }

    Declaration.Handler handler() {
        return selected.declaration().handler().orElseThrow();
    }

    boolean declares(String name) {
        return parameters.containsKey(name);
    }

    Parameter parameter(String name) {
        if (!declares(name)) {
            throw new IllegalStateException("The command %s does not declare %s.".formatted(selected.name(), name));
        }
        return parameters.get(name);
    }

    /// The values that the caller gave.
    List<Value> given(String name) {
        return values.getOrDefault(parameter(name).name(), List.of());
    }

    /// The last value that the caller gave, or else the default.
    ///
    /// @throws UsageException if there is neither
    Value value(String name) {
        Parameter parameter = parameter(name);
        List<Value> given = given(name);
        if (!given.isEmpty()) {
            return given.getLast();
        }
        String fallback = parameter.type().defaultValue().orElseThrow(() -> missing(parameter));
        return parameter.type().check(name, fallback, caller);
    }
}
