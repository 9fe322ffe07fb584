package network.mycelium.shell.provider.command;

import java.io.PrintStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandHelp;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.LoadableCommands.Loadable;
import network.mycelium.node.command.Readiness;
import network.mycelium.node.command.ServiceMissingException;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.shell.provider.script.ScriptSession;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Process;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The commands that the bundles of this node bring, given to Gogo while they are there. Each knows `--help` and
/// `--json`; results are data, printed here and nowhere else. Of two of one name the group of the lower service id has
/// it.
@Component(service = CommandGroups.class, immediate = true)
public final class CommandGroups {
    private static final Logger LOG = System.getLogger(CommandGroups.class.getName());
    /// What the least node has.
    public static final Set<String> CORE = Set.of("component", "repo", "node", "shell");

    /// More are of no use to anybody who types.
    private static final int MAX_NAMES = 200;

    private final BundleContext context;
    /// Guarded by this, as are the registrations; by service id.
    private final Map<Long, Brought> groups = new TreeMap<>();

    private final Map<String, Registered> registered = new HashMap<>();
    private boolean core;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Readiness> readiness = List.of();

    /// A group, and what it said that its commands are.
    private record Brought(CommandGroup group, CommandList list) {}

    private record Registered(CommandGroup by, Function function, ServiceRegistration<?> service) {}

