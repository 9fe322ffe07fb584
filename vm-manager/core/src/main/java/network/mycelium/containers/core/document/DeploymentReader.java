package network.mycelium.containers.core.document;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import network.mycelium.containers.core.AccessRules;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Deployment.Program;
import network.mycelium.containers.core.Deployment.Restart;
import network.mycelium.containers.core.Deployment.Security;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.core.Endpoint;
import network.mycelium.containers.core.Endpoint.Balance;
import network.mycelium.containers.core.Endpoint.Failover;
import network.mycelium.containers.core.Endpoint.Selection;
import network.mycelium.containers.core.Job;
import network.mycelium.containers.core.Machine;
import network.mycelium.containers.core.Placement;
import network.mycelium.containers.core.Placement.Preference;
import network.mycelium.containers.core.Pod;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.Replication;
import network.mycelium.containers.core.ServiceClass;
import network.mycelium.containers.core.Update;
import network.mycelium.containers.core.Update.Strategy;
import network.mycelium.containers.core.Volume;
import network.mycelium.support.json.Fields;

/// What the fields of a document mean, and what they are where they are missing.
final class DeploymentReader {
    static final int MOST_REPLICAS = 1000;
    static final int MOST_ITEMS = 64;
    /// A container that nobody gave a limit gets this much: enough for most, and no danger to its node.
    static final int USUAL_MEMORY = 256;

    static final Pattern SIGNAL = Pattern.compile("(SIG)?[A-Z0-9+]{2,10}|\\d{1,2}");

