package network.mycelium.containers.provider.driver;

import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.containers.core.Companion;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Deployment.Program;
import network.mycelium.containers.core.ReplicaSetup;
import network.mycelium.containers.core.Resources;
import network.mycelium.containers.core.Sandbox;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.images.model.ImageConfig;
import network.mycelium.containers.provider.ContainerId;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Health;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.spec.Options;
import network.mycelium.containers.runtime.spec.Probes;
import network.mycelium.containers.runtime.spec.Restart;
import network.mycelium.containers.runtime.spec.Security;

/// What the runtime is told of a deployment's container.
public final class Specs {
    /// What runs is known by these, also after the process that started it has died.
    static final String INSTANCE = "mycelium.instance";
    public static final String DOCUMENT = "mycelium.document";
    static final String NUMBER = "mycelium.number";

    private static final int LONGEST_ID = 63;
    /// As in Docker, any user may listen on any port, and may ping.
    private static final Map<String, String> SYSCTLS =
            Map.of("net.ipv4.ip_unprivileged_port_start", "0", "net.ipv4.ping_group_range", "0 2147483647");

    private Specs() {}

    /// Which replica of its deployment a container is.
    public static int number(Container container) {
        return Integer.parseInt(container.labels().getOrDefault(NUMBER, "1"));
    }

    /// Alike for what is made of the same, so that a container is found again.
    static String id(Deployment deployment, int number) {
        return ContainerId.of(deployment.name(), deployment.container().toString() + number);
    }

    /// What differs between two containers of a deployment, and what the node adds.
    ///
    /// @param address of this container
    /// @param given variables and files that are not in the document
    /// @param projected the variables of this container's projections
    record Surroundings(
            int number,
            InetAddress address,
            String node,
            Path namespace,
            Map<String, String> given,
            List<Mount> mounts,
            Optional<Path> fence,
            Map<String, String> projected) {
        Surroundings with(List<Mount> others, Map<String, String> variables) {
            return new Surroundings(number, address, node, namespace, given, others, fence, variables);
        }
    }

    static ContainerSpec of(
            Deployment deployment, String document, ImageConfig image, List<Path> layers, Surroundings around) {
        var spec = common(id(deployment, around.number()), deployment, deployment.program(), image, layers, around)
                .limits(limits(deployment.resources()))
                .labels(Map.of(
                        INSTANCE, deployment.instance(), DOCUMENT, document, NUMBER, Integer.toString(around.number())))
                .restart(restart(deployment))
                .probes(probes(deployment.pod().probes(), around.address()))
                .options(options(deployment.pod().sandbox(), deployment.pod().preStop()));
        deployment.health().ifPresent(health -> spec.health(health(health, around.address())));
        return spec.build();
    }

    /// An init container or a sidecar. Its ID begins with that of the main container.
    static ContainerSpec of(
            Deployment deployment, Companion companion, ImageConfig image, List<Path> layers, Surroundings around) {
        String pod = id(deployment, around.number());
        String id = pod + "-" + companion.name();
        if (id.length() > LONGEST_ID) {
            id = pod + "--" + deployment.pod().companions().indexOf(companion);
        }
        boolean isInit = deployment.pod().initContainers().contains(companion);
        Restart retry = deployment.restart() == Deployment.Restart.NEVER ? Restart.NO : Restart.ON_FAILURE;
        return common(id, deployment, companion.program(), image, layers, around)
                .limits(limits(companion.resources()))
                .labels(Map.of(
                        PodContainer.POD, pod, isInit ? PodContainer.INIT : PodContainer.SIDECAR, companion.name()))
                .restart(isInit ? retry : Restart.ALWAYS)
                .probes(probes(companion.probes(), around.address()))
                .options(options(deployment.pod().sandbox(), List.of()))
                .build();
    }

    private static Builder common(
            String id,
            Deployment deployment,
            Program program,
            ImageConfig image,
            List<Path> layers,
            Surroundings around) {
        var spec = ContainerSpec.of(id, layers, command(expanded(deployment, program, around), image))
                .hostname(hostname(deployment, around.number()))
                .environment(environment(deployment, program, image, around))
                .directory(otherwise(program.directory(), image.directory()))
                .user(user(deployment.setup(), otherwise(program.user(), image.user())))
                .mounts(around.mounts())
                .networkNamespace(around.namespace())
                .security(security(deployment.security(), deployment.pod().sandbox()))
                .stop(
                        otherwise(program.stopSignal(), otherwise(image.stopSignal(), "TERM")),
                        Duration.ofSeconds(program.stopSeconds()));
        around.fence().ifPresent(spec::fenceFile);
        return program.input() ? spec.input() : spec;
    }

    private static Program expanded(Deployment deployment, Program program, Surroundings around) {
        if (!deployment.setup().expandVariables()) {
            return program;
        }
        var expansion = new VariableExpansion(around.projected());
        return new Program(
                program.command().stream().map(expansion::of).toList(),
                program.arguments().stream().map(expansion::of).toList(),
                program.environment(),
                program.directory(),
                program.user(),
                program.stopSignal(),
                program.stopSeconds(),
                program.input());
    }

