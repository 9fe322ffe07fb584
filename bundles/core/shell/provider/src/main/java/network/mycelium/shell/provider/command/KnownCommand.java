package network.mycelium.shell.provider.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandHelp;
import network.mycelium.node.command.Declaration;
import network.mycelium.node.command.LoadableCommands.Loadable;
import network.mycelium.node.command.TerminalText;
import network.mycelium.shell.Shell.User;
import org.osgi.framework.ServiceReference;

/// A command that is registered, and what its service says of it. One that says nothing, as those of Felix and Gogo,
/// takes full access and is given in the node's own shell only.
///
/// @param name `scope:name`
/// @param summary one line, maybe empty
/// @param usage its words, maybe empty; see [Usage]
/// @param usesKey whether it signs by this node's key, or speaks to others in this node's name
/// @param remote whether remote callers may run it; if it uses the key, only callers that may sign
/// @param ours whether it is of this project: it reads its words itself
/// @param component what has to be loaded for it; empty if it is there
/// @param described the command as its group or an index describes it; empty for a plain Gogo service
/// @param indexedHelp the help text from an index; may be empty
public record KnownCommand(
        String name,
        String summary,
        String usage,
        Access access,
        boolean usesKey,
        boolean remote,
        boolean ours,
        String component,
        Optional<Command> described,
        String indexedHelp) {
    /// Properties of a command's service.
    public static final String SUMMARY = "mycelium.summary";

    /// The words that it takes, as its help shows them.
    static final String USAGE = "mycelium.usage";

    /// The least access that it takes, as a name of [Access].
    static final String ACCESS = "mycelium.access";
    /// Boolean.
    static final String USES_KEY = "mycelium.uses.key";
    /// Boolean.
    static final String REMOTE = "mycelium.remote";

    /// A [Description].
    static final String DESCRIPTION = "mycelium.description";

    /// Carries a command in the properties of its service, and stays short where Felix lists them.
    record Description(Command command) {
        @Override
        public String toString() {
            return command.name();
        }
    }

    static KnownCommand of(String name, ServiceReference<?> service) {
        return new KnownCommand(
                name,
                text(service.getProperty(SUMMARY)),
                text(service.getProperty(USAGE)),
                access(service.getProperty(ACCESS)),
                Boolean.TRUE.equals(service.getProperty(USES_KEY)),
                Boolean.TRUE.equals(service.getProperty(REMOTE)),
                service.getProperty(REMOTE) != null,
                "",
                service.getProperty(DESCRIPTION) instanceof Description(Command command)
                        ? Optional.of(command)
                        : Optional.empty(),
                "");
    }

    static KnownCommand of(Loadable loadable) {
        Command command = loadable.command();
        return new KnownCommand(
                loadable.scope() + ":" + command.name(),
                command.summary(),
                command.usage(),
                command.access(),
                command.usesKey(),
                !command.local(),
                true,
                loadable.component(),
                Optional.of(command),
                loadable.help());
    }

    public boolean isThere() {
        return component.isEmpty();
    }

    private static String text(Object property) {
        return property instanceof String text ? text : "";
    }

    public String scope() {
        return name.substring(0, name.indexOf(':'));
    }

    /// The name without the scope.
    String shortName() {
        return name.substring(name.indexOf(':') + 1);
    }

    private Declaration declaration() {
        return described.map(Command::declaration).orElse(Declaration.NONE);
    }

    String topic() {
        return declaration().topic();
    }

    List<String> aliases() {
        return declaration().aliases();
    }

    /// The help page for a command line. Empty unless the command is loaded and has a declaration.
    public Optional<CommandHelp> page(List<String> arguments) {
        return described
                .filter(command -> command.declaration().isDeclared())
                .map(command -> CommandHelp.of(scope(), command).select(arguments));
    }

    /// Whether the value of an option names a file on this host. With a placeholder such as `IMAGE_OR_PATH`, it does if
    /// it starts with a slash or a dot, or has an extension and neither a colon nor an at sign.
    public boolean takesFile(String option, String value) {
        boolean isPath = value.matches("(?s)[./].*|[^:@]*\\.\\w+");
        return option.endsWith("-file")
                || usage.contains(option + " FILE")
                || page(List.of()).stream()
                        .flatMap(page -> page.pages().stream())
                        .flatMap(page -> page.options().stream())
                        .filter(parameter -> parameter.names().contains(option))
                        .anyMatch(parameter -> parameter.type().isPath()
                                || parameter.placeholder().startsWith("FILE")
                                || (isPath && parameter.placeholder().endsWith("_OR_PATH"))
                                || parameter.names().stream().anyMatch(alias -> alias.endsWith("-file")));
    }

    private static Access access(Object level) {
        for (Access access : Access.values()) {
            if (access.name().equals(level)) {
                return access;
            }
        }
        return Access.FULL;
    }

    /// The text of `--help`.
    ///
    /// @param arguments may name a subcommand
    public String help(List<String> arguments) {
        String text = page(arguments)
                .map(CommandHelp::text)
                .orElseGet(() -> indexedHelp.isEmpty()
                        ? "%s\n\nUsage: %s %s %s".formatted(summary, scope(), shortName(), usage)
                        : indexedPage(arguments));
        String where = usesKey ? ", and the right to sign with the node's key" : "";
        return TerminalText.block("%s\n\nRequires %s access%s. Add --json for JSON output.%s"
                .formatted(
                        text.strip(),
                        access.text(),
                        remote ? where : " in the node's own shell",
                        isThere()
                                ? ""
                                : "\nIt comes with the component %s, which is not loaded; --yes loads it."
                                        .formatted(component)));
    }

    /// The page of the subcommand that the first argument names, or else all pages. See [CommandHelp#fullText].
    private String indexedPage(List<String> arguments) {
        String first = arguments.stream()
                .filter(word -> !word.startsWith("-"))
                .findFirst()
                .orElse("-");
        String usageLine = "Usage: %s %s %s ".formatted(scope(), shortName(), first);
        return Stream.of(indexedHelp.split("\n\n\n"))
                .filter(page -> page.lines().anyMatch(line -> (line + " ").startsWith(usageLine)))
                .findFirst()
                .orElse(indexedHelp);
    }

    /// Where two bundles have a command of one name, the stricter counts.
    KnownCommand and(KnownCommand other) {
        return new KnownCommand(
                name,
                summary,
                usage,
                access.compareTo(other.access) < 0 ? other.access : access,
                usesKey || other.usesKey,
                remote && other.remote,
                ours && other.ours,
                component,
                described,
                indexedHelp);
    }

    /// @throws IllegalArgumentException if the user may not give it, saying what it takes
    public void check(User user) {
        if (user.access().compareTo(access) < 0) {
            throw new IllegalArgumentException(
                    "%s has %s access; %s requires %s. `help` lists the access that each command requires."
                            .formatted(user.name(), user.access().text(), name, access.text()));
        }
        if (user.local()) {
            return;
        }
        if (usesKey && !user.signs()) {
            throw new IllegalArgumentException(
                    "%s uses the key of this node: it can be run in the node's own shell only, not by %s."
                            .formatted(name, user.name()));
        }
        if (!remote) {
            throw new IllegalArgumentException(
                    "%s can be run in the node's own shell only, not by %s.".formatted(name, user.name()));
        }
    }
}
