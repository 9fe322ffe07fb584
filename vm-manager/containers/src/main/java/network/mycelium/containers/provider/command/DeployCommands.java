package network.mycelium.containers.provider.command;

import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.duration;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.document.DocumentReader;
import network.mycelium.component.document.SourceReader;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.containers.ContainerImages;
import network.mycelium.containers.DeploymentChange;
import network.mycelium.containers.DeploymentRequest;
import network.mycelium.containers.Deployments;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.manifest.ManifestDeployer;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.command.options.DeploymentWords;
import network.mycelium.containers.provider.command.options.VmOptions;
import network.mycelium.containers.provider.compose.InlineValues;
import network.mycelium.containers.provider.compose.translate.ExposedSecrets;
import network.mycelium.containers.provider.compose.translate.VariableSealing;
import network.mycelium.containers.provider.compose.translate.VolumeNames;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.deploy.DocumentAdmission;
import network.mycelium.containers.provider.job.JobFailedException;
import network.mycelium.containers.provider.job.JobRuns;
import network.mycelium.containers.provider.namespace.NamespaceScope;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.containers.provider.serve.Services;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SealedStatements;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;

/// `container:` commands that create, scale, list and remove deployments.
@Component(service = CommandGroup.class)
public final class DeployCommands implements CommandGroup {

    private final Engine engine;
    private final Deployments deployments;
    private final Tenants tenants;
    private final ContainerImages images;
    private final DocumentReader reader;
    private final DeploymentDirectives directing;
    private final ServiceTables tables;
    private final SourceReader sources;
    private final Supplier<InlineValues> stores;
    private final ProjectCommands projects;
    private final Command deploy = declareDeploy();
    private final Command undeploy = declareUndeploy();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile ManifestDeployer manifestDeployer;

    private final ManifestCommands manifests = new ManifestCommands(() -> Optional.ofNullable(manifestDeployer));

    @Activate
    public DeployCommands(
            @Reference Engine engine,
            @Reference Deployments deployments,
            @Reference Tenants tenants,
            @Reference ContainerImages images,
            @Reference DocumentReader reader,
            @Reference SourceReader sources,
            @Reference SealedStatements sealed,
            @Reference DocumentAdmission admission,
            @Reference Director director,
            @Reference InstanceStates states,
            @Reference Services services,
            @Reference NetworkIdentity identity) {
        this.engine = engine;
        this.deployments = deployments;
        this.images = images;
        this.tenants = tenants;
        this.reader = reader;
        this.directing = new DeploymentDirectives(engine.addresses(), director);
        this.tables = new ServiceTables(director, directing, services, identity);
        this.sources = sources;
        this.stores = () -> new InlineValues(sealed, director, deployments);
        this.projects = new ProjectCommands(
                new ProjectCheck(engine, director, directing, admission),
                directing,
                sources,
                stores,
                () -> volumeNames(states),
                this::reached);
    }

    private VolumeNames volumeNames(InstanceStates states) {
        return new VolumeNames(
                states.copies().stream().map(one -> one.copy().name()).collect(Collectors.toSet()),
                directing.all().values().stream()
                        .map(one -> DeploymentDirectives.document(one).deployment())
                        .toList(),
                namespace -> tenants.quota(namespace).isPresent());
    }

    private Command declareDeploy() {
        return DeploymentWords.declare(NamespaceScope.declare(
                        Command.named("deploy", "Create or update containers, a Compose project or a VM")))
                .details("""
                        The network spreads the replicas over the nodes, behind one service address.
                        An update changes the options that you give and keeps all others.
                        Variables are stored encrypted.""")
                .option(
                        "--dry-run",
                        "Show the chosen nodes, a Compose file's translation or the changes of manifests, and change nothing")
                .option(
                        "--wait|--timeout DURATION",
                        duration(SECONDS).or("-1").orElse("5m"),
                        "How long to wait until all replicas are ready; 0 does not wait")
                .option("--force", "Deploy even if no node can run it now")
                .usesKey()
                .example("web --image nginx:1.27 --replicas 3 --port 80 --memory 512M --cpus 0.5")
                .example("db --vm alpine-vm --disk 20G --ssh-key id_ed25519.pub")
                .example("--file compose.yaml")
                .example("--file manifests.yaml")
                .runs((a, out) -> {
                    try {
                        return deploy(a, out);
                    } catch (JobFailedException e) {
                        throw e.asCommandFailure();
                    }
                });
    }

