package network.mycelium.node.command;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/// What [CommandBuilder] declares about a command beyond the fields of [Command]. Parsing, help, completion and the
/// OpenAPI document derive from it.
///
/// @param aliases other names of the command
/// @param topic the heading under which `help` lists it; may be empty
/// @param details a paragraph for `--help`; may be empty
/// @param examples each the arguments after the command's name
/// @param handler empty if the command only has subcommands
public record Declaration(
        List<String> aliases,
        String topic,
        String details,
        List<Parameter> arguments,
        List<Parameter> options,
        List<Command> subcommands,
        List<String> examples,
        Optional<Handler> handler) {

    /// The declaration of a command that [Command#of] created.
    public static final Declaration NONE =
            new Declaration(List.of(), "", "", List.of(), List.of(), List.of(), List.of(), Optional.empty());

    /// Runs a command. See [CommandGroup#run] for the result and the exceptions.
    @FunctionalInterface
    public interface Handler {
        Object run(Arguments arguments, PrintStream out) throws Exception;
    }

    /// A [Handler] that prints nothing itself.
    @FunctionalInterface
    public interface Query {
        Object run(Arguments arguments) throws Exception;
    }

    public Declaration {
        aliases = List.copyOf(aliases);
        arguments = List.copyOf(arguments);
        options = List.copyOf(options);
        subcommands = List.copyOf(subcommands);
        examples = List.copyOf(examples);
    }

    /// False for a command that [Command#of] created.
    public boolean isDeclared() {
        return handler.isPresent() || !subcommands.isEmpty();
    }

    /// Finds a subcommand by its name or an alias, in any letter case.
    public Optional<Command> subcommand(String name) {
        return subcommands.stream().filter(command -> command.hasName(name)).findFirst();
    }

    Declaration withTopic(String heading) {
        return new Declaration(aliases, heading, details, arguments, options, subcommands, examples, handler);
    }
}
