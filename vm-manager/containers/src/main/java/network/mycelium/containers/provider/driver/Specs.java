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
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Deployment.Program;
import network.mycelium.containers.core.ServiceAddresses;
import network.mycelium.containers.images.model.ImageConfig;
import network.mycelium.containers.provider.ContainerId;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Health;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.spec.Restart;
import network.mycelium.containers.runtime.spec.Security;

/// What the runtime is told of a deployment's container.
public final class Specs {
    /// What runs is known by these, also after the process that started it has died.
    static final String INSTANCE = "mycelium.instance";
    public static final String DOCUMENT = "mycelium.document";
    static final String NUMBER = "mycelium.number";

    private Specs() {}

    /// Alike for what is made of the same, so that a container is found again.
    static String id(Deployment deployment, int number) {
        return ContainerId.of(deployment.name(), deployment.container().toString() + number);
    }

    /// What differs between two containers of a deployment, and what the node adds.
    ///
    /// @param address of this container
    /// @param given variables and files that are not in the document
    record Surroundings(
            int number,
            InetAddress address,
            String node,
            Path namespace,
            Map<String, String> given,
            List<Mount> mounts,
            Optional<Path> fence) {}

    static ContainerSpec of(
            Deployment deployment, String document, ImageConfig image, List<Path> layers, Surroundings around) {
        Program program = deployment.program();
        var spec = ContainerSpec.of(id(deployment, around.number()), layers, command(program, image))
                .hostname(deployment.replicaName(around.number()))
                .environment(environment(deployment, image, around))
                .directory(otherwise(program.directory(), image.directory()))
                .user(otherwise(program.user(), image.user()))
                .limits(new Limits(
                        deployment.resources().memoryMiB() << 20,
                        deployment.resources().processors(),
                        deployment.resources().processes(),
                        deployment.resources().devices()))
                .mounts(around.mounts())
                .networkNamespace(around.namespace())
                .labels(Map.of(
                        INSTANCE, deployment.instance(), DOCUMENT, document, NUMBER, Integer.toString(around.number())))
                .security(security(deployment.security()))
                .restart(restart(deployment))
                .stop(
                        otherwise(program.stopSignal(), otherwise(image.stopSignal(), "TERM")),
                        Duration.ofSeconds(program.stopSeconds()));
        around.fence().ifPresent(spec::fenceFile);
        if (program.input()) {
            spec.input();
        }
        deployment.health().ifPresent(health -> spec.health(health(health, around.address())));
        return spec.build();
    }

    /// As others have it: a command takes the place of the image's entry point, and then its command does not count.
    private static List<String> command(Program program, ImageConfig image) {
        List<String> command = new ArrayList<>(program.command().isEmpty() ? image.entrypoint() : program.command());
        command.addAll(
                program.arguments().isEmpty() && program.command().isEmpty() ? image.command() : program.arguments());
        return command;
    }

    private static Map<String, String> environment(Deployment deployment, ImageConfig image, Surroundings around) {
        Map<String, String> environment = new HashMap<>(image.environment());
        environment.put("MYCELIUM_SERVICE", deployment.key());
        environment.put("MYCELIUM_REPLICA", deployment.replicaName(around.number()));
        environment.put("MYCELIUM_NODE", around.node());
        // What gossips its own address needs one that holds on every node.
        ServiceAddresses.ofReplica(deployment.address(), around.number())
                .ifPresent(address -> environment.put("MYCELIUM_ADDRESS", address));
        environment.putAll(deployment.program().environment());
        environment.putAll(around.given());
        return environment;
    }

    private static Security security(Deployment.Security wanted) {
        Set<String> capabilities = new HashSet<>(Security.CAPABILITIES);
        capabilities.addAll(wanted.capabilities());
        return new Security(wanted.readOnly(), wanted.userNamespace(), wanted.seccomp(), capabilities);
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
                    case TCP -> new Health.Tcp(host, health.port());
                    case HTTP -> new Health.Http(host, health.port(), health.path());
                },
                Duration.ofSeconds(health.startSeconds()),
                duration(health.intervalSeconds()),
                duration(health.timeoutSeconds()),
                health.failures(),
                1);
    }

    private static Duration duration(double seconds) {
        return Duration.ofMillis(Math.round(seconds * 1000));
    }

    private static String otherwise(String text, String other) {
        return text.isEmpty() ? other : text;
    }
}
