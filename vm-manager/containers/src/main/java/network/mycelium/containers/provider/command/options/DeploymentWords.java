package network.mycelium.containers.provider.command.options;

import static network.mycelium.node.command.ValueType.KEY_VALUES;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.SIZE_GIB;
import static network.mycelium.node.command.ValueType.SIZE_MIB;
import static network.mycelium.node.command.ValueType.TEXT;
import static network.mycelium.node.command.ValueType.decimal;
import static network.mycelium.node.command.ValueType.integer;
import static network.mycelium.node.command.ValueType.keyword;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.component.Architectures;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.ServiceClass;
import network.mycelium.containers.core.Update.Strategy;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.node.text.TextFile;

/// The options of `deploy`, and the fields of a deployment document that they set.
public final class DeploymentWords {
    public static final ValueType REPLICAS = integer(0, 1000).or("all");

    private static final Pattern VOLUME_NUMBER =
            Pattern.compile("size=(\\d{1,9})(?i:G|Gi|GiB)|(?:min-)?copies=(\\d{1,9})");

    private DeploymentWords() {}

    /// Help shows the defaults of a new deployment. They are not sent, so an update keeps what is not given.
    public static CommandBuilder declare(CommandBuilder deploy) {
        deploy.argument("[NAME]", "NAME or NAME.NAMESPACE. Default: the last part of the image's name")
                .option("--image IMAGE", "Container image to run, such as nginx:1.27")
                .option("--vm IMAGE_OR_PATH", "Image, or qcow2 or raw file, to boot as a VM")
                .option(
                        "--file|-f FILE...",
                        PATH,
                        "Compose file, Kubernetes manifests, their directory, or a deployment in YAML or JSON, in place of NAME")
                .option("--profile PROFILE...", "Also deploy the services of this Compose profile")
                .option("--remove-orphans", "Undeploy the services that the Compose files no longer have")
                .option(
                        "--namespace|--project-name NAMESPACE",
                        TEXT.orElse(Deployment.DEFAULT_NAMESPACE),
                        "Namespace of the deployment or the manifests, or name of the Compose project")
                .option("--replicas N", REPLICAS.orElse(1), "Number of replicas, or all for one on each eligible node")
                .option("--singleton|--once", "Run at most one replica at any time; requires spores or validators")
                .option("--port PORT[:TARGET][/udp]...", "Service port and container port. Default: the image's ports")
                .option("--command ARG...", "Command to run in place of the image's, one argument per use")
                .option(
                        "--volume|-v SOURCE:TARGET[:ro]...",
                        "Mount a named volume, or an absolute path of the node's host. A writable path pins the replica, unless"
                                + " you append :nopin. For a replicated volume, append"
                                + " :replicated[,size=SIZE][,copies=N][,min-copies=N][,encrypted]")
                .option("--config NAME...", "Mount a value of `container config` as /run/config/NAME")
                .option("--secret NAME...", "Mount a value of `container secret` as /run/secrets/NAME")
                .option(
                        "--memory|-m SIZE",
                        SIZE_MIB.or("unlimited"),
                        "Memory limit of a replica, or unlimited. Default: 256M, or 512M for a VM")
                .option(
                        "--cpus|--processors N",
                        decimal(0, 4096),
                        "CPU limit of a replica. Default: none, or 1 for a VM")
                .option(
                        "--class CLASS",
                        keyword(ServiceClass.class).orElse("user-application"),
                        "Priority class; a lower class is preempted when capacity is short")
                .option("--roles ROLE,...", "Run only on nodes with one of these roles")
                .option("--labels KEY=VALUE,...", KEY_VALUES, "Run only on nodes with all of these labels")
                .option("--arch ARCH,...", "Run only on these architectures: amd64, arm64 or riscv64")
                .option("--grant ID", "Run in the grant of this node's market request; none leaves the grant")
                .option("--spread LABEL", "Spread replicas over the values of this node label, such as zone")
                .option(
                        "--update|--strategy STRATEGY",
                        keyword(Strategy.class).orElse("rolling"),
                        "How an update replaces running replicas")
                .option("--disk SIZE", SIZE_GIB, "Disk size of a VM. Default: the size of its image")
                .option("--new-disk", "Start the VM from a new disk; the old disk is retained")
                .option("--ssh-key FILE...", PATH, "Public SSH keys that cloud-init installs in the VM")
                .option("--user-data FILE", PATH, "User data for cloud-init in the VM")
                .option("--ram-backup", "Replicate the VM's memory and disk to a standby node, for failover");
        return VmOptions.declare(ContainerOptions.declare(deploy));
    }

