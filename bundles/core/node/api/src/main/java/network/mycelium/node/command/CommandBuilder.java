package network.mycelium.node.command;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.node.command.Declaration.Handler;
import network.mycelium.node.command.Declaration.Query;

/// Declares a command once: its arguments, options, access, example and handler. Start with [Command#named].
///
/// ```java
/// Command.named("greet", "Print a greeting")
///         .argument("NAME", "The person to greet")
///         .option("--times N", ValueType.integer(1, 10).orElse(1), "Number of greetings")
///         .access(Access.READ_ONLY)
///         .example("Ada --times 2")
///         .runs(a -> greet(a.text("NAME"), a.number("--times")))
/// ```
public final class CommandBuilder {
    private static final Pattern ARGUMENT_NAME = Pattern.compile("[A-Z][A-Z0-9_]*(?:-[A-Z][A-Z0-9_]*)*");
    private static final String REPEATED = "...";

    private final String name;
    private final String summary;
    private final List<String> aliases = new ArrayList<>();
    private final List<Parameter> arguments = new ArrayList<>();
    private final List<Parameter> options = new ArrayList<>();
    private final List<Command> subcommands = new ArrayList<>();
    private final List<String> examples = new ArrayList<>();
    private final Set<String> taken = new HashSet<>();
    private String topic = "";
    private String details = "";
    private String answer = "";
    private Access access = Access.FULL;
    private boolean usesKey;
    private boolean local;

    CommandBuilder(String name, String summary) {
        this.name = name;
        this.summary = summary;
    }

    /// Adds other names for the command line. The HTTP route and the audit record use the command's own name.
    public CommandBuilder alias(String... names) {
        aliases.addAll(List.of(names));
        return this;
    }

    /// Sets the heading under which `help` lists the command.
    public CommandBuilder topic(String heading) {
        topic = heading;
        return this;
    }

    /// Sets a paragraph that `--help` shows below the summary.
    public CommandBuilder details(String sentences) {
        details = sentences.strip().replace('\n', ' ');
        return this;
    }

    /// Adds an argument of any text.
    public CommandBuilder argument(String syntax, String description) {
        return argument(syntax, ValueType.TEXT, description);
    }

    /// Adds an argument. Its name is the first word in capitals.
    ///
    /// @param syntax as usage shows it: `NAME`, `NAME[@VERSION]`, optional `[NAME]`, repeated `FILE...` or
    ///     `[FILE...]`, trailing `[-- COMMAND...]` or `[--] COMMAND...`
    public CommandBuilder argument(String syntax, ValueType type, String description) {
        Matcher key = ARGUMENT_NAME.matcher(syntax);
        if (!key.find()) {
            throw new IllegalArgumentException(
                    "The argument %s of %s has no name in capitals.".formatted(syntax, name));
        }
        boolean optional = syntax.startsWith("[") && syntax.endsWith("]");
        boolean repeated =
                (syntax.endsWith(REPEATED) || optional && syntax.endsWith("...]")) && !syntax.contains(",...");
        return add(arguments, new Parameter(List.of(key.group()), syntax, type, description, !optional, repeated));
    }

    /// Adds a flag, or an option of any text.
    public CommandBuilder option(String syntax, String description) {
        return option(syntax, ValueType.TEXT, description);
    }

    /// Adds an option. A handler may read it by any of its names.
    ///
    /// @param syntax a flag `--force`, an option `--limit N`, a repeated one `--port PORT...`, or one with aliases
    ///     `--cpus|--processors N`, the preferred name first. A short alias is written `--follow|-f`; that of
    ///     a subcommand's option must be a flag.
    public CommandBuilder option(String syntax, ValueType type, String description) {
        return add(options, option(syntax, type, description, false));
    }

    /// Adds an option that must be given.
    public CommandBuilder requiredOption(String syntax, ValueType type, String description) {
        return add(options, option(syntax, type, description, true));
    }

    private static Parameter option(String syntax, ValueType type, String description, boolean required) {
        String[] parts = syntax.split(" ", 2);
        String value = parts.length == 1 ? "" : parts[1];
        boolean repeated = value.endsWith(REPEATED) && !value.endsWith(",...");
        String placeholder = repeated
                ? value.substring(0, value.length() - REPEATED.length()).strip()
                : value;
        return new Parameter(List.of(parts[0].split("\\|")), placeholder, type, description, required, repeated);
    }