    /// The values of a container's projected variables, which may refer to what only its node knows.
    static Map<String, String> projected(
            Deployment deployment, int number, String node, Map<String, String> templates) {
        if (!deployment.setup().expandVariables()) {
            return templates;
        }
        Map<String, String> known = new HashMap<>(deployment.program().environment());
        known.put("MYCELIUM_REPLICA", deployment.replicaName(number));
        known.put("MYCELIUM_NODE_NAME", node);
        known.put("MYCELIUM_ORDINAL", Integer.toString(number - 1));
        known.put(
                "MYCELIUM_ADDRESS",
                ServiceAddresses.ofReplica(deployment, number).orElse(""));
        return new VariableExpansion(known).ofValues(templates);
    }

    /// A name could stand for 0, so only a number proves that a user is not root.
    private static String user(ReplicaSetup setup, String user) {
        if (setup.nonRoot() && !user.matches("[1-9]\\d*(:.*)?")) {
            throw new IllegalArgumentException(
                    "it must not run as root, so it requires a numeric user other than 0, not \"%s\""
                            .formatted(otherwise(user, "root")));
        }
        return Stream.concat(setup.fsGroup().stream(), setup.groups().stream())
                .map(group -> "+" + group)
                .reduce(user, String::concat);
    }

    static String hostname(Deployment deployment, int number) {
        return otherwise(deployment.pod().sandbox().hostname(), deployment.replicaName(number));
    }

    static Limits limits(Resources resources) {
        return new Limits(
                resources.memoryMiB() << 20, resources.processors(), resources.processes(), resources.devices());
    }

    private static Options options(Sandbox sandbox, List<String> preStop) {
        Map<String, Options.Ulimit> ulimits = new HashMap<>();
        sandbox.ulimits().forEach((name, limit) -> ulimits.put(name, new Options.Ulimit(limit.soft(), limit.hard())));
        Map<String, String> sysctls = new HashMap<>(SYSCTLS);
        sysctls.putAll(sandbox.sysctls());
        return new Options(
                sandbox.init(), preStop, ulimits, sysctls, sandbox.shmMiB() << 20, !sandbox.noNewPrivileges());
    }

    private static Probes probes(network.mycelium.containers.core.Probes probes, InetAddress address) {
        return new Probes(
                probes.startup().map(probe -> health(probe, address)),
                probes.readiness().map(probe -> health(probe, address)),
                probes.liveness().map(probe -> health(probe, address)));
    }

    /// As others have it: a command takes the place of the image's entry point, and then its command does not count.
    private static List<String> command(Program program, ImageConfig image) {
        List<String> command = new ArrayList<>(program.command().isEmpty() ? image.entrypoint() : program.command());
        command.addAll(
                program.arguments().isEmpty() && program.command().isEmpty() ? image.command() : program.arguments());
        return command;
    }

    private static Map<String, String> environment(
            Deployment deployment, Program program, ImageConfig image, Surroundings around) {
        Map<String, String> environment = new HashMap<>(image.environment());
        environment.put("MYCELIUM_SERVICE", deployment.key());
        environment.put("MYCELIUM_REPLICA", deployment.replicaName(around.number()));
        environment.put("MYCELIUM_NODE", around.node());
        // What gossips its own address needs one that holds on every node.
        ServiceAddresses.ofReplica(deployment, around.number())
                .ifPresent(address -> environment.put("MYCELIUM_ADDRESS", address));
        environment.putAll(program.environment());
        environment.putAll(around.given());
        environment.putAll(around.projected());
        return environment;
    }

    private static Security security(Deployment.Security wanted, Sandbox sandbox) {
        Set<String> capabilities = new HashSet<>(Security.CAPABILITIES);
        capabilities.removeIf(name -> sandbox.dropCapabilities().contains(name)
                || sandbox.dropCapabilities().contains(Sandbox.ALL));
        capabilities.addAll(wanted.capabilities());
        return new Security(
                wanted.readOnly(), wanted.userNamespace(), wanted.seccomp(), sandbox.appArmor(), capabilities);
    }

    static Restart restart(Deployment deployment) {
        return switch (deployment.restart()) {
            case ALWAYS -> Restart.ALWAYS;
            case ON_FAILURE -> Restart.ON_FAILURE;
            case NEVER -> Restart.NO;
        };
    }

    static Health health(network.mycelium.containers.core.Health health, InetAddress address) {
        String host = address.getHostAddress();
        return new Health(
                switch (health.kind()) {
                    case COMMAND -> new Health.Command(health.command());
                    case TCP ->
                        health.otherPorts().isEmpty()
                                ? new Health.Tcp(host, health.port())
                                : new Health.AnyTcp(
                                        host,
                                        Stream.concat(Stream.of(health.port()), health.otherPorts().stream())
                                                .toList());
                    case HTTP -> new Health.Http(host, health.port(), health.path());
                },
                Duration.ofSeconds(health.startSeconds()),
                duration(health.intervalSeconds()),
                duration(health.timeoutSeconds()),
                health.failures(),
                1,
                health.sparesStart());
    }

    private static Duration duration(double seconds) {
        return Duration.ofMillis(Math.round(seconds * 1000));
    }

    private static String otherwise(String text, String other) {
        return text.isEmpty() ? other : text;
    }
}
