package network.mycelium.containers.provider.command;

import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.integer;
import static network.mycelium.node.command.ValueType.parsedBy;

import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.containers.Replicas;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.deploy.ReplicaLocator;
import network.mycelium.containers.provider.driver.ExternalContainer;
import network.mycelium.containers.provider.namespace.NamespaceScope;
import network.mycelium.containers.provider.remote.CompanionLookup;
import network.mycelium.containers.provider.remote.ContainerRequest;
import network.mycelium.containers.provider.remote.Reach;
import network.mycelium.containers.provider.remote.Streams;
import network.mycelium.containers.provider.remote.Window;
import network.mycelium.containers.provider.run.LocalDeployments;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.Usage;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Durations;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.login.CallerStreams;
import network.mycelium.node.login.LoginPlace.Screen;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `container:` commands on running containers.
@Component(service = CommandGroup.class)
public final class ContainerCommands implements CommandGroup {
    private static final String REPLICA = "DEPLOYMENT[/REPLICA]";
    private static final String REPLICA_HELP =
            "A deployment, optionally with a replica's name, number or node; +NAME for an init container or sidecar";

    private final Engine engine;
    private final LocalDeployments deployments;
    private final Replicas replicas;
    private final Reach reach;
    private final ReplicaLocator places;

    @Activate
    public ContainerCommands(
            @Reference Engine engine,
            @Reference LocalDeployments deployments,
            @Reference Reach reach,
            @Reference ReplicaLocator places,
            @Reference Replicas replicas) {
        this.replicas = replicas;
        this.engine = engine;
        this.deployments = deployments;
        this.reach = reach;
        this.places = places;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "container",
                        Command.named("list", "List the containers on this node")
                                .alias("ls", "ps")
                                .access(Access.READ_ONLY)
                                .answers(
                                        "[deployment:text?, container:text?, state:text?, health, restarts:integer, problem]")
                                .runs(_ -> list()),
                        Command.named("inspect", "Show the configuration and state of a container on this node")
                                .argument("CONTAINER", "A container or deployment on this node")
                                .example("web")
                                .runs(a -> inspect(container(a.text("CONTAINER")))),
                        Command.named("stats", "Show the resource usage of containers on this node")
                                .argument("[CONTAINER]", "Show only this container")
                                .access(Access.READ_ONLY)
                                .answers("[container, memory:integer, memory limit:integer, processor seconds:number, "
                                        + "processes:integer, out of memory:integer]")
                                .example("web")
                                .runs(a -> stats(a.has("CONTAINER") ? List.of(container(a.text("CONTAINER"))) : all())),
                        Command.named("restart", "Restart a deployment's container on this node")
                                .argument("DEPLOYMENT", "The deployment whose container to restart")
                                .example("web")
                                .runs(a -> restart(a.text("DEPLOYMENT"), false)),
                        Command.named("stop", "Stop a deployment's container on this node until it is restarted")
                                .argument("DEPLOYMENT", "The deployment whose container to stop")
                                .example("web")
                                .runs(a -> restart(a.text("DEPLOYMENT"), true)),
                        Command.named("copy", "Copy files between a container on this node and the host")
                                .alias("cp")
                                .argument("FROM-FILE", "The source: CONTAINER:PATH, or a path on the host")
                                .argument("TO-FILE", "The destination: a path on the host, or CONTAINER:PATH")
                                .localOnly()
                                .example("web:/etc/nginx/nginx.conf nginx.conf")
                                .example("index.html web:/srv/index.html")
                                .runs(this::copy),
                        NamespaceScope.declare(Command.named("logs", "Show the logs of a deployment from all nodes"))
                                .argument(REPLICA, REPLICA_HELP)
                                .option("--follow|-f", "Keep printing new lines, also of replicas that start later")
                                .option(
                                        "--tail|-n LINES",
                                        integer(-1).or("all"),
                                        "Number of last lines. Default: all, or 10 with --follow")
                                .option(
                                        "--since TIME",
                                        parsedBy(ContainerCommands::time),
                                        "Show only newer lines: a duration such as 10m, or an RFC 3339 time")
                                .usesKey()
                                .example("web -f")
                                .example("web/2 --since 1h30m")
                                .runs(this::logs),
                        NamespaceScope.declare(Command.named("exec", "Run a command in a container on any node"))
                                .details("A terminal is allocated if the caller has one.")
                                .argument(REPLICA, REPLICA_HELP)
                                .argument("[--] COMMAND...", "The program and its arguments")
                                .usesKey()
                                .example("web sh")
                                .example("web/2 -- ls --all /etc")
                                .runs(this::exec),
                        Command.named("attach", "Attach to the input and output of a container on any node")
                                .details("Ctrl-C detaches and leaves the container running.")
                                .argument(REPLICA, REPLICA_HELP)
                                .usesKey()
                                .example("web")
                                .runs(this::attach))
                .topic("Containers");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "CONTAINER" -> all().stream().map(Container::id).toList();
            case "DEPLOYMENT", REPLICA ->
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
        return new CompanionLookup(deployments)
                .find(name)
                .or(() -> all().stream().filter(each -> each.id().equals(name)).findFirst())
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no container %s on this node. See `container list` and `container services %s`."
                                .formatted(name, name)));
    }

    private Table list() {
        Table table = Table.of("deployment", "container", "state", "health", "restarts", "problem");
        Map<String, Container> known = new LinkedHashMap<>();
        all().forEach(container -> known.put(container.id(), container));
        deployments.healthOfEach().forEach((instance, health) -> {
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

    /// Omits the environment, which may contain secrets.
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
                    container instanceof ExternalContainer task
                            ? task.memoryLimit()
                            : container.spec().limits().memoryBytes(),
                    usage.processorTime().toMillis() / 1000.0,
                    usage.processes(),
                    usage.outOfMemory());
        }
        return table;
    }

    private String restart(String instance, boolean stop) {
        if (!deployments.restart(instance, stop)) {
            throw new IllegalArgumentException(
                    "%s does not run on this node. See `container services %s`.".formatted(instance, instance));
        }
        return stop
                ? "Stopping %s on this node until `container restart %s`. `container scale %s 0` stops all replicas."
                        .formatted(instance, instance, instance)
                : "Restarting %s.".formatted(instance);
    }

    private String copy(Arguments a) throws RuntimeFault {
        String from = a.text("FROM-FILE");
        String to = a.text("TO-FILE");
        String[] source = from.split(":", 2);
        String[] target = to.split(":", 2);
        if (source.length == target.length) {
            throw new UsageException("Exactly one of the two arguments must be CONTAINER:PATH.");
        }
        if (source.length == 2) {
            container(source[0]).copyOut(source[1], a.path(to));
        } else {
            container(target[0]).copyIn(a.path(from), target[1]);
        }
        return "Copied %s to %s.".formatted(from, to);
    }

    private Object logs(Arguments a, PrintStream out) throws Exception {
        String name = a.text("DEPLOYMENT");
        NamespaceScope.of(a).requireAmong(name, places.deployments());
        boolean follow = a.has("--follow");
        int tail = a.is("--tail", "all") ? -1 : a.number("--tail", follow ? 10 : -1);
        Optional<Instant> since = a.has("--since") ? Optional.of(a.get("--since", Instant.class)) : Optional.empty();
        List<ReplicaLocator.Place> where = places.of(name);
        Function<ReplicaLocator.Place, ContainerRequest> request =
                place -> ContainerRequest.logs(place.container(), tail, since, follow);
        if (follow) {
            new LogFollower(reach, out).follow(() -> places.now(name), request);
        } else {
            new LogReader(reach, out).read(where, request, where.size() > 1);
        }
        return null;
    }

    /// A bare number is refused, because Docker reads it as a Unix time and other commands as seconds.
    private static Instant time(String text) {
        try {
            return text.matches("(?i)[^:]*[smhdw]")
                    ? Instant.now().minus(Durations.parse(text, SECONDS))
                    : Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "expected 10m, 2h or 2026-01-31T12:00:00Z, not \"%s\".".formatted(text), e);
        }
    }

    private Object attach(Arguments a, PrintStream out) throws Exception {
        ReplicaLocator.Place place = places.of(a.text("DEPLOYMENT")).getFirst();
        reach.run(
                place.node(),
                ContainerRequest.attach(place.container()),
                new Streams(a.input(), out, out, new Window()));
        return null;
    }

    private record CallerTerminal(Screen screen, Window window) implements ReplicaHandle.Terminal {
        @Override
        public void onResize(Consumer<Screen> receiver) {
            window.follow(receiver);
        }
    }

    private Object exec(Arguments a, PrintStream out) throws Exception {
        // Docker's -it is skipped here. As declared flags, -i and -t would be taken out of the program's arguments.
        int first = a.word(0).matches("-[it]+") ? 1 : 0;
        String name = a.word(first);
        NamespaceScope.of(a).requireAmong(name, places.deployments());
        ReplicaHandle replica = replicas.find(name).stream().findFirst().orElseThrow(() -> places.missing(name));
        List<String> command = a.words().subList(first + 1, a.words().size());
        if (command.isEmpty()) {
            throw new UsageException("Missing argument COMMAND.");
        }
        var window = new Window();
        OutputStream output = out;
        OutputStream error = out;
        Optional<Screen> screen = Optional.empty();
        if (a.input() instanceof CallerStreams caller) {
            output = caller.out();
            error = caller.error();
            screen = caller.takeTerminal(window);
        }
        int exit = screen.isPresent()
                ? replica.exec(command, a.input(), output, new CallerTerminal(screen.get(), window))
                : replica.exec(command, a.input(), output, error);
        out.flush();
        if (exit != 0) {
            // A user who leaves an interactive shell needs no message.
            throw new CommandException(
                    exit, screen.isPresent() ? "" : "%s exited with code %d.".formatted(command.getFirst(), exit));
        }
        return null;
    }
}