    @Activate
    public CommandGroups(BundleContext context) {
        this.context = context;
        context.registerService(HealthCheck.class, new CommandsCheck(this::hidden), null);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    public void bind(CommandGroup group, Map<String, Object> properties) {
        CommandList list;
        try {
            list = group.commands();
        } catch (RuntimeException | LinkageError e) {
            LOG.log(
                    Level.ERROR,
                    "commands cannot be given: those of " + group.getClass().getName(),
                    e);
            return;
        }
        synchronized (this) {
            groups.put((Long) properties.get(Constants.SERVICE_ID), new Brought(group, list));
            settle();
            if (!core && has(CORE)) {
                core = true;
                context.registerService(CoreCommands.class, new CoreCommands() {}, null);
            }
        }
    }

    synchronized void unbind(CommandGroup group, Map<String, Object> properties) {
        groups.remove((Long) properties.get(Constants.SERVICE_ID));
        settle();
    }

    @Deactivate
    synchronized void deactivate() {
        groups.clear();
        settle();
    }

    /// Registers what is new, and takes back what went.
    private void settle() {
        Map<String, Map.Entry<Brought, Command>> wanted = firstOfEachName();
        for (String name : List.copyOf(registered.keySet())) {
            var now = wanted.get(name);
            if (now == null || now.getKey().group() != registered.get(name).by()) {
                registered.remove(name).service().unregister();
            }
        }
        wanted.forEach((name, now) -> registered.computeIfAbsent(
                name, key -> register(now.getKey().list().scope(), now.getKey().group(), now.getValue())));
    }

    /// What runs a command. Gogo learns of a new command only after the service registry has it.
    ///
    /// @param name `scope:name`
    /// @throws IllegalStateException if the command has gone
    public Function function(CommandSession session, String name) {
        if (session.get(name) instanceof Function function) {
            return function;
        }
        synchronized (this) {
            Registered there = registered.get(name);
            if (there == null) {
                throw new IllegalStateException("The command " + name + " is no longer available.");
            }
            return there.function();
        }
    }

    /// By `scope:name`, in the order of the groups.
    private Map<String, Map.Entry<Brought, Command>> firstOfEachName() {
        Map<String, Map.Entry<Brought, Command>> first = new LinkedHashMap<>();
        groups.values()
                .forEach(brought -> brought.list()
                        .commands()
                        .forEach(command -> first.putIfAbsent(
                                brought.list().scope() + ":" + command.name(), Map.entry(brought, command))));
        return first;
    }

    /// Commands that are not given because another group has one of that name: `scope:name`.
    synchronized List<String> hidden() {
        Set<String> seen = new HashSet<>();
        List<String> hidden = new ArrayList<>();
        groups.values()
                .forEach(brought -> brought.list().commands().forEach(command -> {
                    String name = brought.list().scope() + ":" + command.name();
                    if (!seen.add(name)) {
                        hidden.add(name);
                    }
                }));
        return hidden;
    }

    /// The commands that are given, by their scopes.
    synchronized List<CommandList> given() {
        Map<String, List<Command>> scopes = new TreeMap<>();
        firstOfEachName()
                .values()
                .forEach(given -> scopes.computeIfAbsent(given.getKey().list().scope(), scope -> new ArrayList<>())
                        .add(given.getValue()));
        return scopes.entrySet().stream()
                .map(scope -> new CommandList(scope.getKey(), scope.getValue()))
                .toList();
    }

    /// What there is of a kind, for who types one: nothing if its group fails, or takes longer than somebody who types
    /// waits.
    ///
    /// @param command `scope:name`
    /// @param kind as its usage calls it, or an option with a value
    public List<String> names(String command, String kind, List<String> before) {
        CommandGroup group;
        synchronized (this) {
            Registered there = registered.get(command);
            if (there == null) {
                return List.of();
            }
            group = there.by();
        }
        return CompletionQuery.ask(
                "names for " + command,
                () -> group.names(kind, command.split(":", 2)[1], before).stream()
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .sorted()
                        .limit(MAX_NAMES)
                        .toList(),
                List.of());
    }

    private boolean has(Set<String> scopes) {
        return groups.values().stream()
                .map(brought -> brought.list().scope())
                .collect(Collectors.toSet())
                .containsAll(scopes);
    }

    private Registered register(String scope, CommandGroup group, Command command) {
        Dictionary<String, Object> properties = new Hashtable<>();
        properties.put(CommandProcessor.COMMAND_SCOPE, scope);
        properties.put(CommandProcessor.COMMAND_FUNCTION, command.name());
        properties.put(KnownCommand.SUMMARY, command.summary());
        properties.put(KnownCommand.USAGE, command.usage());
        properties.put(KnownCommand.ACCESS, command.access().name());
        properties.put(KnownCommand.USES_KEY, command.usesKey());
        properties.put(KnownCommand.REMOTE, !command.local());
        properties.put(KnownCommand.DESCRIPTION, new KnownCommand.Description(command));
        Function function = (session, arguments) -> ScriptSession.call(
                session,
                scope + ":" + command.name(),
                arguments,
                () -> answer(scope, group, command, session, arguments));
        return new Registered(group, function, context.registerService(Function.class, function, properties));
    }

    /// Who asks for JSON gets the error as JSON too.
    private Object answer(String scope, CommandGroup group, Command command, CommandSession session, List<Object> given)
            throws Exception {
        try {
            return run(scope, group, command, session, given);
        } catch (InterruptedException e) {
            throw e;
        } catch (UsageException e) {
            throw failure(
                    e, withHint(e.getMessage(), CommandHelp.of(scope, command).select(given)), given);
        } catch (ServiceMissingException e) {
            throw readiness.stream()
                    .flatMap(one -> one.whyMissing().stream())
                    .findFirst()
                    .map(why -> failure(new CommandException(ServiceMissingException.EXIT, why), why, given))
                    .orElseGet(() -> failure(e, e.getMessage(), given));
        } catch (Exception e) {
            throw failure(e, Commands.message(e), given);
        }
    }

    private static CommandFailure failure(Exception e, String message, List<Object> given) {
        return new CommandFailure(
                CommandFailure.exitOf(e), Words.asks(given, "--json") ? Json.error(message) : message, e);
    }

    /// A command without a declaration has no more help than its usage line.
    private static String withHint(String message, CommandHelp page) {
        if (!page.command().declaration().isDeclared()) {
            return message + "\nUsage: " + page.usage();
        }
        String stop = String.valueOf(message).matches("(?s).*[.?!]") ? "" : ".";
        return "%s%s See `%s --help`.".formatted(message, stop, page.path());
    }

    private static Object run(
            String scope, CommandGroup group, Command command, CommandSession session, List<Object> given)
            throws Exception {
        // In a script a command has streams of its own, which may be pipes or files.
        Process process = Process.Utils.current();
        PrintStream out = process == null ? session.getConsole() : process.out();
        if (Words.asks(given, "--help")) {
            out.println(KnownCommand.of(new Loadable(scope, command, ""))
                    .help(given.stream().map(String::valueOf).toList()));
            return null;
        }
        Arguments arguments = Arguments.parse(
                command, given, process == null ? session.getKeyboard() : process.in(), session.currentDir());
        arguments.givenWith(ScriptSession.access(session)).givenIn(ScriptSession.environment(session));
        Object result = group.run(command.name(), arguments, out);
        if (result != null && arguments.has("--json")) {
            Pieces.write(out, result);
        } else if (result != null && !result.toString().isEmpty()) {
            out.println(result);
        }
        return null;
    }
}
