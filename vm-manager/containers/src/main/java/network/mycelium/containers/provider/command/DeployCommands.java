package network.mycelium.containers.provider.command;

import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.duration;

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
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `container:` commands that create, scale, list and remove deployments.
@Component(service = CommandGroup.class)
public final class DeployCommands implements CommandGroup {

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
                        DeploymentWords.declare(
                                        Command.named("deploy", "Create or update a deployment of containers or a VM"))
                                .details("""
                        The network schedules the replicas, at most one on each node, behind one service address.
                        An update changes the options that you give and keeps all others.""")
                                .option("--dry-run", "Show which nodes would be chosen and why, and change nothing")
                                .option(
                                        "--wait|--timeout DURATION",
                                        duration(SECONDS).or("-1").orElse("5m"),
                                        "How long to wait until all replicas are ready; 0 does not wait")
                                .option("--force", "Deploy even if no node can run it now")
                                .usesKey()
                                .example("web --image nginx:1.27 --replicas 3 --port 80 --memory 512M --cpus 0.5")
                                .example("db --vm alpine-vm --disk 20G --ssh-key id_ed25519.pub")
                                .example("--file app.json")
                                .runs(this::deploy),
                        Command.named("undeploy", "Remove a deployment from all nodes")
                                .details("Its volumes and disks are retained.")
                                .argument("DEPLOYMENT", "The deployment to remove")
                                .usesKey()
                                .example("web")
                                .runs(a -> undeploy(a.text("DEPLOYMENT"))),
                        Command.named("scale", "Set the number of replicas of a deployment")
                                .argument("DEPLOYMENT", "The deployment to scale")
                                .argument(
                                        "N",
                                        DeploymentWords.REPLICAS,
                                        "Number of replicas, or all for one on each eligible node")
                                .option("--force", "Scale even if no node can run it now")
                                .usesKey()
                                .example("web 3")
                                .runs(this::scale),
                        Command.named("services", "List deployments with their addresses and status")
                                .argument("[DEPLOYMENT]", "List the replicas of this deployment instead")
                                .access(Access.READ_ONLY)
                                .answers(
                                        "[service, address, ports:texts, replicas, image, revision:integer, nodes:texts, problem] | "
                                                + "[replica, node, address:text?, serving, revision:integer, problem]")
                                .example("web")
                                .runs(a -> a.has("DEPLOYMENT") ? tables.replicas(a.text("DEPLOYMENT")) : tables.all()))
                .topic("Deployments");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("DEPLOYMENT") || kind.equals("NAME")
                ? directing.all().keySet()
                : List.of();
    }

    private Object deploy(Arguments a, PrintStream out) throws Exception {
        Map<String, Object> fields = DeploymentWords.fields(a);
        boolean whole = a.has("--file");
        int seconds = a.is("--wait", "-1")
                ? 0
                : Math.clamp(Math.ceilDiv(a.duration("--wait").toMillis(), 1000), 0, Integer.MAX_VALUE);
        Optional<DiskOrder> order = a.has("--new-disk") ? MachineChanges.order(Optional.empty()) : Optional.empty();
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

        if (seconds > 0 && deployment.replicas() != 0) {
            new Wait(director, services::of, a.has("--json") ? null : out, System::nanoTime)
                    .until(deployment, signed, seconds);
        }
        warnings.awaitCopy(new ImageHolders(engine, director), deployment.image(), seconds);
        return warnings.addTo(reached(deployment));
    }

    /// The current deployment with these fields changed, or the content of a file.
    private Document wanted(Map<String, Object> fields, boolean whole, Pinning pinning) throws ImageFault {
        Document document = directing.changed(fields, whole);
        if (!document.unknown().isEmpty()) {
            throw new IllegalArgumentException("Unknown deployment fields: %s. See docs/containers.md."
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
                        ? "%s is deployed. It publishes no port.".formatted(deployment.instance())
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
                : "Removing %s from all nodes.%s"
                        .formatted(instance, kept(Directing.document(directive).deployment()));
    }

    private static String kept(Deployment deployment) {
        if (deployment.machine().isPresent()) {
            return " Its disks are retained; see `vm disks`.";
        }
        return deployment.hasLocalVolume() ? " Its volumes are retained; see `volume list`." : "";
    }

    private Object scale(Arguments a) throws Exception {
        String instance = a.text("DEPLOYMENT");
        Object replicas = a.get("N", Object.class);
        Directive directive =
                director.change(Directing.key(instance), now -> directing.scaled(instance, replicas), a.has("--force"));
        return statements.waits("directive", directive.key())
                ? statements.told("directive", directive.key())
                : "Scaling %s to %s."
                        .formatted(
                                instance,
                                a.is("N", "all")
                                        ? "one replica on each node"
                                        : replicas + (replicas.equals(1L) ? " replica" : " replicas"));
    }
}