    private CommandBuilder add(List<Parameter> parameters, Parameter parameter) {
        for (String each : parameter.names()) {
            if (!taken.add(each)) {
                throw new IllegalArgumentException("The command %s declares %s twice.".formatted(name, each));
            }
        }
        parameters.add(parameter);
        return this;
    }

    /// Adds a subcommand, which the first argument selects. It inherits this command's options. Its access is this
    /// command's, so it must not declare one.
    public CommandBuilder subcommand(Command subcommand) {
        if (subcommand.access() != Access.FULL || subcommand.usesKey()) {
            throw new IllegalArgumentException(
                    "Declare the access of the subcommand %s on %s.".formatted(subcommand.name(), name));
        }
        subcommands.add(subcommand);
        return this;
    }

    /// Sets the least access that the caller needs. The default is full access.
    public CommandBuilder access(Access level) {
        access = level;
        return this;
    }

    /// Marks a command that signs with the node's key, or acts in the node's name.
    public CommandBuilder usesKey() {
        usesKey = true;
        return this;
    }

    /// Marks a command that only the node's own shell may run. An argument of a path type implies this.
    public CommandBuilder localOnly() {
        local = true;
        return this;
    }

    /// Describes the result with `--json`. See [AnswerSchema].
    public CommandBuilder answers(String shape) {
        answer = shape;
        return this;
    }

    /// Adds an example: the arguments after the command's name, with single quotes as in a shell.
    public CommandBuilder example(String line) {
        examples.add(line);
        return this;
    }

    /// Ends the declaration with a handler that may print while it runs. With subcommands, it runs if none is named.
    public Command runs(Handler handler) {
        return build(Optional.of(handler));
    }

    /// Ends the declaration with a handler that only returns its result.
    public Command runs(Query query) {
        return build(Optional.of((given, out) -> query.run(given)));
    }

    /// Ends the declaration of a command that requires one of its subcommands.
    public Command build() {
        if (subcommands.isEmpty()) {
            throw new IllegalStateException("The command %s has neither a handler nor a subcommand.".formatted(name));
        }
        return build(Optional.empty());
    }

    /// With loops, because a node declares a hundred commands while it starts.
    private Command build(Optional<Handler> handler) {
        Set<String> flags = new HashSet<>();
        Set<String> valued = new HashSet<>();
        List<String> ways = new ArrayList<>();
        int least = 0;
        long most = 0;
        boolean hasPath = false;
        for (Parameter argument : arguments) {
            least += argument.required() ? 1 : 0;
            most += argument.repeated() ? Integer.MAX_VALUE : 1;
            hasPath |= argument.type().isPath();
        }
        for (Parameter option : options) {
            for (String each : option.names()) {
                if (each.startsWith("--")) {
                    (option.isFlag() ? flags : valued).add(each);
                } else if (option.isFlag()) {
                    // A short flag travels among the arguments.
                    most++;
                }
            }
        }
        String shared = usage(options);
        if (handler.isPresent()) {
            ways.add((usage(arguments) + " " + shared).strip());
        }
        for (Command subcommand : subcommands) {
            flags.addAll(subcommand.flags());
            valued.addAll(subcommand.valued());
            hasPath |= subcommand.local();
            ways.add(((subcommand.name() + " " + subcommand.usage()).strip() + " " + shared).strip());
            least = handler.isPresent() ? Math.min(least, 1) : 1;
            most = Integer.MAX_VALUE;
        }
        ways.remove("");
        return new Command(
                name,
                String.join(" | ", ways),
                summary,
                least,
                (int) Math.min(most, Integer.MAX_VALUE),
                flags,
                valued,
                access,
                usesKey,
                local || hasPath,
                answer,
                new Declaration(aliases, topic, details, arguments, options, subcommands, examples, handler));
    }

    private static String usage(List<Parameter> parameters) {
        List<String> usages = new ArrayList<>();
        for (Parameter parameter : parameters) {
            usages.add(parameter.usage());
        }
        return String.join(" ", usages);
    }
}
