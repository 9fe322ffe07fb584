package network.mycelium.component.director.command;

import static java.time.temporal.ChronoUnit.MINUTES;
import static network.mycelium.node.command.ValueType.ACCESS;
import static network.mycelium.node.command.ValueType.SIZE_MIB;
import static network.mycelium.node.command.ValueType.duration;
import static network.mycelium.node.command.ValueType.integer;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.component.Director;
import network.mycelium.component.Lease;
import network.mycelium.component.Roles;
import network.mycelium.component.Roles.Decision;
import network.mycelium.component.Roles.Role;
import network.mycelium.component.Roles.Rule;
import network.mycelium.component.Tasks;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The `network` commands for roles and tasks.
@Component(service = CommandGroup.class)
public final class RoleCommands implements CommandGroup {
    private final NetworkIdentity identity;
    /// Tasks begun from the shell of this node, by name.
    private final Map<String, Lease> begun = new ConcurrentHashMap<>();

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Roles roles;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Director director;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Tasks tasks;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Statements statements;

    @Activate
    public RoleCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "network",
                        roleSyntax().runs(this::define),
                        Command.named("roles", "List the roles with their components and members")
                                .access(Access.READ_ONLY)
                                .answers(
                                        "[role, components:texts, taken by itself:record?, members:texts, not taken:texts]")
                                .runs(a -> roles()),
                        aboutRole("promote", "Assign a role to a member").runs(a -> decide(a, Decision.PROMOTE)),
                        aboutRole("demote", "Remove a role from a member").runs(a -> decide(a, Decision.DEMOTE)),
                        taskSyntax().runs(this::defineTask),
                        Command.named("tasks", "List the tasks with their components")
                                .access(Access.READ_ONLY)
                                .answers("[task, components:texts, begun here:flag]")
                                .runs(a -> tasks()),
                        aboutTask("begin", "Load the components of a task on this node")
                                .alias("start-task")
                                .runs(a -> begin(a.text("TASK"))),
                        aboutTask("end", "Release the components of a task on this node")
                                .alias("stop-task")
                                .runs(a -> end(a.text("TASK"))))
                .topic("Roles and tasks");
    }

    /// The declaration of `network role`. Its options are also the fields of a role in an apply file.
    public static CommandBuilder roleSyntax() {
        return Command.named("role", "Define a role: its components, and which members take it automatically")
                .argument("NAME", "Name of the role")
                .argument("[COMPONENT...]", "A component that members with the role run")
                .option("--auto", "Members that meet the conditions below take the role automatically")
                .option(
                        "--uptime DURATION",
                        duration(MINUTES).orElse(0),
                        "With --auto, the minimum uptime in whole minutes")
                .option("--memory SIZE", SIZE_MIB.orElse(0), "With --auto, the minimum memory")
                .option("--cpus|--processors N", integer(0).orElse(0), "With --auto, the minimum number of CPUs")
                .option("--access LEVEL", ACCESS.orElse("standard"), "With --auto, the minimum access level")
                .usesKey()
                .example("storage ipfs --auto --uptime 1h --memory 4G");
    }

    /// As [#roleSyntax], for `network task`.
    public static CommandBuilder taskSyntax() {
        return Command.named("task", "Define or remove a task: a set of components that a node loads together")
                .argument("NAME", "Name of the task")
                .argument("[COMPONENT...]", "A component of the task. Without any, the task is removed")
                .usesKey()
                .example("forecast weather greeter");
    }

    private static CommandBuilder aboutRole(String name, String summary) {
        return Command.named(name, summary)
                .argument("NODE", "Name or peer ID of the member")
                .argument("ROLE", "Name of the role")
                .usesKey()
                .example("birch storage");
    }

    private static CommandBuilder aboutTask(String name, String summary) {
        return Command.named(name, summary)
                .argument("TASK", "Name of the task")
                .access(Access.STANDARD)
                .example("forecast");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        Roles all = roles;
        Tasks known = tasks;
        return switch (kind) {
            case "NODE" ->
                identity.members().stream()
                        .filter(member -> !member.revoked())
                        .map(Member::name)
                        .toList();
            case "ROLE" ->
                all == null ? List.of() : all.roles().stream().map(Role::name).toList();
            case "TASK" -> known == null ? List.of() : known.rules().keySet();
            default -> List.of();
        };
    }

    @Deactivate
    void deactivate() {
        begun.values().forEach(Lease::close);
    }

    private Object define(Arguments arguments) throws Exception {
        Role role = role(arguments);
        NetworkIdentity.needed(roles).define(role);
        return NetworkIdentity.needed(statements).told("role", role.name());
    }

    /// The role that the arguments of `network role` describe.
    ///
    /// @throws IllegalArgumentException if they are invalid
    public static Role role(Arguments arguments) {
        Optional<Rule> rule = arguments.has("--auto")
                ? Optional.of(new Rule(
                        Duration.ofMinutes(arguments.number("--uptime")),
                        arguments.number("--memory"),
                        arguments.number("--cpus"),
                        arguments.get("--access", Access.class)))
                : Optional.empty();
        return new Role(arguments.text("NAME"), arguments.all("COMPONENT"), rule);
    }

    private Object roles() {
        Table table = Table.of("role", "components", "taken by itself", "members", "not taken");
        Roles all = NetworkIdentity.needed(roles);
        for (Role role : all.roles()) {
            table.row(
                    role.name(),
                    role.components(),
                    role.rule().map(RoleCommands::shown),
                    identity.members().stream()
                            .filter(m ->
                                    !m.revoked() && all.of(m.peer().toString()).contains(role.name()))
                            .map(m -> m.name())
                            .sorted()
                            .toList(),
                    untaken(role.name()));
        }
        return table;
    }

    /// Members that should have a role and have not, with why.
    private List<String> untaken(String role) {
        return NetworkIdentity.needed(director).nodes().stream()
                .filter(node -> node.untaken().containsKey(role))
                .map(node -> node.name() + ": " + node.untaken().get(role))
                .toList();
    }

    private static Shown shown(Rule rule) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("uptime minutes", rule.uptime().toMinutes());
        data.put("memory MiB", rule.memoryMiB());
        data.put("processors", rule.processors());
        data.put("access", rule.access().text());
        return new Shown(
                "up %d min, %d MiB, %d CPUs, %s access".formatted(data.values().toArray()), data);
    }

    private Object decide(Arguments arguments, Decision decision) throws Exception {
        String peer = identity.named(arguments.text("NODE")).peer().toString();
        NetworkIdentity.needed(roles).decide(peer, arguments.text("ROLE"), decision);
        return NetworkIdentity.needed(statements).told("member-roles", peer);
    }

    private Object defineTask(Arguments arguments) throws Exception {
        NetworkIdentity.needed(tasks).define(arguments.text("NAME"), arguments.all("COMPONENT"));
        return NetworkIdentity.needed(statements).told("task", arguments.text("NAME"));
    }

    private Object tasks() {
        Table table = Table.of("task", "components", "begun here");
        NetworkIdentity.needed(tasks)
                .rules()
                .forEach((task, components) -> table.row(task, components, begun.containsKey(task)));
        return table;
    }

    private Object begin(String task) throws Exception {
        if (begun.containsKey(task)) {
            throw new IllegalArgumentException("Task %s is already started on this node.".formatted(task));
        }
        Lease lease = NetworkIdentity.needed(tasks).begin(task, "operator");
        if (begun.putIfAbsent(task, lease) != null) {
            lease.close();
        }
        return "Task %s is started on this node.".formatted(task);
    }

    private Object end(String task) {
        Lease lease = begun.remove(task);
        if (lease == null) {
            throw new IllegalArgumentException("Task %s is not started on this node.".formatted(task));
        }
        lease.close();
        return "Task %s is stopped on this node.".formatted(task);
    }
}
