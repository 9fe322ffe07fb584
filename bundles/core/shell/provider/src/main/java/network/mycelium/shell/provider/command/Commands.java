package network.mycelium.shell.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.node.command.LoadableCommands;
import network.mycelium.node.command.Suggestions;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.shell.provider.script.ScriptSession;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.apache.felix.service.command.CommandProcessor;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/// The commands that there are, of whatever bundle, and which of them some words call.
public final class Commands {
    private static final String FILTER =
            "(&(" + CommandProcessor.COMMAND_SCOPE + "=*)(" + CommandProcessor.COMMAND_FUNCTION + "=*))";

    private static final String HELP_SCOPE = "shell:";
    private static final int MAX_SUGGESTIONS = 4;
    private static final Logger LOG = System.getLogger(Commands.class.getName());

    /// @param arguments the words after its name
    public record Called(KnownCommand command, List<String> arguments) {}

    private final BundleContext context;

    /// Null unless it is [#watching]. Replaced by a new one whenever a command comes, changes or goes.
    private volatile AtomicReference<Map<String, KnownCommand>> cache;

    private final AllServiceListener listener = _ -> cache = new AtomicReference<>();

    public Commands(BundleContext context) {
        this.context = context;
    }

    /// One that reads the service registry only after a change, until [#stopWatching].
    public static Commands watching(BundleContext context) {
        var commands = new Commands(context);
        try {
            context.addServiceListener(commands.listener, FILTER);
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException(e);
        }
        commands.cache = new AtomicReference<>();
        return commands;
    }

    public void stopWatching() {
        context.removeServiceListener(listener);
        cache = null;
    }

    /// By name, unmodifiable. Gogo does not tell upper case from lower case.
    public Map<String, KnownCommand> all() {
        AtomicReference<Map<String, KnownCommand>> current = cache;
        return current == null ? read() : current.updateAndGet(all -> all == null ? read() : all);
    }

    private Map<String, KnownCommand> read() {
        Map<String, KnownCommand> all = new TreeMap<>();
        for (ServiceReference<?> service : services()) {
            Object scope = service.getProperty(CommandProcessor.COMMAND_SCOPE);
            for (String function : names(service)) {
                String name = (scope + ":" + function).toLowerCase(Locale.ROOT);
                all.merge(name, KnownCommand.of(name, service), KnownCommand::and);
            }
        }
        return Collections.unmodifiableMap(all);
    }

    /// Those that would come with a component which is not loaded.
    ///
    /// @param name without the scope; empty for any
    private Map<String, KnownCommand> loadable(String scope, String name) {
        return ask(
                Map.of(),
                there -> there.find(scope, name).stream()
                        .map(KnownCommand::of)
                        .collect(Collectors.toMap(KnownCommand::name, command -> command)));
    }

    /// For how long a command that is not there is worth waiting for: zero unless its component is being loaded.
    Duration patience(List<String> words) {
        String[] name = name(words);
        return ask(Duration.ZERO, there -> there.patience(name[0], name[1].startsWith("--") ? "" : name[1]));
    }

    /// Queries the component loader.
    private <T> T ask(T otherwise, Function<LoadableCommands, T> question) {
        ServiceReference<LoadableCommands> service = context.getServiceReference(LoadableCommands.class);
        LoadableCommands there = service == null ? null : context.getService(service);
        if (there == null) {
            return otherwise;
        }
        try {
            return question.apply(there);
        } catch (RuntimeException | LinkageError e) {
            LOG.log(Level.WARNING, "commands of components that are not loaded are not known", e);
            return otherwise;
        } finally {
            context.ungetService(service);
        }
    }

    /// By name, those that would come with a component, too.
    ///
    /// @param scope empty for all
    public Map<String, KnownCommand> known(String scope) {
        Map<String, KnownCommand> known = new TreeMap<>(loadable(scope, ""));
        known.putAll(all());
        return known;
    }

