package network.mycelium.containers.provider.command;

import java.io.PrintStream;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.serve.Services;
import network.mycelium.containers.provider.volume.VolumeKeys;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.PeerId;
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
    private final Services services;
    private final Statements statements;
    private final SealedStatements sealed;
    private final NetworkIdentity identity;

    @Activate
    public DeployCommands(
            @Reference Engine engine,
            @Reference Director director,
            @Reference Services services,
            @Reference Volumes volumes,
            @Reference Statements statements,
            @Reference SealedStatements sealed,
            @Reference NetworkIdentity identity) {
        this.engine = engine;
        this.director = director;
        this.directing = new Directing(engine.addresses(), director, volumes::near);
        this.services = services;
        this.statements = statements;
        this.sealed = sealed;
        this.identity = identity;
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
                                Command.of("scale", "DEPLOYMENT N|all", "Say how many replicas there should be", 2, 2),
                                Command.of(
                                        "services",
                                        "[DEPLOYMENT]",
                                        "Services with their addresses; of one, its replicas",
                                        0,
                                        1)))
                .allow(Access.READ_ONLY, "services")
                .usesKey("deploy", "undeploy", "scale")
                .answers(
                        "[service, address, ports:texts, replicas, image, revision:integer, nodes:texts] | "
                                + "[replica, node, address:text?, serving, revision:integer]",
                        "services");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "deploy" -> deploy(a, out);
            case "undeploy" -> undeploy(a.word(0));
            case "scale" -> scale(a);
            case "services" -> a.words().isEmpty() ? services() : replicas(a.word(0));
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
        if (a.has("--dry-run")) {
            return explained(directing.directive(wanted(fields, whole)));
        }
        Directive signed = director.change(
                Directing.key(Directing.instance(fields)),
                now -> {
                    Document document = wanted(fields, whole);
                    VolumeKeys.prepare(document.deployment(), sealed);
                    return directing.directive(document);
                },
                false);
        if (statements.waits("directive", signed.key())) {
            return statements.told("directive", signed.key());
        }
        Deployment deployment = Directing.document(signed).deployment();
        int seconds = a.number("--wait", WAIT_SECONDS);
        if (seconds > 0 && deployment.replicas() != 0) {
            new Wait(director, services::of, a.has("--json") ? null : out, System::nanoTime)
                    .until(deployment, signed, seconds);
        }
        return reached(deployment);
    }

    /// What is deployed now with these changes, or what a file says.
    private Document wanted(Map<String, Object> fields, boolean whole) throws ImageFault {
        Document document = directing.changed(fields, whole);
        if (!document.unknown().isEmpty()) {
            throw new IllegalArgumentException(
                    "A deployment has no such fields: %s. docs/containers.md tells of those that it has."
                            .formatted(String.join(", ", document.unknown())));
        }
        return new Pinning(engine, directing).pinned(document, fields.containsKey("image"));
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
        return statements.waits("directive", directive.key())
                ? statements.told("directive", directive.key())
                : "%s ends on all nodes.".formatted(instance);
    }

    private Object scale(Arguments a) throws Exception {
        Object replicas = a.word(1).equals("all") ? "all" : (Object) a.word(1, DeployCommands::number);
        Directive directive =
                director.change(Directing.key(a.word(0)), now -> directing.scaled(a.word(0), replicas), false);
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

    private Table services() {
        Map<String, ServiceView> views = new LinkedHashMap<>();
        services.all().forEach(view -> views.put(view.key(), view));
        Table table = Table.of("service", "address", "ports", "replicas", "image", "revision", "nodes");
        for (Directive directive : directing.all().values()) {
            Deployment deployment = Directing.document(directive).deployment();
            List<Replica> serving = views.containsKey(deployment.key())
                    ? views.get(deployment.key()).replicas().stream()
                            .filter(Replica::serving)
                            .toList()
                    : List.of();
            int wanted = deployment.replicas() == Deployment.EVERYWHERE
                    ? director.placement(directive).size()
                    : deployment.replicas();
            table.row(
                    deployment.instance(),
                    deployment.address(),
                    deployment.ports().stream()
                            .map(port -> port.port() + (port.protocol() == Port.Protocol.UDP ? "/udp" : ""))
                            .toList(),
                    serving.size() + "/" + wanted,
                    deployment.image().replaceFirst("@sha256:.*", ""),
                    serving.stream().mapToLong(Replica::revision).max().orElse(deployment.revision()),
                    serving.stream().map(replica -> name(replica.node())).toList());
        }
        return table;
    }

    private Table replicas(String instance) {
        Deployment deployment = Directing.document(directing.named(instance)).deployment();
        Table table = Table.of("replica", "node", "address", "serving", "revision");
        services.all().stream()
                .filter(view -> view.key().equals(deployment.key()))
                .flatMap(view -> view.replicas().stream())
                .forEach(replica -> table.row(
                        replica.name(),
                        name(replica.node()),
                        replica.address().map(address -> address.getHostAddress()),
                        replica.serving() ? "yes" : "no",
                        replica.revision()));
        return table;
    }

    private String name(String node) {
        return identity.member(PeerId.parse(node)).map(Member::name).orElse(node);
    }
}
