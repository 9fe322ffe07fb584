package network.mycelium.containers.core.document;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.Port.Protocol;
import network.mycelium.support.json.Fields;

/// Ports as objects, as numbers, or as `80`, `80:8080`, `53/udp`: at the service, in the container, protocol.
final class PortReader {
    private static final Pattern BRIEF = Pattern.compile("(\\d{1,5})(?::(\\d{1,5}))?(?:/(tcp|udp))?");
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,13}[a-z0-9])?");

    private PortReader() {}

    static List<Port> all(Fields fields) {
        List<Port> ports = fields.objects(
                "ports",
                DeploymentReader.MOST_ITEMS,
                "a port, such as 80, 80:8080 or 53/udp",
                PortReader::brief,
                PortReader::port);
        Set<String> seen = new HashSet<>();
        for (Port port : ports) {
            if (!seen.add(port.port() + "/" + port.protocol()) || !port.name().isEmpty() && !seen.add(port.name())) {
                throw fields.fault("ports", "port %d, or its name, is listed twice".formatted(port.port()));
            }
        }
        return ports;
    }

    private static Map<String, Object> brief(Object item) {
        Matcher parts = BRIEF.matcher(String.valueOf(item));
        if (!parts.matches()) {
            return null;
        }
        Map<String, Object> port = new HashMap<>(Map.of("port", Long.valueOf(parts.group(1))));
        if (parts.group(2) != null) {
            port.put("target", Long.valueOf(parts.group(2)));
        }
        if (parts.group(3) != null) {
            port.put("protocol", parts.group(3));
        }
        return port;
    }

    private static Port port(Fields fields) {
        int port = fields.number("port", 0, 1, 0xffff);
        if (port == 0) {
            throw fields.fault("port", "expected the port number of the service");
        }
        return new Port(
                fields.text("name", "", NAME, "a port name: up to 15 lowercase letters, digits and hyphens"),
                port,
                fields.number("target", port, 1, 0xffff),
                fields.choice("protocol", Protocol.TCP));
    }
}
