package network.mycelium.containers.core;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.node.resources.ResourceAmounts;

/// What somebody wants to run: one image in a number of containers, which are one service. Made by [Document], which
/// checks it.
///
/// @param name a DNS label; with the namespace it tells the deployment from all others
/// @param namespace a DNS label
/// @param uid tells it from those that had its name before; empty if it was deployed by a version that gave none
/// @param revision grows with each change of what runs
/// @param address where the service is reached on every node, as `10.96.0.16`; chosen once. Empty: not chosen yet
/// @param image a reference, as `nginx:1.27@sha256:…`; with a digest all nodes run the same bytes
/// @param program what runs in the image
/// @param ports that the service publishes
/// @param replicas how many containers; [#EVERYWHERE]: one on each node that is selected
/// @param singleton whether at most one runs in the whole network, under a fence; so it is if it writes to a volume of
///     the network. Of a stateful deployment: whether each replica does
/// @param config by name; everybody in the network may read it
/// @param secrets by name; only nodes that run this deployment can read them
/// @param restart whether a program that ended begins again
/// @param job empty for a service. The replicas of a job are the containers that a run uses at once
/// @param pod init containers, sidecars, probes, and the settings that all containers share
/// @param machine empty for containers
/// @param labels for people and programs; nothing follows from them
public record Deployment(
        String name,
        String namespace,
        String uid,
        long revision,
        String address,
        String image,
        Program program,
        List<Port> ports,
        int replicas,
        boolean singleton,
        Replication replication,
        ServiceClass serviceClass,
        Resources resources,
        List<Volume> volumes,
        List<Given> config,
        List<Given> secrets,
        Optional<Health> health,
        Restart restart,
        Optional<Job> job,
        List<Dependency> dependsOn,
        Placement placement,
        Update update,
        Endpoint endpoint,
        Discovery discovery,
        AccessRules access,
        Security security,
        Pod pod,
        ReplicaSetup setup,
        Optional<Machine> machine,
        Driver driver,
        Map<String, String> labels) {
    public static final int EVERYWHERE = -1;

    public static final String DEFAULT_NAMESPACE = "default";
    /// The label with the Compose project of a deployment.
    public static final String PROJECT_LABEL = "com.docker.compose.project";
    /// The longest DNS label.
    private static final int MAX_LABEL = 63;

    /// Whether a program that ended begins again.
    public enum Restart {
        ALWAYS,
        ON_FAILURE,
        NEVER
    }

    /// What runs in the image; what is empty here is as the image has it.
    ///
    /// @param command in place of the image's entry point
    /// @param arguments in place of the image's command
    /// @param environment beside that of the image
    /// @param user a name, `UID` or `UID:GID`
    /// @param stopSignal as `TERM`
    /// @param stopSeconds how long it may take to end, before it is killed
    /// @param input whether it reads what people type who are attached to it; else its input is at its end
    public record Program(
            List<String> command,
            List<String> arguments,
            Map<String, String> environment,
            String directory,
            String user,
            String stopSignal,
            int stopSeconds,
            boolean input) {}

    /// A piece of config, or a secret, as the program finds it.
    ///
    /// @param name under which it was stored
    /// @param file where it stands in the container; empty if it is a variable
    /// @param variable of the environment; empty if it is a file
    /// @param signal sent to the program when its file was replaced, as `HUP`; empty for none
    public record Given(String name, String file, String variable, String signal) {}

    /// How a container is kept apart from its node.
    ///
    /// @param readOnly whether it can write to its volumes alone
    /// @param userNamespace whether its root is nobody on the node
    /// @param seccomp whether the kernel's rarer calls are refused
    /// @param capabilities beside the usual ones, as `CAP_NET_RAW`
    public record Security(boolean readOnly, boolean userNamespace, boolean seccomp, List<String> capabilities) {}

    /// The name of the directive's instance, and of the deployment wherever one word names it: `NAME`, or
    /// `NAME.NAMESPACE` outside of the default one. One stateful replica appends `.ORDINAL`.
    public String instance() {
        String whole = instance(name, namespace);
        return replication.ordinal().isPresent()
                ? whole + "." + replication.ordinal().getAsInt()
                : whole;
    }

    public static String instance(String name, String namespace) {
        return namespace.equals(DEFAULT_NAMESPACE) ? name : name + "." + namespace;
    }

    /// @param instance a result of [#instance(String, String)]
    public static String namespaceOf(String instance) {
        String[] parts = instance.split("\\.", 2);
        return parts.length == 1 ? DEFAULT_NAMESPACE : parts[1];
    }

    /// What a container of it is made of. While this is equal, a change of the deployment leaves its containers alone.
    public List<Object> container() {
        List<Object> parts = List.of(
                key(), uid, revision, image, program, singleton, resources, volumes, config, secrets, health, restart,
                security, pod, machine);
        // The ID of a container is a hash of this list, so a built-in driver adds nothing to it.
        List<Object> driven = driver.isBuiltIn() ? parts : List.of(parts, driver);
        List<Object> granted = placement.grant().isEmpty()
                ? driven
                : List.of(driven, placement.grant().get());
        List<Object> prepared = setup.equals(ReplicaSetup.NONE) ? granted : List.of(granted, setup);
        return job.isEmpty() ? prepared : List.of(prepared, job.get());
    }

    /// The DNS name and host name of a replica. Two revisions that run side by side have different replica names.
    public String replicaName(int number) {
        return replicaName(setup.replicaName().isEmpty() ? name : setup.replicaName(), number);
    }

    /// The same with another beginning.
    public String replicaName(String start, int number) {
        String end = switch (update.strategy()) {
            case ROLLING -> "-" + (replication.stateful() ? number - 1 : number);
            case BLUE_GREEN -> "-%d-r%d".formatted(number, revision);
        };
        return start.substring(0, Math.min(start.length(), MAX_LABEL - end.length())) + end;
    }

    /// What a node reserves for one replica, with its init containers and sidecars.
    public Requests requests() {
        return pod.peak(resources, Resources::requests, Requests::plus, Requests::max);
    }

    /// Its requests and its GPUs, in the units of the node's inventory.
    public ResourceAmounts reserved() {
        Requests requests = requests();
        return ResourceAmounts.ofCpusAndMiB(requests.processors(), requests.memoryMiB())
                .withGpus(resources.gpus());
    }

    /// The limits of one replica, with its init containers and sidecars.
    public ResourceAmounts limits() {
        return pod.peak(resources, Resources::limits, ResourceAmounts::plus, ResourceAmounts::max);
    }

    /// The images of all its containers, the main one first.
    public List<String> images() {
        return Stream.concat(Stream.of(image), pod.companions().stream().map(Companion::image))
                .distinct()
                .toList();
    }

    /// Whether it has a port on the addresses of nodes.
    public boolean publishes() {
        return ports.stream().anyMatch(Port::isPublished);
    }

    /// Whether it is a VM with a standby on a second node.
    public boolean hasCopy() {
        return machine.isPresent() && machine.get().ramBackup();
    }

    /// Whether each replica has a volume on its node's disk, which pins it there.
    public boolean hasLocalVolume() {
        return volumes.stream().anyMatch(volume -> volume.kind() == Volume.Kind.LOCAL);
    }

    /// Whether each replica writes to a host path, which pins it to its node.
    public boolean writesHostPath() {
        return !HostMounts.written(this).isEmpty();
    }

    /// Whether it runs only on nodes that have an in-sync copy of a volume.
    public boolean hasReplicatedVolume() {
        return volumes.stream().anyMatch(volume -> volume.kind() == Volume.Kind.REPLICATED);
    }

    /// Whether it mounts a volume of its namespace, which pins all its replicas to that volume's node.
    public boolean hasSharedVolume() {
        return volumes.stream().anyMatch(Volume::shared);
    }

    /// The most replicas on one node. Replicas that would use the same files or devices by accident get a node each.
    public int perNode() {
        int asked = replication.perNode() == 0 ? Integer.MAX_VALUE : replication.perNode();
        boolean hasOwnData = singleton
                || volumes.stream().anyMatch(volume -> volume.kind() == Volume.Kind.LOCAL && !volume.shared());
        if (replicas == EVERYWHERE || job.isPresent() || (hasOwnData && !replication.stateful())) {
            return 1;
        }
        // Compose means one host, so the replicas of a service write to the same path.
        boolean sharesPath =
                labels.containsKey(PROJECT_LABEL) && replicas > 1 && !replication.stateful() && writesHostPath();
        boolean usesHost = !driver.isBuiltIn()
                || (!sharesPath
                        && volumes.stream().anyMatch(volume -> volume.kind() == Volume.Kind.HOST && !volume.readOnly()))
                || resources.devices().stream().anyMatch(device -> device.startsWith("/"));
        return usesHost && replication.perNode() == 0 ? 1 : asked;
    }

    /// Whether it is a VM whose nodes acquire its fencing lease themselves, instead of the director.
    public boolean hasOwnFence() {
        return hasCopy() || machine.isPresent() && machine.get().assigned().ownFence() && !hasReplicatedVolume();
    }

    /// What the network knows the service by: `NAME.NAMESPACE`.
    public String key() {
        return name + "." + namespace;
    }
}
