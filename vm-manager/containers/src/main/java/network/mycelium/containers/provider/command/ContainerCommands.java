package network.mycelium.containers.provider.command;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.remote.Reach;
import network.mycelium.containers.provider.remote.Request;
import network.mycelium.containers.provider.remote.Streams;
import network.mycelium.containers.provider.remote.Window;
import network.mycelium.containers.provider.run.Deployments;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.Usage;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.login.CallerStreams;
import network.mycelium.node.login.LoginPlace.Screen;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `container:` what runs here, and what it says.
@Component(service = CommandGroup.class)
public final class ContainerCommands implements CommandGroup {
    private static final String FOLLOW = "--follow";

    private final Engine engine;
    private final Deployments deployments;
    private final Reach reach;
    private final Places places;

    @Activate
    public ContainerCommands(
            @Reference Engine engine,
            @Reference Deployments deployments,
            @Reference Reach reach,
            @Reference Places places) {
        this.engine = engine;
        this.deployments = deployments;
        this.reach = reach;
        this.places = places;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "container",
                        List.of(
                                Command.of("list", "", "Containers of this node", 0, 0),
                                Command.of("inspect", "CONTAINER", "What a container of this node is made of", 1, 1),
                                Command.of("stats", "[CONTAINER]", "What containers of this node use", 0, 1),
                                Command.of("restart", "DEPLOYMENT", "Start a container of this node anew", 1, 1),
                                Command.of(
                                        "stop",
                                        "DEPLOYMENT",
                                        "Stop a container of this node until it is restarted",
                                        1,
                                        1),
                                Command.of(
                                        "copy",
                                        "CONTAINER:PATH FILE | FILE CONTAINER:PATH",
                                        "Copy files between a container and this node's machine",
                                        2,
                                        2),
                                Command.of(
                                                "logs",
                                                "DEPLOYMENT[/REPLICA] [-f] [--follow] [--tail LINES] [--since TIME]",
                                                "What the containers of a deployment write, wherever they run",
                                                1,
                                                2)
                                        .with(List.of(FOLLOW), List.of("--tail", "--since")),
                                Command.of(
                                        "exec",
                                        "DEPLOYMENT[/REPLICA] [--] COMMAND...",
                                        "Run a program in a container, wherever that runs",
                                        2,
                                        1_000),
                                Command.of(
                                        "attach",
                                        "DEPLOYMENT[/REPLICA]",
                                        "See what a container writes from now on, and type to its program;"
                                                + " Ctrl-C leaves it as it is",
                                        1,
                                        1)))
                .allow(Access.READ_ONLY, "list", "stats")
                .usesKey("logs", "exec", "attach")
                .localOnly("copy")
                .answers("[deployment:text?, container:text?, state:text?, health, restarts:integer, problem]", "list")
                .answers(
                        "[container, memory:integer, memory limit:integer, processor seconds:number, "
                                + "processes:integer, out of memory:integer]",
                        "stats");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "list" -> list();
            case "inspect" -> inspect(container(a.word(0)));
            case "stats" -> stats(a.words().isEmpty() ? all() : List.of(container(a.word(0))));
            case "restart" -> restart(a.word(0), false);
            case "stop" -> restart(a.word(0), true);
            case "copy" -> copy(a);
            case "logs" -> logs(a, out);
            case "exec" -> exec(a, out);
            case "attach" -> attach(a, out);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "CONTAINER" -> all().stream().map(Container::id).toList();
            case "DEPLOYMENT", "DEPLOYMENT[/REPLICA]" ->
                List.of("logs", "exec", "attach").contains(command)
                        ? places.deployments()
                        : deployments.instances().keySet();
            default -> List.of();
        };
    }

    private List<Container> all() {
        return engine.partsNow().stream()
                .flatMap(parts -> parts.runtime().containers().stream())
                .toList();
    }

    private Container container(String name) {
        return deployments
                .find(name)
                .or(() -> all().stream().filter(each -> each.id().equals(name)).findFirst())
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no container %s on this node; `container list` shows those that there are, `container services %s` where others run."
                                .formatted(name, name)));
    }

    private Table list() {
        Table table = Table.of("deployment", "container", "state", "health", "restarts", "problem");
        Map<String, Container> known = new LinkedHashMap<>();
        all().forEach(container -> known.put(container.id(), container));
        deployments.instances().forEach((instance, health) -> {
            Optional<Container> container = deployments.find(instance);
            container.ifPresent(there -> known.remove(there.id()));
            table.row(
                    instance,
                    container.map(Container::id),
                    container.map(there -> word(there.state())),
                    word(health.state()),
                    container.map(Container::restarts).orElse(0),
                    health.problem());
        });
        known.values()
                .forEach(left -> table.row(
                        Optional.empty(),
                        left.id(),
                        word(left.state()),
                        word(left.condition()),
                        left.restarts(),
                        left.fault()));
        return table;
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /// Never its environment: there may be secrets in it.
    private static Table inspect(Container container) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("container", container.id());
        values.put("state", word(container.state()));
        values.put("health", word(container.condition()));
        values.put("process", container.pid());
        values.put("command", container.spec().command());
        values.put("directory", container.spec().directory());
        values.put("user", container.spec().user());
        values.put("memory limit", container.spec().limits().memoryBytes());
        values.put("processors", container.spec().limits().processors());
        values.put(
                "mounts",
                container.spec().mounts().stream().map(mount -> mount.target()).toList());
        values.put("restarts", container.restarts());
        values.put("last exit code", container.exitCode());
        values.put("last problem", container.fault());
        return Table.single(values);
    }

    private static Table stats(List<Container> containers) {
        Table table =
                Table.of("container", "memory", "memory limit", "processor seconds", "processes", "out of memory");
        for (Container container : containers) {
            Usage usage = container.usage();
            table.row(
                    container.id(),
                    usage.memoryBytes(),
                    container.spec().limits().memoryBytes(),
                    usage.processorTime().toMillis() / 1000.0,
                    usage.processes(),
                    usage.outOfMemory());
        }
        return table;
    }

    private String restart(String instance, boolean stop) {
        if (!deployments.restart(instance, stop)) {
            throw new IllegalArgumentException(
                    "%s does not run on this node; `container services %s` tells where it does."
                            .formatted(instance, instance));
        }
        return stop
                ? "%s stops here until `container restart %s`; to end it everywhere, `container scale %s 0`."
                        .formatted(instance, instance, instance)
                : "%s starts anew.".formatted(instance);
    }

    private String copy(Arguments a) throws RuntimeFault {
        String from = a.word(0);
        String to = a.word(1);
        String[] source = from.split(":", 2);
        String[] target = to.split(":", 2);
        if (source.length == target.length) {
            throw new UsageException("One of the two is CONTAINER:PATH, the other a file of this machine.");
        }
        if (source.length == 2) {
            container(source[0]).copyOut(source[1], a.path(to));
        } else {
            container(target[0]).copyIn(a.path(from), target[1]);
        }
        return "%s is copied to %s.".formatted(from, to);
    }

    private Object logs(Arguments a, PrintStream out) throws Exception {
        List<String> names =
                a.words().stream().filter(word -> !word.equals("-f")).toList();
        if (names.size() != 1) {
            throw new UsageException("Say the logs of which deployment; -f follows them.");
        }
        boolean follow = a.has(FOLLOW) || a.words().contains("-f");
        int tail = a.number("--tail", follow ? 10 : -1);
        Optional<Instant> since = a.has("--since") ? Optional.of(time(a.option("--since", ""))) : Optional.empty();
        List<Places.Place> where = places.of(names.getFirst());
        Function<Places.Place, Request> request = place -> Request.logs(place.container(), tail, since, follow);
        if (follow) {
            new LogFollower(reach, out).follow(() -> places.now(names.getFirst()), request);
        } else {
            new LogReader(reach, out).read(where, request, where.size() > 1);
        }
        return null;
    }

    /// `2026-01-31T12:00:00Z`, or how long ago, as `10m`.
    private static Instant time(String text) {
        try {
            return text.matches("\\d{1,9}[smh]")
                    ? Instant.now().minus(Duration.parse("PT" + text.toUpperCase(Locale.ROOT)))
                    : Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new UsageException("--since takes 10m, 2h or 2026-01-31T12:00:00Z, not " + text + ".", e);
        }
    }

    private Object attach(Arguments a, PrintStream out) throws Exception {
        Places.Place place = places.of(a.word(0)).getFirst();
        reach.run(place.node(), Request.attach(place.container()), new Streams(a.input(), out, out, new Window()));
        return null;
    }

    private Object exec(Arguments a, PrintStream out) throws Exception {
        // As others want it said; here the caller's terminal is taken if there is one.
        int first = a.word(0).matches("-[it]+") ? 1 : 0;
        Places.Place place = places.of(a.word(first)).getFirst();
        List<String> command = a.words().subList(first + 1, a.words().size());
        if (command.isEmpty()) {
            throw new UsageException("Say which program, as sh.");
        }
        var window = new Window();
        var streams = new Streams(a.input(), out, out, window);
        Optional<Screen> screen = Optional.empty();
        if (a.input() instanceof CallerStreams caller) {
            streams = new Streams(a.input(), caller.out(), caller.error(), window);
            screen = caller.takeTerminal(window);
        }
        int exit = reach.run(place.node(), Request.exec(place.container(), command, screen), streams);
        out.flush();
        if (exit != 0) {
            // Who sits at a terminal has just left it, as he wanted.
            throw new CommandException(
                    exit, screen.isPresent() ? "" : "%s ended with exit code %d.".formatted(command.getFirst(), exit));
        }
        return null;
    }
}
