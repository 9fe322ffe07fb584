package network.mycelium.containers.provider.command;

import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.DiskOrder;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.image.ImageHolders;
import network.mycelium.containers.provider.serve.Services;
import network.mycelium.containers.provider.volume.VolumeKeys;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `container:` what should run in the network, and where it is reached.
@Component(service = CommandGroup.class)
public final class DeployCommands implements CommandGroup {
    private static final int WAIT_SECONDS = 300;

    private final Engine engine;
    private final Director director;
    private final Directing directing;
    private final MachineChanges machines;
    private final Services services;
    private final Statements statements;
    private final SealedStatements sealed;
    private final ServiceTables tables;

    @Activate
    public DeployCommands(
            @Reference Engine engine,
            @Reference Director director,
            @Reference InstanceStates states,
            @Reference Services services,
            @Reference Volumes volumes,
            @Reference Statements statements,
            @Reference SealedStatements sealed,
            @Reference NetworkIdentity identity) {
        this.engine = engine;
        this.director = director;
        this.directing = new Directing(engine.addresses(), director, volumes::near);
        this.machines = new MachineChanges(director, directing, states, sealed);
        this.services = services;
        this.statements = statements;
        this.sealed = sealed;
        this.tables = new ServiceTables(director, directing, services, identity);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "container",
                        List.of(
                                Command.of(
                                                "deploy",
                                                DeploymentWords.USAGE,
                                                "Run an image on nodes that the network chooses, at one address",
                                                0,
                                                1)
                                        .with(DeploymentWords.FLAGS, DeploymentWords.VALUED),
                                Command.of("undeploy", "DEPLOYMENT", "End a deployment on all nodes", 1, 1),
                                Command.of(
                                                "scale",
                                                "DEPLOYMENT N|all [--force]",
                                                "Say how many replicas there should be",
                                                2,
                                                2)
                                        .flags("--force"),
                                Command.of(
                                        "services",
                                        "[DEPLOYMENT]",
                                        "Services with their addresses; of one, its replicas",
                                        0,
                                        1)))
                .allow(Access.READ_ONLY, "services")
                .usesKey("deploy", "undeploy", "scale")
                .answers(
                        "[service, address, ports:texts, replicas, image, revision:integer, nodes:texts, problem] | "
                                + "[replica, node, address:text?, serving, revision:integer, problem]",
                        "services");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "deploy" -> deploy(a, out);
            case "undeploy" -> undeploy(a.word(0));
            case "scale" -> scale(a);
            case "services" -> a.words().isEmpty() ? tables.all() : tables.replicas(a.word(0));
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "DEPLOYMENT", "NAME" -> directing.all().keySet();
            case "--class" ->
                List.of("critical-infrastructure", "distributed-service", "user-application", "client-service");
            default -> List.of();
        };
    }

    private Object deploy(Arguments a, PrintStream out) throws Exception {
        Map<String, Object> fields = DeploymentWords.fields(a);
        boolean whole = a.has("--file");
        Optional<DiskOrder> order =
                a.has(DeploymentWords.NEW_DISK) ? MachineChanges.order(Optional.empty()) : Optional.empty();
        var warnings = new DeployWarnings(a, out);
        var pinning = new Pinning(engine, directing, !a.has("--dry-run"), warnings::add);
        if (a.has("--dry-run")) {
            return explained(directing.directive(
                    machines.check(wanted(fields, whole, pinning), order).document()));
        }
        var change = new AtomicReference<MachineChanges.Change>();
        Directive signed = director.change(
                Directing.key(Directing.instance(fields)),
                now -> {
                    change.set(machines.check(wanted(fields, whole, pinning), order));
                    Document document = machines.seal(change.get());
                    VolumeKeys.prepare(document.deployment(), sealed);
                    return directing.directive(document);
                },
                a.has("--force"));
        if (statements.waits("directive", signed.key())) {
            return statements.told("directive", signed.key());
        }
        machines.signed(change.get());
        if (!a.has("--json")) {
            change.get().notes().forEach(out::println);
        }
        Deployment deployment = Directing.document(signed).deployment();
        int seconds = a.number("--wait", WAIT_SECONDS);
        if (seconds > 0 && deployment.replicas() != 0) {
            new Wait(director, services::of, a.has("--json") ? null : out, System::nanoTime)
                    .until(deployment, signed, seconds);
        }
        warnings.awaitCopy(new ImageHolders(engine, director), deployment.image(), seconds);
        return warnings.addTo(reached(deployment));
    }

    /// What is deployed now with these changes, or what a file says.
    private Document wanted(Map<String, Object> fields, boolean whole, Pinning pinning) throws ImageFault {
        Document document = directing.changed(fields, whole);
        if (!document.unknown().isEmpty()) {
            throw new IllegalArgumentException(
                    "A deployment has no such fields: %s. docs/containers.md tells of those that it has."
                            .formatted(String.join(", ", document.unknown())));
        }
        return pinning.pinned(document, fields.containsKey("image"));
    }

    private Object explained(Directive directive) {
        Table table = Table.of("node", "runs it", "why");
        director.explain(directive).forEach(each -> table.row(each.name(), each.chosen() ? "yes" : "no", each.why()));
        return table;
    }

    private Shown reached(Deployment deployment) {
        String address = deployment.address();
        List<String> places = deployment.ports().stream()
                .map(port ->
                        "%s:%d%s".formatted(address, port.port(), port.protocol() == Port.Protocol.UDP ? "/udp" : ""))
                .toList();
        String name = "%s.svc.%s".formatted(deployment.key(), engine.domain());
        return new Shown(
                places.isEmpty()
                        ? "%s runs; it publishes no port.".formatted(deployment.instance())
                        : "%s is reached at %s, from containers also as %s."
                                .formatted(deployment.instance(), String.join(", ", places), name),
                Map.of(
                        "deployment",
                        deployment.instance(),
                        "revision",
                        deployment.revision(),
                        "image",
                        deployment.image(),
                        "address",
                        address,
                        "name",
                        name,
                        "reached",
                        places));
    }

    private Object undeploy(String instance) throws Exception {
        Directive directive = directing.named(instance);
        director.withdraw(directive.key());
        machines.release(Optional.of(Directing.document(directive).deployment()));
        return statements.waits("directive", directive.key())
                ? statements.told("directive", directive.key())
                : "%s ends on all nodes.%s"
                        .formatted(instance, kept(Directing.document(directive).deployment()));
    }

    private static String kept(Deployment deployment) {
        if (deployment.machine().isPresent()) {
            return " Its disks stay; see `vm disks`.";
        }
        return deployment.hasLocalVolume() ? " Its volumes stay; see `volume list`." : "";
    }

    private Object scale(Arguments a) throws Exception {
        Object replicas = a.word(1).equals("all") ? "all" : (Object) a.word(1, DeployCommands::number);
        Directive directive = director.change(
                Directing.key(a.word(0)), now -> directing.scaled(a.word(0), replicas), a.has("--force"));
        return statements.waits("directive", directive.key())
                ? statements.told("directive", directive.key())
                : "%s gets %s."
                        .formatted(
                                a.word(0), replicas.equals("all") ? "a replica on each node" : a.word(1) + " replicas");
    }

    private static Long number(String text) {
        if (!text.matches("\\d{1,4}")) {
            throw new UsageException("There can be 0 to 1000 replicas, or all; not " + text + ".");
        }
        return Long.valueOf(text);
    }
}