    /// The fields that a command line without --file sets.
    public static Map<String, Object> fields(Arguments a) throws IOException {
        for (String option : List.of("--profile", "--remove-orphans")) {
            if (a.has(option)) {
                throw new UsageException("Option %s requires --file with a Compose file.".formatted(option));
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        String image = a.option("--image", VmOptions.image(a));
        if (!image.isEmpty()) {
            fields.put("image", image);
        }
        String name = a.option("NAME", "");
        if (name.startsWith("-")) {
            throw new UsageException("Unknown option %s.".formatted(name.substring(0, Math.min(2, name.length()))));
        }
        if (name.isEmpty()) {
            if (image.isEmpty()) {
                throw new UsageException("Missing image. Use --image nginx, --vm IMAGE or --file compose.yaml.");
            }
            name = name(image);
        }
        int dot = name.indexOf('.');
        fields.put("name", dot < 0 ? name : name.substring(0, dot));
        if (a.has("--namespace") || dot >= 0) {
            String namespace = dot < 0 ? a.text("--namespace") : name.substring(dot + 1);
            if (!a.option("--namespace", namespace).equals(namespace)) {
                throw new UsageException("%s is in the namespace %s. Omit --namespace.".formatted(name, namespace));
            }
            fields.put("namespace", namespace);
        }
        options(a, fields);
        ContainerOptions.addTo(a, fields);
        machine(a, fields);
        return fields;
    }

    /// Any of these options makes the deployment a VM.
    private static void machine(Arguments a, Map<String, Object> fields) throws IOException {
        Map<String, Object> machine = VmOptions.fields(a);
        if (a.has("--disk")) {
            machine.put("diskGiB", a.number("--disk"));
        }
        if (a.has("--user-data")) {
            machine.put("userData", TextFile.read(a.file("--user-data")));
        }
        if (a.has("--ssh-key")) {
            List<String> keys = new ArrayList<>();
            for (String file : a.all("--ssh-key")) {
                keys.addAll(TextFile.read(a.path(file))
                        .lines()
                        .filter(line -> !line.isBlank())
                        .toList());
            }
            machine.put("keys", keys);
        }
        if (a.has("--ram-backup")) {
            machine.put("ramBackup", true);
        }
        if (a.has("--vm") || !machine.isEmpty()) {
            fields.put("machine", machine);
        }
    }

    /// The last part of the image's name.
    private static String name(String image) {
        try {
            String repository = Reference.parse(image).repository();
            return repository.substring(repository.lastIndexOf('/') + 1).replaceAll("[._]+", "-");
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }

    private static void options(Arguments a, Map<String, Object> fields) {
        if (a.has("--replicas")) {
            fields.put("replicas", a.get("--replicas", Object.class));
        }
        several(a, "--port", "ports", fields);
        several(a, "--config", "config", fields);
        several(a, "--secret", "secrets", fields);
        several(a, "--command", "command", fields);
        if (a.has("--volume")) {
            fields.put(
                    "volumes",
                    a.all("--volume").stream().map(DeploymentWords::volume).toList());
        }
        if (a.has("--class")) {
            fields.put("class", a.text("--class"));
        }
        if (a.has("--singleton")) {
            fields.put("singleton", true);
        }
        if (a.has("--update")) {
            fields.put("update", Map.of("strategy", a.text("--update")));
        }
        Map<String, Object> resources = new LinkedHashMap<>();
        if (a.has("--memory")) {
            resources.put("memoryMiB", a.is("--memory", "unlimited") ? "unlimited" : a.number("--memory"));
        }
        if (a.has("--cpus")) {
            resources.put("processors", a.decimal("--cpus"));
        }
        Map<String, Object> placement = new LinkedHashMap<>();
        if (a.has("--roles")) {
            placement.put("roles", a.list("--roles", ""));
        }
        if (a.has("--labels")) {
            placement.put("labels", a.pairs("--labels"));
        }
        if (a.has("--arch")) {
            placement.put("architectures", architectures(a));
        }
        if (a.has("--grant")) {
            if (a.text("--grant").isEmpty()) {
                throw new UsageException("Missing ID in --grant. `market requests` lists this node's requests.");
            }
            placement.put("grant", a.text("--grant").equals("none") ? "" : a.text("--grant"));
        }
        if (a.has("--spread")) {
            placement.put("spread", a.text("--spread"));
        }
        if (!resources.isEmpty()) {
            fields.put("resources", resources);
        }
        if (!placement.isEmpty()) {
            fields.put("placement", placement);
        }
    }

    private static void several(Arguments a, String option, String field, Map<String, Object> fields) {
        if (a.has(option)) {
            fields.put(field, new ArrayList<>(a.all(option)));
        }
    }

    /// An absolute source is a path of the node's host. Any other names a local volume.
    private static Map<String, Object> volume(String value) {
        String[] parts = value.split(":", 3);
        if (parts.length < 2 || parts[0].isEmpty()) {
            throw new UsageException("Invalid --volume \"%s\": expected SOURCE:TARGET.".formatted(value));
        }
        if (parts[0].matches("[.~].*|[^/].*/.*")) {
            throw new UsageException(
                    "Invalid --volume \"%s\": nodes cannot mount your files. Use --config or a named volume."
                            .formatted(value));
        }
        Map<String, Object> volume = new LinkedHashMap<>();
        volume.put("kind", parts[0].startsWith("/") ? "host" : "local");
        volume.put("source", parts[0]);
        volume.put("target", parts[1]);
        for (String option : (parts.length == 2 ? "rw" : parts[2]).split(",", -1)) {
            Matcher number = VOLUME_NUMBER.matcher(option);
            if (number.matches()) {
                String field = number.group(1) != null ? "sizeGiB" : option.startsWith("min") ? "minCopies" : "copies";
                volume.put(field, Integer.parseInt(Objects.requireNonNullElse(number.group(1), number.group(2))));
            } else if (option.equals("ro") || option.equals("encrypted")) {
                volume.put(option.equals("ro") ? "readOnly" : option, true);
            } else if (option.equals("nopin")) {
                volume.put("pin", false);
            } else if (option.equals("replicated")) {
                volume.put("kind", option);
            } else if (!option.equals("rw")) {
                throw new UsageException(("Invalid option \"%s\" in --volume %s: expected ro or rw, encrypted,"
                                + " nopin, replicated, size=10G, copies=3 or min-copies=1.")
                        .formatted(option, value));
            }
        }
        return volume;
    }

    /// The value of `--arch`, which may also have the names that `uname` prints.
    static List<String> architectures(Arguments a) {
        return a.list("--arch", "").stream().map(Architectures::normalize).toList();
    }
}
