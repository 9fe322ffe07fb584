package network.mycelium.containers.provider.admission;

import static network.mycelium.node.command.ValueType.SIZE_GIB;
import static network.mycelium.node.command.ValueType.SIZE_MIB;
import static network.mycelium.node.command.ValueType.decimal;
import static network.mycelium.node.command.ValueType.integer;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.network.bridge.Subnet;
import network.mycelium.containers.provider.namespace.NamespaceScope;
import network.mycelium.containers.provider.namespace.Quota;
import network.mycelium.containers.provider.namespace.Quota.Resource;
import network.mycelium.containers.provider.namespace.QuotaLedger;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.support.json.Fields;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `container namespaces` and `container namespace`.
@Component(service = CommandGroup.class)
public final class NamespaceCommands implements CommandGroup {
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,59}[a-z0-9])?");
    private static final Duration FOREVER = Duration.ofDays(100 * 365);
    private static final String NONE = "none";

    private final Admission admission;
    private final Tenants tenants;
    private final Statements statements;

    @Activate
    public NamespaceCommands(
            @Reference Admission admission, @Reference Tenants tenants, @Reference Statements statements) {
        this.admission = admission;
        this.tenants = tenants;
        this.statements = statements;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "container",
                        NamespaceScope.declare(Command.named("namespaces", "List tenants with their usage and quotas"))
                                .access(Access.READ_ONLY)
                                .answers(
                                        "[namespace, memory, cpus, replicas, volumes, allowed:texts, egress:texts, problem]")
                                .example("--within shop")
                                .runs(a -> list(NamespaceScope.of(a))),
                        Command.named("namespace", "Manage tenants: namespaces with quotas and isolation")
                                .subcommand(Command.named("set", "Create a tenant, or change its quota")
                                        .details("Options that you omit keep their values. A new tenant has no limits.")
                                        .argument("NAMESPACE", "The namespace")
                                        .option(
                                                "--memory SIZE",
                                                SIZE_MIB.or(NONE),
                                                "Sum of the memory limits of all replicas")
                                        .option(
                                                "--cpus N",
                                                decimal(0, 1_000_000).or(NONE),
                                                "Sum of the CPU limits of all replicas")
                                        .option("--replicas N", integer(0).or(NONE), "Number of replicas")
                                        .option(
                                                "--volumes SIZE",
                                                SIZE_GIB.or(NONE),
                                                "Sum of the sizes of volumes and VM disks")
                                        .option(
                                                "--volume-size SIZE",
                                                SIZE_GIB.between("16M", "65536G"),
                                                "Size of each new volume. Default: 1G")
                                        .option("--allow NAMESPACE,...", "Other namespaces that may connect, or none")
                                        .option(
                                                "--egress TARGET,...",
                                                "Other namespaces and private ranges that it may reach, or none")
                                        .example("shop --memory 4G --cpus 2 --replicas 10 --volumes 20G")
                                        .runs(this::set))
                                .subcommand(Command.named("list", "List tenants with their usage and quotas")
                                        .alias("ls")
                                        .runs(_ -> list(new NamespaceScope(List.of()))))
                                .subcommand(Command.named("remove", "Remove the quota and isolation of a namespace")
                                        .alias("rm")
                                        .details("Its deployments keep running.")
                                        .argument("NAMESPACE", "The tenant")
                                        .example("shop")
                                        .runs(a -> remove(a.text("NAMESPACE"))))
                                .usesKey()
                                .build())
                .topic("Namespaces");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("NAMESPACE") ? tenants.names() : List.of();
    }

    private Table list(NamespaceScope scope) {
        Table table = Table.of("namespace", "memory", "cpus", "replicas", "volumes", "allowed", "egress", "problem");
        for (String name : tenants.names()) {
            tenants.quota(name).filter(_ -> scope.includes(name)).ifPresent(quota -> {
                var ledger = new QuotaLedger(quota, admission.members(name));
                List<Object> row = new ArrayList<>(List.of(name));
                for (Resource resource : Resource.values()) {
                    Long limit = quota.limits().get(resource);
                    row.add(resource.show(ledger.used(resource))
                            + (limit == null ? "" : " of " + resource.show(limit)));
                }
                row.add(quota.allowed());
                row.add(quota.egress());
                row.add(String.join("; ", ledger.problems()));
                table.row(row.toArray());
            });
        }
        return table;
    }

    private String set(Arguments a) throws IdentityException {
        String name = label(a.text("NAMESPACE"));
        if (name.equals(Deployment.DEFAULT_NAMESPACE)) {
            throw new UsageException("The namespace default cannot be a tenant. Choose another name.");
        }
        if (name.matches("\\d+")) {
            throw new UsageException("A tenant's name needs a letter, because NAME.0 also names a stateful replica.");
        }
        Optional<Statement> read = statements.find(Tenants.KIND, name);
        if (!tenants.names().contains(name)) {
            requireLater(name);
        }
        Quota before = tenants.quota(name).orElse(Quota.UNLIMITED);
        Map<Resource, Long> limits = new HashMap<>(before.limits());
        limit(a, "--memory", Resource.MEMORY, a::size, limits);
        limit(a, "--cpus", Resource.CPUS, option -> Math.round(a.decimal(option) * 1000), limits);
        limit(a, "--replicas", Resource.REPLICAS, a::longNumber, limits);
        limit(a, "--volumes", Resource.VOLUMES, a::size, limits);
        var quota = new Quota(
                limits,
                a.has("--volume-size") ? a.size("--volume-size") : before.volumeSize(),
                a.has("--allow") ? entries(a, "--allow", NamespaceCommands::label) : before.allowed(),
                a.has("--egress") ? entries(a, "--egress", NamespaceCommands::target) : before.egress());
        List<Deployment> members = admission.members(name);
        var ledger = new QuotaLedger(quota, members);
        Optional<QuotaLedger> old = admission.ledger(name);
        for (Deployment each : members) {
            QuotaLedger.Grant grant = ledger.grant(each).orElseThrow();
            int running = old.flatMap(was -> was.grant(each))
                    .map(QuotaLedger.Grant::replicas)
                    .orElse(Integer.MAX_VALUE);
            if (!grant.reason().isEmpty() && grant.replicas() < running) {
                throw new IllegalArgumentException(
                        "This would stop replicas of %s: %s. Change or scale down that deployment first."
                                .formatted(each.instance(), grant.reason()));
            }
        }
        statements.publish(Tenants.KIND, name, quota.toBytes(), FOREVER, read);
        return statements.told(Tenants.KIND, name);
    }

    /// Nodes tell by the times of the statements whether a deployment was signed before or after a removal.
    private void requireLater(String name) {
        Instant last =
                statements.find(Tenants.KIND, name).map(Statement::issued).orElse(Instant.EPOCH);
        if (!Instant.now().isAfter(last)) {
            throw new IllegalStateException(
                    "The last change of %s is dated %s, which is ahead of this node's clock. Correct the clock, or wait."
                            .formatted(name, last));
        }
    }

    private static void limit(
            Arguments a, String option, Resource resource, ToLongFunction<String> value, Map<Resource, Long> limits) {
        if (a.is(option, NONE)) {
            limits.remove(resource);
        } else if (a.has(option)) {
            limits.put(resource, value.applyAsLong(option));
        }
    }

    private static List<String> entries(Arguments a, String option, UnaryOperator<String> check) {
        List<String> names = a.list(option, "");
        if (names.size() > Quota.MOST_ALLOWED) {
            throw new UsageException("Option %s takes at most %d entries.".formatted(option, Quota.MOST_ALLOWED));
        }
        return names.equals(List.of(NONE))
                ? List.of()
                : names.stream().map(check).toList();
    }

    private static String target(String entry) {
        return Quota.isRange(entry) ? Subnet.parse(entry).toString() : label(entry);
    }

    private static String label(String name) {
        if (!LABEL.matcher(name).matches()) {
            throw new UsageException("Invalid namespace \"%s\": expected 1 to 61 lowercase letters, digits and hyphens."
                    .formatted(Fields.shown(name)));
        }
        return name;
    }

    private String remove(String name) throws IdentityException {
        if (!tenants.names().contains(name)) {
            throw new IllegalArgumentException("%s is not a tenant. See `container namespaces`.".formatted(name));
        }
        requireLater(name);
        // It stays, because without any statement the deployments of a former tenant would wait for one.
        statements.publish(Tenants.KIND, name, new byte[0], FOREVER);
        return statements.told(Tenants.KIND, name);
    }
}