    private Command declareUndeploy() {
        return NamespaceScope.declare(
                        Command.named("undeploy", "Remove a deployment or a Compose project from all nodes"))
                .details("Its volumes and disks are retained.")
                .argument("[DEPLOYMENT]", "The deployment to remove")
                .option("--file|-f FILE...", PATH, "Remove what `deploy` created from this file")
                .option(
                        "--namespace|--project-name NAMESPACE",
                        "Name of the Compose project, or namespace of the manifests")
                .option("--env-file FILE...", PATH, "File of variables, in place of .env")
                .option("--remove-orphans", "Also remove the services that the Compose files no longer have")
                .usesKey()
                .example("web")
                .runs(this::undeploy);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "container",
                        declareDeploy(),
                        declareUndeploy(),
                        NamespaceScope.declare(Command.named("scale", "Set the number of replicas of a deployment"))
                                .argument("DEPLOYMENT", "The deployment to scale")
                                .argument(
                                        "N",
                                        DeploymentWords.REPLICAS,
                                        "Number of replicas, or all for one on each eligible node")
                                .option("--force", "Scale even if no node can run it now")
                                .usesKey()
                                .example("web 3")
                                .runs(this::scale),
                        NamespaceScope.declare(
                                        Command.named("services", "List deployments with their addresses and status"))
                                .argument("[DEPLOYMENT]", "List the replicas of this deployment instead")
                                .access(Access.READ_ONLY)
                                .answers(
                                        "[service, address, ports:texts, replicas, image, revision:integer, nodes:texts, problem] | "
                                                + "[replica, node, address:text?, serving, revision:integer, problem]")
                                .example("web")
                                .runs(a -> a.has("DEPLOYMENT")
                                        ? tables.replicas(permitted(a))
                                        : tables.all(NamespaceScope.of(a))))
                .topic("Deployments");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("DEPLOYMENT") || kind.equals("NAME")
                ? directing.all().keySet()
                : List.of();
    }

    private String permitted(Arguments a) {
        NamespaceScope.of(a).requireAmong(a.text("DEPLOYMENT"), directing.all().keySet());
        return a.text("DEPLOYMENT");
    }

    /// @throws UsageException if the call is limited to namespaces
    private static void requireUnlimited(Arguments a) {
        if (NamespaceScope.of(a).isLimited()) {
            throw new UsageException("Options --file and --within are mutually exclusive.");
        }
    }

    /// The fields that the options set, with their secret variables sealed.
    private Map<String, Object> patch(Arguments a, InlineValues values, DeployWarnings warnings) throws IOException {
        NamespaceScope scope = NamespaceScope.of(a);
        Map<String, Object> given = DeploymentWords.fields(a);
        String instance = DeploymentDirectives.instance(given);
        scope.require(instance);
        ExposedSecrets.in(given).forEach(warning -> warnings.add(warning + "."));
        // A limited caller must not read a file of this node as a disk.
        Map<String, Object> patch =
                sealedPatch(scope.isLimited() ? given : VmOptions.withImportedDisk(a, given, engine, images), values);
        if (scope.isLimited()) {
            scope.require(
                    directing.changed(patch, false).deployment(),
                    Optional.ofNullable(directing.all().get(instance))
                            .map(present -> directing.standing(present).deployment()),
                    tenants);
        }
        return patch;
    }

    private Object deploy(Arguments a, PrintStream out) throws Exception {
        int seconds = a.is("--wait", "-1")
                ? 0
                : Math.clamp(Math.ceilDiv(a.duration("--wait").toMillis(), 1000), 0, Integer.MAX_VALUE);
        InlineValues values = stores.get();
        var warnings = new DeployWarnings(a, out);
        String fields;
        if (a.has("--file")) {
            requireUnlimited(a);
            var files = new DeployFiles(a, deploy, sources);
            if (files.isManifests()) {
                return manifests.deploy(a, files, seconds, out);
            }
            if (files.isCompose()) {
                return projects.deploy(a, files, seconds, out);
            }
            Map<String, Object> given = files.document(reader);
            ExposedSecrets.in(given).forEach(warning -> warnings.add(warning + "."));
            fields = Json.write(VariableSealing.sealed(given, values));
        } else {
            fields = Json.write(patch(a, values, warnings));
        }
        DeploymentRequest request = (a.has("--file") ? DeploymentRequest.of(fields) : DeploymentRequest.patch(fields))
                .withForce(a.has("--force"))
                .withNewDisk(a.has("--new-disk"))
                .withWarnings(warnings::add);
        if (a.has("--dry-run")) {
            Table table = Table.of("node", "runs it", "why");
            deployments
                    .explain(request)
                    .forEach(each -> table.row(each.name(), each.chosen() ? "yes" : "no", each.why()));
            return table;
        }
        DeploymentChange change = values.apply(request);
        if (change.pending().isPresent()) {
            return change.pending().get();
        }
        if (!a.has("--json")) {
            change.notes().forEach(out::println);
        }
        if (seconds > 0) {
            change.awaitReady(Duration.ofSeconds(seconds), progress(a, out));
        }
        warnings.awaitCopy(change, seconds);
        return warnings.addTo(reached(Document.parse(change.document()).deployment(), seconds > 0));
    }

    private Map<String, Object> sealedPatch(Map<String, Object> patch, InlineValues values) {
        Directive current = directing.all().get(DeploymentDirectives.instance(patch));
        return VariableSealing.sealedPatch(
                patch,
                current == null ? Map.of() : directing.standing(current).fields(),
                InlineValues::isInline,
                values);
    }

    /// Prints the progress of a rollout, unless the output is JSON.
    static Consumer<String> progress(Arguments a, PrintStream out) {
        return line -> {
            if (!a.has("--json")) {
                out.println("  " + line);
                out.flush();
            }
        };
    }

    private Shown reached(Deployment deployment, boolean waited) {
        if (deployment.job().isPresent()) {
            return JobRuns.deployed(deployment, waited);
        }
        String address = deployment.address();
        List<String> places = deployment.ports().stream()
                .map(port ->
                        "%s:%d%s".formatted(address, port.port(), port.protocol() == Port.Protocol.UDP ? "/udp" : ""))
                .toList();
        String name = "%s.svc.%s".formatted(deployment.key(), engine.domain());
        return new Shown(
                ServiceTables.reached(deployment, places, name),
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

    private Object undeploy(Arguments a, PrintStream out) throws Exception {
        if (a.has("--file")) {
            requireUnlimited(a);
            var files = new DeployFiles(a, undeploy, sources);
            if (files.isManifests()) {
                return manifests.undeploy(a, files);
            }
            return files.isCompose()
                    ? projects.undeploy(a, files, out)
                    : remove(DeploymentDirectives.instance(files.document(reader)));
        }
        if (a.has("--namespace") || a.has("--env-file") || a.has("--remove-orphans")) {
            throw new UsageException("These options require --file. Name one deployment as NAME.NAMESPACE.");
        }
        return remove(permitted(a));
    }

    private Object remove(String instance) throws Exception {
        Deployment deployment =
                DeploymentDirectives.document(directing.named(instance)).deployment();
        return stores.get()
                .delete(instance)
                .orElse("Removing %s from all nodes.%s".formatted(instance, kept(deployment)));
    }

    private static String kept(Deployment deployment) {
        if (deployment.machine().isPresent() && !deployment.hasReplicatedVolume()) {
            return " Its disks are retained; see `vm disks`.";
        }
        return deployment.hasLocalVolume() || deployment.hasReplicatedVolume()
                ? " Its volumes are retained; see `volume list`."
                : "";
    }

    private Object scale(Arguments a) throws Exception {
        String instance = permitted(a);
        int replicas = a.is("N", "all") ? Deployments.ALL_NODES : a.number("N");
        String count = switch (replicas) {
            case Deployments.ALL_NODES -> "one replica on each node";
            case 1 -> "1 replica";
            default -> replicas + " replicas";
        };
        return deployments
                .scale(instance, replicas, a.has("--force"))
                .pending()
                .orElse("Scaling %s to %s.".formatted(instance, count));
    }
}
