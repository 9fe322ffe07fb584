package network.mycelium.containers.core.document;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
        for (int i = 0; i < ports.size(); i++) {
            Port port = ports.get(i);
            for (Port other : ports.subList(0, i)) {
                if (isRepeated(port, other)) {
                    throw fields.fault("ports", "port %d, or its name, is listed twice".formatted(port.port()));
                }
                if (port.conflictsWith(other)) {
                    throw fields.fault("ports", "%s is published twice".formatted(port.publication()));
                }
            }
        }
        return ports;
    }

    /// A port may be listed again to publish it elsewhere too.
    private static boolean isRepeated(Port port, Port other) {
        boolean publishedAgain = port.isPublished() && other.isPublished() && port.target() == other.target();
        return port.port() == other.port() && port.protocol() == other.protocol() && !publishedAgain
                || !port.name().isEmpty() && port.name().equals(other.name());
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
                fields.choice("protocol", Protocol.TCP),
                fields.number("published", 0, 1, 0xffff),
                publishedAddress(fields));
    }

    /// Empty for all addresses.
    private static String publishedAddress(Fields fields) {
        String text = fields.text("publishedAddress", "");
        if (text.isEmpty()) {
            return text;
        }
        if (!fields.has("published")) {
            throw fields.fault("publishedAddress", "this requires the field published");
        }
        try {
            InetAddress address = InetAddress.ofLiteral(text);
            if (text.contains(":") || address.getHostAddress().equals(text)) {
                return address.isAnyLocalAddress() ? "" : address.getHostAddress();
            }
        } catch (IllegalArgumentException e) {
            throw invalidAddress(fields, text);
        }
        throw invalidAddress(fields, text);
    }

    private static RuntimeException invalidAddress(Fields fields, String text) {
        return fields.fault("publishedAddress", "\"%s\" is not an IP address".formatted(Fields.shown(text)));
    }
}