    private List<ServiceReference<?>> services() {
        try {
            ServiceReference<?>[] all = context.getAllServiceReferences(null, FILTER);
            return all == null ? List.of() : List.of(all);
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<String> names(ServiceReference<?> service) {
        Object names = service.getProperty(CommandProcessor.COMMAND_FUNCTION);
        return names instanceof String[] several ? List.of(several) : List.of(String.valueOf(names));
    }

    /// `component list` and `component:list` mean the same, and `help` is `shell:help`; no words mean that, too, and a
    /// scope alone means help on its commands. Commands of other bundles need no scope: `lb` is `felix:lb`.
    public Optional<Called> find(List<String> words) {
        return find(all(), words);
    }

    /// The equivalent of a Karaf command that no bundle provides; else the same arguments.
    ///
    /// @param told gets a line that names the equivalent
    /// @throws UsageException with the equivalent, if that cannot be run in its place
    public List<String> fromKaraf(List<String> words, PrintStream told) {
        return karafName(words)
                .map(name -> KarafCommands.translate(name, words, told))
                .orElse(words);
    }

    private Optional<String> karafName(List<String> words) {
        return KarafCommands.name(words)
                .filter(name -> find(List.of(name))
                        .or(() -> findLoadable(List.of(name)))
                        .isEmpty());
    }

    /// The same among those that would come with a component.
    public Optional<Called> findLoadable(List<String> words) {
        String[] name = name(words);
        Map<String, KnownCommand> known = loadable(name[0], name[1].startsWith("--") ? "" : name[1]);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        Map<String, KnownCommand> all = new TreeMap<>(all());
        known.forEach(all::putIfAbsent);
        return find(all, words);
    }

    /// Whether they call a command that reads them itself, be it one that is still to come.
    public boolean isCall(List<String> words) {
        return karafName(words).isPresent()
                || find(words)
                        .or(() -> findLoadable(words))
                        .map(called -> called.command().ours())
                        .orElseGet(() -> !patience(words).isZero());
    }

    public static Optional<Called> find(Map<String, KnownCommand> all, List<String> words) {
        if (words.isEmpty()) {
            return find(all, List.of("help"));
        }
        String first = words.getFirst().toLowerCase(Locale.ROOT);
        if (words.size() > 1 && !first.contains(":")) {
            Optional<KnownCommand> scoped = named(all, first + ":" + words.get(1));
            if (scoped.isPresent()) {
                return Optional.of(new Called(scoped.get(), rest(words, 2)));
            }
        }
        Optional<KnownCommand> one = named(all, first.contains(":") ? first : HELP_SCOPE + first);
        if (one.isPresent()) {
            return Optional.of(new Called(one.get(), rest(words, 1)));
        }
        return isScope(all, first)
                ? ofScope(all, first, rest(words, 1))
                : unscoped(all, first)
                        .filter(command -> !command.ours())
                        .map(command -> new Called(command, rest(words, 1)));
    }

    /// Finds `scope:name` or `scope:alias`, in any letter case. A name wins over an alias.
    static Optional<KnownCommand> named(Map<String, KnownCommand> all, String name) {
        return Optional.ofNullable(all.get(name.toLowerCase(Locale.ROOT)))
                .or(() -> all.values().stream()
                        .filter(command -> command.aliases().stream()
                                .anyMatch(alias -> name.equalsIgnoreCase(command.scope() + ":" + alias)))
                        .findFirst());
    }

    /// The command that Gogo would call by this name.
    static Optional<KnownCommand> unscoped(Map<String, KnownCommand> all, String name) {
        return ScriptSession.SCOPES.stream()
                .map(scope -> all.get(scope + ":" + name))
                .filter(Objects::nonNull)
                .findFirst()
                .or(() -> all.values().stream()
                        .filter(command -> command.name().endsWith(":" + name))
                        .findFirst());
    }

    private static boolean isScope(Map<String, KnownCommand> all, String word) {
        return all.values().stream().anyMatch(command -> command.scope().equals(word));
    }

    /// With options at most, of which `--help` says no more.
    private static Optional<Called> ofScope(Map<String, KnownCommand> all, String scope, List<String> options) {
        if (!options.stream().allMatch(option -> option.startsWith("--"))) {
            return Optional.empty();
        }
        List<String> words = new ArrayList<>(List.of("help", scope));
        options.stream().filter(option -> !option.equals("--help")).forEach(words::add);
        return find(all, words).filter(called -> called.command().name().equals(HELP_SCOPE + "help"));
    }

    private static List<String> rest(List<String> words, int from) {
        return new ArrayList<>(words.subList(from, words.size()));
    }

    /// Which command some words would call if there were one: scope and name, each maybe empty.
    public static String[] name(List<String> words) {
        String[] first = words.isEmpty()
                ? new String[] {""}
                : words.getFirst().toLowerCase(Locale.ROOT).split(":", 2);
        return first.length == 2
                ? first
                : new String[] {first[0], words.size() > 1 ? words.get(1).toLowerCase(Locale.ROOT) : ""};
    }

    /// @throws UsageException if there is none
    public Called get(List<String> words) {
        Map<String, KnownCommand> all = all();
        return find(all, words).or(() -> findLoadable(words)).orElseThrow(() -> {
            String scope = name(words)[0];
            String suggestion = suggest(words);
            return new UsageException("There is no command %s.%s See `%s`%s."
                    .formatted(
                            String.join(" ", words.subList(0, Math.min(2, words.size()))),
                            suggestion,
                            isScope(all, scope) ? "help " + scope : "help",
                            suggestion.isEmpty() ? ", or `node health` if commands are missing" : ""));
        });
    }

    /// Suggests a command of the `mycelium` script if one is closer to the first word than every scope.
    private String suggest(List<String> words) {
        List<String> scopes =
                known("").values().stream().map(KnownCommand::scope).distinct().toList();
        List<String> meant = ScriptCommands.closest(name(words)[0], scopes);
        return meant.isEmpty() ? didYouMean(words) : question(meant);
    }

    /// Suggests commands for a mistyped name or scope, or for a name without its scope. May be empty.
    String didYouMean(List<String> words) {
        String[] typed = name(words);
        Map<String, KnownCommand> known = known("");
        known.values().removeIf(command -> !command.ours());
        List<String> scopes = Suggestions.closest(
                typed[0],
                known.values().stream().map(KnownCommand::scope).distinct().toList());
        String name = scopes.isEmpty() ? typed[0] : typed[1];
        List<KnownCommand> candidates = known.values().stream()
                .filter(command -> scopes.isEmpty() || scopes.contains(command.scope()))
                .toList();
        List<String> names = Suggestions.closest(
                name,
                candidates.stream()
                        .flatMap(command -> Stream.concat(Stream.of(command.shortName()), command.aliases().stream()))
                        .toList());
        List<String> meant = candidates.stream()
                .filter(command -> names.contains(command.shortName())
                        || command.aliases().stream().anyMatch(names::contains))
                .map(command -> command.scope() + " " + command.shortName())
                .limit(MAX_SUGGESTIONS)
                .toList();
        if (meant.isEmpty() && !scopes.contains(typed[0])) {
            meant = scopes;
        }
        return question(meant);
    }

    private static String question(List<String> meant) {
        return meant.isEmpty() ? "" : TerminalText.line(" Did you mean `%s`?".formatted(String.join("` or `", meant)));
    }

    /// Whether it says that there is no such command.
    public static boolean isUnknown(Exception e) {
        return String.valueOf(e.getMessage()).startsWith("Command not found");
    }

    /// What went wrong, for people: no class names where a message was written for them.
    public static String message(Throwable e) {
        Throwable cause = e;
        while ((cause instanceof InvocationTargetException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        String text = String.valueOf(cause.getMessage());
        if (text.startsWith("Command not found")) {
            return text + "; `help` lists the commands.";
        }
        if (text.startsWith("Cannot coerce")) {
            return text + ". An argument is missing or names nothing that exists; see `help COMMAND`.";
        }
        if (cause instanceof SyntaxError) {
            return "Syntax error: %s. Put text with special characters in single quotes.".formatted(text);
        }
        if (cause instanceof FileSystemException file) {
            return message(file);
        }
        boolean written = cause.getClass().getName().startsWith("network.mycelium.")
                || cause instanceof IllegalArgumentException
                || cause instanceof IllegalStateException
                || cause.getClass() == IOException.class;
        return written ? text : cause.toString();
    }

    private static String message(FileSystemException e) {
        return switch (e) {
            case NoSuchFileException _ -> e.getFile() + ": there is no such file on the node's host. Check the path.";
            case AccessDeniedException _ -> e.getFile() + ": permission denied for the user that the node runs as.";
            case FileAlreadyExistsException _ ->
                e.getFile() + " already exists. Choose another name, or move that file.";
            default -> e.toString();
        };
    }
}
