package network.mycelium.containers.core.document;

import java.util.List;
import java.util.Optional;
import network.mycelium.containers.core.Health;
import network.mycelium.containers.core.Health.Kind;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.Port.Protocol;
import network.mycelium.support.json.Fields;

/// When a container serves. Without a word about it: when its image's check passes, else when its first port takes
/// connections, or else while it runs.
final class HealthReader {
    /// A failed check power-cycles a VM, and an emulated one takes minutes to boot.
    private static final int VM_START_SECONDS = 600;

    private HealthReader() {}

    static Optional<Health> read(Fields all, List<Port> ports, boolean isVm) {
        String name = all.has(Document.IMAGE_HEALTH) && !all.has("health") ? Document.IMAGE_HEALTH : "health";
        Fields fields = all.object(name);
        int first = ports.stream()
                .filter(port -> port.protocol() == Protocol.TCP)
                .mapToInt(Port::target)
                .findFirst()
                .orElse(0);
        Kind kind = fields.choice("kind", kind(fields));
        List<String> command = fields.texts("command", DeploymentReader.MOST_ITEMS);
        int port = fields.number("port", first, 1, 0xffff);
        boolean said = all.has(name);
        if (kind == Kind.COMMAND ? command.isEmpty() : said && port == 0) {
            throw all.fault(name, "this needs a command, or a port in the container");
        }
        var health = new Health(
                kind,
                command,
                port,
                fields.text("path", "/", FileReader.PATH, "a path, such as /ready"),
                fields.real("intervalSeconds", 1, 0.1, 3600),
                fields.real("timeoutSeconds", 2, 0.1, 3600),
                fields.number("startSeconds", isVm ? VM_START_SECONDS : 60, 0, 86_400),
                fields.number("failures", 3, 1, 1000));
        fields.done();
        return said || port != 0 ? Optional.of(health) : Optional.empty();
    }

    private static Kind kind(Fields fields) {
        if (fields.has("command")) {
            return Kind.COMMAND;
        }
        return fields.has("path") ? Kind.HTTP : Kind.TCP;
    }
}
