package network.mycelium.component.provider.command;

import static network.mycelium.node.command.ValueType.integer;
import static network.mycelium.node.command.ValueType.keyword;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentEvent;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentHistory;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.Dependents;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.Plan;
import network.mycelium.component.UpdateOrder;
import network.mycelium.component.provider.CurrentChange;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `component:` what runs on this node, and why.
@Component(service = CommandGroup.class)
public final class ComponentCommands implements CommandGroup {
    private static final String OPERATOR = "operator";
    /// How often a change is planned while others come before it.
    private static final int MOST_PLANS = 20;

    private static final Duration REPORT_PERIOD = Duration.ofSeconds(10);

    private static final String VERSIONED = "The component, optionally with a version (@1.2.0) or a range (@[1.2,2))";
    private static final String FORCE = "Load a quarantined version, or unload a component that others hold";
    private static final ValueType ORDER = keyword(UpdateOrder.class).orElse("automatic");
    private static final String PLAN =
            "{component, version, fetch:texts, fetch bytes:integer, install:texts, keep:texts, "
                    + "stop and remove:texts, free at once:texts, would restart:texts, warnings:texts}";

    private final ComponentManager manager;
    private final DirectedComponents directed;
    private final RepositoryIndex index;
    private final ComponentPage page;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile ComponentHistory history;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile CurrentChange current;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Dependents> dependents = List.of();

