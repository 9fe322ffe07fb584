package network.mycelium.containers.core.document;

import java.util.List;
import java.util.Optional;
import network.mycelium.containers.core.Health;
import network.mycelium.containers.core.Health.Kind;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.Port.Protocol;
import network.mycelium.containers.core.Probes;
import network.mycelium.support.json.Fields;

/// Reads `health` and `probes`. Without both, a container is healthy when its image's check passes, else when its
/// first port accepts connections, or else while it runs. Of ports that only the image names, any one suffices.
final class HealthReader {
    /// A failed check power-cycles a VM, and an emulated one takes minutes to boot.
    private static final int VM_START_SECONDS = 600;

    private static final int START_SECONDS = 60;

    private HealthReader() {}

    static Optional<Health> read(Fields all, List<Port> ports, boolean isVm) {
        boolean hasImageHealth = all.has(Document.IMAGE_HEALTH);
        List<String> exposed = all.texts(Document.IMAGE_PORTS, DeploymentReader.MOST_ITEMS);
        if (all.has("probes")) {
            if (all.has("health")) {
                throw all.fault("probes", "set either health or probes, not both");
            }
            return Optional.empty();
        }
        String name = hasImageHealth && !all.has("health") ? Document.IMAGE_HEALTH : "health";
        List<Integer> targets = targets(ports);
        if (targets.isEmpty() && !all.has(name)) {
            return Optional.empty();
        }
        boolean isHint = exposed.equals(ports.stream()
                .map(port -> port.target() + "/" + Fields.word(port.protocol()))
                .toList());
        // Nobody asked for such a check, and a first start can take minutes. A database may not survive its abortion.
        boolean sparesStart = !isVm && !all.has("health");
        int start = isVm ? VM_START_SECONDS : START_SECONDS;
        return Optional.of(check(all, name, isHint ? targets : first(targets), start, sparesStart));
    }

    static Probes probes(Fields all, List<Port> ports) {
        Fields fields = all.object("probes");
        List<Integer> port = first(targets(ports));
        // After a startup probe, the program has started.
        int start = fields.has("startup") ? 0 : START_SECONDS;
        var probes = new Probes(
                probe(fields, "startup", port, START_SECONDS),
                probe(fields, "readiness", port, START_SECONDS),
                probe(fields, "liveness", port, start));
        fields.done();
        return probes;
    }

    private static Optional<Health> probe(Fields probes, String name, List<Integer> ports, int startSeconds) {
        return probes.has(name) ? Optional.of(check(probes, name, ports, startSeconds, false)) : Optional.empty();
    }

    private static List<Integer> targets(List<Port> ports) {
        return ports.stream()
                .filter(port -> port.protocol() == Protocol.TCP)
                .map(Port::target)
                .toList();
    }

    private static List<Integer> first(List<Integer> ports) {
        return ports.stream().limit(1).toList();
    }

    /// @param ports those that are checked if the field names none
    private static Health check(
            Fields parent, String name, List<Integer> ports, int startSeconds, boolean sparesStart) {
        Fields fields = parent.object(name);
        Kind kind = fields.choice("kind", kind(fields));
        List<String> command = fields.texts("command", DeploymentReader.MOST_ITEMS);
        int port = fields.number("port", ports.isEmpty() ? 0 : ports.getFirst(), 1, 0xffff);
        if (kind == Kind.COMMAND ? command.isEmpty() : port == 0) {
            throw parent.fault(name, "this needs a command, or a port in the container");
        }
        var health = new Health(
                kind,
                command,
                port,
                fields.text("path", "/", FileReader.PATH, "a path, such as /ready"),
                fields.real("intervalSeconds", 1, 0.1, 3600),
                fields.real("timeoutSeconds", 2, 0.1, 3600),
                fields.number("startSeconds", startSeconds, 0, 86_400),
                fields.number("failures", 3, 1, 1000),
                kind == Kind.TCP && !fields.has("port") ? ports.stream().skip(1).toList() : List.of(),
                sparesStart);
        fields.done();
        return health;
    }

    private static Kind kind(Fields fields) {
        if (fields.has("command")) {
            return Kind.COMMAND;
        }
        return fields.has("path") ? Kind.HTTP : Kind.TCP;
    }
}
