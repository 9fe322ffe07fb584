package network.mycelium.containers.provider.deploy;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import network.mycelium.containers.core.document.Document;

/// Turns an image's `EXPOSE` into the ports of its service. It is a hint, so nothing in it refuses the image.
final class ExposedPorts {
    private static final int MOST = 64;
    private static final Pattern PORT = Pattern.compile("^([1-9]\\d{0,4})(?:/(tcp|udp))?$");

    private ExposedPorts() {}

    /// Sets the ports, unless the document has others than those of its previous image.
    static void apply(Map<String, Object> fields, List<String> exposed) {
        Object previous = fields.remove(Document.IMAGE_PORTS);
        if (!fields.containsKey("ports") || fields.get("ports").equals(previous)) {
            List<String> ports = usable(exposed);
            fields.put("ports", ports);
            fields.put(Document.IMAGE_PORTS, ports);
        }
    }

    /// The lowest TCP and UDP ports.
    private static List<String> usable(List<String> exposed) {
        return exposed.stream()
                .flatMap(port -> PORT.matcher(port.toLowerCase(Locale.ROOT)).results())
                .filter(port -> number(port) <= 0xffff)
                .sorted(Comparator.comparingInt(ExposedPorts::number))
                .map(port -> number(port) + "/" + (port.group(2) == null ? "tcp" : port.group(2)))
                .distinct()
                .limit(MOST)
                .toList();
    }

    private static int number(MatchResult port) {
        return Integer.parseInt(port.group(1));
    }
}