    @Activate
    public ComponentCommands(
            @Reference ComponentManager manager,
            @Reference DirectedComponents directed,
            @Reference RepositoryIndex index,
            @Reference BundleStore store) {
        this.manager = manager;
        this.directed = directed;
        this.index = index;
        this.page = new ComponentPage(index, store);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "component",
                Command.named("list", "List the components on this node")
                        .access(Access.READ_ONLY)
                        .answers("[name, version, state, holders:texts, bundles:integer, problem]")
                        .runs(a -> list()),
                named("info", "Show the details of a component, loaded or not")
                        .option("--page", "Print the component's documentation instead")
                        .access(Access.READ_ONLY)
                        .answers("{name, version, state, problem, holders:texts, needed by:texts, bundles:texts, "
                                + "previous, rejected:texts, offered:texts, pinned:flag, restarts:integer} | {name, "
                                + "version, state, would install:texts, would fetch bytes:integer, warnings:texts} | "
                                + "text")
                        .runs(a -> a.has("--page") ? page(a.text("NAME")) : info(a.text("NAME"))),
                Command.named("plan", "Show what a change would do, without applying it")
                        .argument("CHANGE", keyword(Change.Kind.class), "The change to plan")
                        .argument("NAME[@VERSIONS]", ComponentName.TYPE, VERSIONED)
                        .option("--force", FORCE)
                        .access(Access.READ_ONLY)
                        .answers(PLAN)
                        .example("load ipfs")
                        .runs((a, out) -> show(plan(change(a.get("CHANGE", Change.Kind.class), a), a, out))),
                command(Change.Kind.LOAD, "Load a component and keep it across restarts"),
                command(Change.Kind.UNLOAD, "Unload a component, unless something else still needs it"),
                command(Change.Kind.UPDATE, "Update a component or a library, and rewire its dependents"),
                command(Change.Kind.ROLLBACK, "Restore the bundles from before the last update"),
                named("restart", "Stop and start a component, or one of its bundles")
                        .details("Bundles that other components also use keep running, unless you name one.")
                        .access(Access.STANDARD)
                        .runs(this::restart),
                named("why", "List what keeps a component loaded")
                        .access(Access.READ_ONLY)
                        .answers("[component, kept by, reason]")
                        .runs(a -> why(a.text("NAME"))),
                Command.named("history", "List component events, the newest first")
                        .argument("[NAME]", "List only the events of this component")
                        .option("--limit N", integer(0).orElse(20), "Number of events")
                        .access(Access.READ_ONLY)
                        .answers("[time:time, event, component, version, cause, detail]")
                        .example("ipfs --limit 5")
                        .runs(this::history),
                named("pin", "Keep a component loaded and cached until it is unpinned")
                        .runs(a -> pin(a.text("NAME"), true)),
                named("unpin", "Remove the pin of a component").runs(a -> pin(a.text("NAME"), false)));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("NAME")
                ? Stream.concat(
                                manager.components().stream().map(ComponentStatus::name),
                                index.search("").stream().flatMap(ref -> index.componentOf(ref).stream()))
                        .toList()
                : List.of();
    }

    private static CommandBuilder named(String name, String summary) {
        return Command.named(name, summary)
                .argument("NAME", ComponentName.TYPE, "The component")
                .example("ipfs");
    }

    private Command command(Change.Kind kind, String summary) {
        CommandBuilder command = Command.named(kind.name().toLowerCase(Locale.ROOT), summary)
                .argument("NAME[@VERSIONS]", ComponentName.TYPE, VERSIONED)
                .option("--dry-run", "Show the plan without applying it")
                .option("--force", FORCE);
        if (kind == Change.Kind.UPDATE || kind == Change.Kind.ROLLBACK) {
            command = command.option(
                    "--order ORDER", ORDER, "Whether the running version stops before the other one starts");
        } else if (kind == Change.Kind.UNLOAD) {
            command = command.option("--yes", "Do not ask if workloads depend on the component");
        }
        return command.access(Access.STANDARD)
                .answers("{component, version, installed:texts, removed:texts, restarted:texts, warnings:texts} | "
                        + PLAN)
                .example("ipfs")
                .runs((a, out) -> apply(change(kind, a), a, out));
    }

    private static Change change(Change.Kind kind, Arguments a) {
        UpdateOrder order = a.has("--order") ? a.get("--order", UpdateOrder.class) : UpdateOrder.AUTOMATIC;
        return new Change(kind, a.text("NAME"), OPERATOR, a.has("--force"), order);
    }

    private Object list() {
        Table table = Table.of("name", "version", "state", "holders", "bundles", "problem");
        for (ComponentStatus c : manager.components()) {
            table.row(c.name(), c.version(), c.state(), c.holders(), c.bundles().size(), c.problem());
        }
        directed.halted().forEach((name, why) -> {
            if (loaded(name).isEmpty()) {
                table.row(name, "", "HALTED", List.of(), 0, why);
            }
        });
        return table;
    }

    private List<ComponentStatus> loaded(String name) {
        return manager.components().stream()
                .filter(c -> name.equals(c.name()) || name.equals(c.name() + "@" + c.version()))
                .toList();
    }

    private Object info(String name) throws ComponentException {
        List<ComponentStatus> found = loaded(name);
        if (found.isEmpty()) {
            Plan plan = manager.plan(new Change(Change.Kind.LOAD, name, OPERATOR, false));
            if (!loaded(plan.component()).isEmpty()) {
                return info(plan.component());
            }
            Map<String, Object> values = new LinkedHashMap<>();
            values.put("name", plan.component());
            values.put("version", plan.version());
            values.put("state", "not loaded");
            values.put("would install", plan.install());
            values.put("would fetch bytes", plan.fetchBytes());
            values.put("warnings", plan.warnings());
            return Table.single(values);
        }
        ComponentStatus c = found.get(0);
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("name", c.name());
        values.put("version", c.version());
        values.put("state", c.state());
        values.put("problem", c.problem());
        values.put("holders", c.holders());
        values.put("needed by", c.neededBy());
        values.put("bundles", c.bundles());
        values.put("previous", c.previous());
        values.put(
                "rejected",
                c.rejected().stream().map(r -> r.version() + ": " + r.problem()).toList());
        values.put("offered", offered(c.name()));
        values.put("pinned", c.pinned());
        values.put("restarts", c.restarts());
        return Table.single(values);
    }

    private String page(String name) throws RepositoryException {
        Set<String> versions =
                loaded(name).stream().map(ComponentStatus::version).collect(Collectors.toSet());
        return page.read(name.replaceFirst("@.*", ""), versions);
    }

    private List<String> offered(String name) {
        return index.search(name).stream()
                .filter(ref -> ref.symbolicName().equals(name)
                        || index.componentOf(ref).filter(name::equals).isPresent())
                .map(ref -> ref.version())
                .toList();
    }

    private static Table show(Plan plan) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("component", plan.component());
        values.put("version", plan.version());
        values.put("fetch", plan.fetch());
        values.put("fetch bytes", plan.fetchBytes());
        values.put("install", plan.install());
        values.put("keep", plan.keep());
        values.put("stop and remove", plan.stop());
        values.put("free at once", plan.refresh());
        values.put("would restart", plan.restart().isEmpty() ? new Shown("none", List.of()) : plan.restart());
        values.put("warnings", plan.warnings());
        return Table.single(values);
    }

    private Plan plan(Change change, Arguments arguments, PrintStream out) throws ComponentException {
        return manager.plan(
                change, arguments.has("--json") ? ComponentManager.Progress.NONE : text -> out.println("  " + text));
    }

    private Object apply(Change change, Arguments arguments, PrintStream out) throws Exception {
        if (arguments.has("--dry-run")) {
            return show(plan(change, arguments, out));
        }
        awaitOtherChange(arguments.has("--json") ? _ -> {} : out::println);
        for (int tries = 1; ; tries++) {
            try {
                Plan plan = plan(change, arguments, out);
                if (tries == 1 && change.kind() == Change.Kind.UNLOAD && !plan.changesNoBundle()) {
                    Dependents.confirm(dependents, plan.component(), arguments, out);
                }
                return run(plan, arguments, out);
            } catch (ComponentException e) {
                // The network directs something meanwhile. Nobody chose this very plan, so a newer one does.
                if (e.kind() != ComponentException.Kind.STALE || tries == MOST_PLANS) {
                    throw e;
                }
            }
        }
    }

    private Object restart(Arguments arguments, PrintStream out) throws ComponentException {
        Consumer<String> report = arguments.has("--json") ? _ -> {} : out::println;
        awaitOtherChange(report);
        manager.restart(arguments.text("NAME"), text -> report.accept("  " + text));
        return arguments.text("NAME") + " is restarted.";
    }

    /// Unlike the wait for the manager's lock, this one shows its cause and can be cancelled.
    private void awaitOtherChange(Consumer<String> report) throws ComponentException {
        CurrentChange other = current;
        try {
            for (Optional<String> step; other != null && (step = other.await(REPORT_PERIOD)).isPresent(); ) {
                report.accept("Waiting for the change of " + step.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ComponentException(ComponentException.Kind.NOT_READY, "Interrupted; nothing was changed.", e);
        }
    }

    private Object run(Plan plan, Arguments arguments, PrintStream out) throws ComponentException {
        boolean quiet = arguments.has("--json");
        if (!quiet) {
            out.println(PlanText.sentence(plan));
            plan.warnings().forEach(warning -> out.println("Warning: " + warning + "."));
        }
        manager.run(
                plan,
                quiet
                        ? ComponentManager.Progress.NONE
                        : text -> {
                            out.println("  " + text);
                            out.flush();
                        });
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("component", plan.component());
        values.put("version", plan.version());
        values.put("installed", plan.install());
        values.put("removed", plan.stop());
        values.put("restarted", plan.restart());
        values.put("warnings", plan.warnings());
        return quiet ? Table.single(values) : PlanText.done(plan);
    }

    private Object why(String name) throws ComponentException {
        List<ComponentStatus> found = loaded(name);
        if (found.isEmpty()) {
            throw new ComponentException(
                    ComponentException.Kind.NOT_FOUND,
                    "No component %s is loaded. See `component list`.".formatted(name));
        }
        Table table = Table.of("component", "kept by", "reason");
        for (ComponentStatus c : found) {
            String key = c.name() + "@" + c.version();
            c.holders()
                    .forEach(h -> table.row(
                            key, h, h.equals(OPERATOR) ? "loaded in the shell, until unloaded there" : "lease"));
            c.neededBy().forEach(n -> table.row(key, n, "requires it"));
            if (c.pinned()) {
                table.row(key, "pin", "pinned, until unpinned");
            }
            if (c.holders().isEmpty() && c.neededBy().isEmpty() && !c.pinned()) {
                table.row(key, "nobody", "unused; it is unloaded soon, or when memory runs low");
            }
        }
        return table;
    }

    private Object history(Arguments arguments) throws Exception {
        ComponentHistory available = history;
        if (available == null) {
            throw new IllegalStateException("The database is not available. See `node log` instead.");
        }
        Table table = Table.of("time", "event", "component", "version", "cause", "detail");
        int limit = arguments.number("--limit");
        List<ComponentEvent> events = available.recent(arguments.word(0, ""), Math.max(limit, limit + 1));
        events.stream()
                .limit(limit)
                .forEach(e -> table.row(e.time(), e.type(), e.component(), e.version(), e.cause(), e.detail()));
        return events.size() > limit
                ? new Shown(table.text() + "\nOlder events are not shown; raise --limit.", table)
                : table;
    }

    private Object pin(String name, boolean pinned) throws ComponentException {
        manager.pin(name, pinned);
        return name + (pinned ? " is pinned." : " is no longer pinned.");
    }
}