    static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final Pattern UID = Pattern.compile("[0-9a-f]{8}");
    static final Pattern IMAGE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:/@+-]{0,511}");
    static final Pattern ADDRESS = Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}");
    private static final Pattern SERVICE = Pattern.compile("[a-z0-9-]{1,63}\\.[a-z0-9-]{1,63}");
    private static final Pattern CAPABILITY = Pattern.compile("CAP_[A-Z_]{1,32}");
    private static final Pattern GRANT = Pattern.compile("[a-z0-9.-]{0,63}");
    /// Refuses the names that `uname` prints, which no node reports.
    private static final Pattern ARCHITECTURE = Pattern.compile("(?!aarch64)[a-z0-9]{2,12}");

    private static final String A_LABEL =
            "a DNS label: 1 to 63 lowercase letters, digits and hyphens, with no hyphen at either end";

    private DeploymentReader() {}

    static Deployment read(Fields fields) {
        String name = name(fields, "name", "");
        if (name.isEmpty()) {
            throw fields.fault("name", "a deployment needs a name");
        }
        String namespace = name(fields, "namespace", Deployment.DEFAULT_NAMESPACE);
        if (name.length() + namespace.length() > 62) {
            throw fields.fault("name", "the name and the namespace together exceed 62 characters");
        }
        Driver driver = DriverReader.read(fields);
        String image = fields.text("image", "", IMAGE, "an image reference, such as nginx:1.27");
        if (image.isEmpty()) {
            throw fields.fault(
                    "image", "a deployment needs an image, such as nginx:1.27; `deploy -f FILE` reads a file");
        }
        List<Port> ports = PortReader.all(fields);
        Fields security = fields.object("security");
        var podReader = new PodReader(fields);
        Pod pod = podReader.read(driver, ports, security);
        List<Volume> volumes = new ArrayList<>(podReader.volumes());
        // Two would write to it at once, or one wait for the other while it moves.
        boolean isReplicated = volumes.stream().anyMatch(volume -> volume.kind() == Volume.Kind.REPLICATED);
        boolean writes = isReplicated
                || volumes.stream().anyMatch(volume -> volume.kind() == Volume.Kind.NETWORK && !volume.readOnly());
        Optional<Machine> machine = MachineReader.read(fields, volumes);
        Fields placement = fields.object("placement");
        Replication replication = ReplicationReader.read(fields, placement);
        // A stateful replica that no local volume pins to a node needs a fence, so that it runs only once.
        boolean singleton = replication.stateful()
                ? writes || volumes.stream().noneMatch(volume -> volume.kind() == Volume.Kind.LOCAL)
                : fields.truth("singleton", false) || writes || machine.isPresent();
        Optional<Job> job = JobReader.job(fields);
        if (job.isPresent() && machine.isPresent()) {
            throw fields.fault("job", "a VM cannot be a job");
        }
        int replicas = replicas(fields) * job.map(Job::width).orElse(1);
        if (singleton && !replication.stateful() && replicas != 1 && replicas != 0) {
            throw fields.fault(
                    "replicas",
                    "%s, so replicas must be 0 or 1"
                            .formatted(
                                    machine.isPresent()
                                            ? "a VM has one disk and one address"
                                            : isReplicated
                                                    ? "without \"stateful\", only one container may mount a replicated volume"
                                                    : writes
                                                            ? "only one container may write to a network volume"
                                                            : "a singleton has one replica"));
        }
        var deployment = new Deployment(
                name,
                namespace,
                fields.text("uid", "", UID, "eight hexadecimal digits"),
                fields.whole("revision", 0, 0, Long.MAX_VALUE),
                fields.text("address", "", ADDRESS, "an IPv4 address"),
                image,
                program(fields),
                ports,
                replicas,
                singleton,
                replication,
                fields.choice("class", ServiceClass.USER_APPLICATION),
                ResourcesReader.read(fields.object("resources"), machine.isPresent()),
                List.copyOf(volumes),
                FileReader.given(fields, "config", "/run/config/"),
                FileReader.given(fields, "secrets", "/run/secrets/"),
                driver.isBuiltIn() ? HealthReader.read(fields, ports, machine.isPresent()) : Optional.empty(),
                fields.choice("restart", job.isPresent() ? Restart.NEVER : Restart.ALWAYS),
                job,
                JobReader.dependencies(fields, name, namespace),
                placement(placement, architectures(fields, Document.IMAGE_ARCHITECTURES)),
                update(fields.object("update")),
                endpoint(fields.object("endpoint"), ports),
                DiscoveryReader.read(fields, ports),
                access(fields.object("access")),
                security(security),
                pod,
                SetupReader.read(fields, driver, pod, volumes),
                machine,
                driver,
                fields.pairs("labels", MOST_ITEMS));
        if (machine.isPresent() && deployment.placement().grant().isPresent()) {
            throw placement.fault("grant", "a VM cannot run in a grant");
        }
        ReplicationReader.check(fields, deployment);
        fields.done();
        FileReader.checkTargets(fields, deployment);
        FileReader.checkReplicated(fields, deployment);
        return deployment;
    }

    static String name(Fields fields, String field, String otherwise) {
        return fields.text(field, otherwise, LABEL, A_LABEL);
    }

    private static int replicas(Fields fields) {
        return fields.isText("replicas", "all")
                ? Deployment.EVERYWHERE
                : fields.number("replicas", 1, 0, MOST_REPLICAS);
    }

    static Program program(Fields fields) {
        Map<String, String> environment = fields.pairs("environment", 256);
        List<String> exempt = fields.texts(SecretVariables.EXEMPT, 256);
        for (String variable : environment.keySet()) {
            if (variable.isEmpty() || variable.contains("=")) {
                throw fields.fault("environment", "a variable name must not be empty or contain \"=\"");
            }
            if (SecretVariables.isSecret(variable)
                    && !environment.get(variable).isEmpty()
                    && !exempt.contains(variable)) {
                throw fields.fault(
                        "environment." + Fields.shown(variable),
                        "this looks secret, and every member can read a deployment: "
                                + "store it with `container secret`, and name it under \"secrets\"; "
                                + "or list it in \"publicVariables\"");
            }
        }
        return new Program(
                fields.texts("command", MOST_ITEMS),
                fields.texts("arguments", 256),
                environment,
                fields.text("directory", "", FileReader.PATH, "an absolute path"),
                fields.text("user", "", Pattern.compile("[A-Za-z0-9_.-]{1,64}(:[A-Za-z0-9_.-]{1,64})?"), "a user"),
                fields.text("stopSignal", "", SIGNAL, "a signal, such as TERM"),
                fields.number("stopSeconds", 10, 0, 3600),
                fields.truth("input", false));
    }

    private static List<String> architectures(Fields fields, String name) {
        List<String> all = fields.texts(name, 8);
        for (String each : all) {
            if (!ARCHITECTURE.matcher(each).matches()) {
                throw fields.fault(
                        name,
                        "invalid architecture %s: expected amd64, arm64 or riscv64".formatted(Fields.shown(each)));
            }
        }
        return all;
    }

    private static Placement placement(Fields fields, List<String> imageArchitectures) {
        var placement = new Placement(
                fields.texts("roles", 16),
                fields.pairs("labels", MOST_ITEMS),
                fields.text("spread", ""),
                fields.number("most", 0, 0, MOST_REPLICAS),
                fields.objects(
                        "prefer",
                        MOST_ITEMS,
                        "a peer id or KEY=VALUE",
                        text -> text instanceof String ? Map.of("members", text) : null,
                        f -> {
                            if (!f.has("members")) {
                                throw f.fault("members", "expected a peer ID, or KEY=VALUE for all nodes with a label");
                            }
                            return new Preference(f.text("members", ""), f.number("weight", 50, 1, 100));
                        }),
                Optional.of(fields.text("grant", "", GRANT, "the ID of a market request or grant, such as r-81f2c04a"))
                        .filter(id -> !id.isEmpty()),
                architectures(fields, "architectures"),
                imageArchitectures);
        fields.done();
        return placement;
    }

    private static Update update(Fields fields) {
        var update = new Update(
                fields.choice("strategy", Strategy.ROLLING),
                fields.number("canaries", 1, 0, MOST_REPLICAS),
                fields.number("wavePercent", 25, 1, 100),
                fields.number("windowSeconds", 10, 0, 86_400),
                fields.number("failures", 0, 0, MOST_REPLICAS));
        fields.done();
        return update;
    }

    private static Endpoint endpoint(Fields fields, List<Port> ports) {
        Selection selection = fields.choice("selection", Selection.LATENCY_BASED);
        var endpoint = new Endpoint(
                selection,
                fields.choice("balance", Balance.LEAST_CONNECTIONS),
                fields.choice("failover", Failover.GRACEFUL),
                fields.number("retries", 3, 0, 100),
                fields.real("retrySeconds", 1, 0, 60),
                fields.truth("proxyProtocol", false),
                fields.objects(
                        "replicas",
                        MOST_ITEMS,
                        "an object with the number of a replica",
                        item -> null,
                        each -> share(each, selection, ports)));
        fields.done();
        return endpoint;
    }

    private static Endpoint.Share share(Fields fields, Selection selection, List<Port> ports) {
        if (!fields.has("number")) {
            throw fields.fault("number", "expected the number of a replica, from 1");
        }
        List<String> names = fields.texts("ports", MOST_ITEMS);
        if (!names.isEmpty() && selection != Selection.OPERATION_SPECIFIC) {
            throw fields.fault("ports", "this requires the selection operation-specific");
        }
        for (String name : names) {
            if (ports.stream().noneMatch(port -> port.name().equals(name))) {
                throw fields.fault("ports", "no port has the name \"%s\"".formatted(Fields.shown(name)));
            }
        }
        return new Endpoint.Share(
                fields.number("number", 1, 1, MOST_REPLICAS), fields.number("weight", 1, 1, 100), names);
    }

    private static AccessRules access(Fields fields) {
        List<String> services = fields.texts("services", MOST_ITEMS).stream()
                .map(service -> service.contains(".") ? service : service + "." + Deployment.DEFAULT_NAMESPACE)
                .toList();
        for (String service : services) {
            if (!SERVICE.matcher(service).matches()) {
                throw fields.fault(
                        "services", Fields.shown(service) + " is not a service: expected NAME or NAME.NAMESPACE");
            }
        }
        List<String> namespaces = fields.texts("namespaces", MOST_ITEMS);
        DiscoveryReader.check(fields, "namespaces", namespaces, LABEL, "a namespace");
        List<String> networks = fields.texts("networks", MOST_ITEMS);
        DiscoveryReader.check(fields, "networks", networks, LABEL, "the name of a federated network");
        var access = new AccessRules(
                services, fields.texts("nodes", MOST_ITEMS), fields.truth("machines", true), namespaces, networks);
        fields.done();
        return access;
    }

    private static Security security(Fields fields) {
        List<String> capabilities = fields.texts("capabilities", MOST_ITEMS);
        Set<String> known = new HashSet<>(capabilities);
        for (String capability : known) {
            if (!CAPABILITY.matcher(capability).matches()) {
                throw fields.fault(
                        "capabilities", Fields.shown(capability) + " is not a capability, such as CAP_NET_RAW");
            }
        }
        var security = new Security(
                fields.truth("readOnly", false),
                fields.truth("userNamespace", false),
                fields.truth("seccomp", true),
                capabilities);
        fields.done();
        return security;
    }
}
