package network.mycelium.containers.provider.compose.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One port in Docker's syntax, `[[ADDRESS:]HOST:]CONTAINER[/PROTOCOL]`.
///
/// @param address of the host; empty for all
/// @param published the host's port; empty or a range if the engine is to choose one
public record PortMapping(String address, String published, int target, String protocol) {
    private static final String PORTS = "\\d{1,5}(?:-\\d{1,5})?";
    private static final Pattern SYNTAX = Pattern.compile(
            "(?:(?:\\[?([0-9A-Fa-f.:]*)]?:)?(" + PORTS + ")?:)?(" + PORTS + ")(?:/((?i)tcp|udp|sctp))?");
    private static final int MAX_PORT = 0xffff;

    /// @return one mapping for each port of a range
    /// @throws IllegalArgumentException with the expected form
    public static List<PortMapping> parse(String text) {
        Matcher parts = SYNTAX.matcher(text);
        String address = parts.matches() ? Objects.toString(parts.group(1), "") : "";
        if (!parts.matches() || !address.matches("|(\\d{1,3}\\.){3}\\d{1,3}|.*:.*:.*")) {
            throw new IllegalArgumentException("expected [[ADDRESS:]HOST:]CONTAINER[/udp], such as 8080:80");
        }
        String protocol = Objects.toString(parts.group(4), "tcp").toLowerCase(Locale.ROOT);
        String published = Objects.toString(parts.group(2), "");
        List<Integer> targets = range(parts.group(3));
        List<Integer> hosts = published.isEmpty() || published.equals("0") ? List.of() : range(published);
        if (targets.size() == 1) {
            return List.of(new PortMapping(address, published, targets.getFirst(), protocol));
        }
        if (!hosts.isEmpty() && hosts.size() != targets.size()) {
            throw new IllegalArgumentException("the two port ranges differ in length");
        }
        List<PortMapping> all = new ArrayList<>();
        for (int i = 0; i < targets.size(); i++) {
            all.add(new PortMapping(address, hosts.isEmpty() ? "" : hosts.get(i).toString(), targets.get(i), protocol));
        }
        return List.copyOf(all);
    }

    /// As [#parse], with the position in errors.
    public static List<PortMapping> of(Node port) {
        String text = port.text();
        try {
            return parse(text);
        } catch (IllegalArgumentException e) {
            throw port.fault(e.getMessage());
        }
    }

    private static List<Integer> range(String text) {
        String[] ends = text.split("-", 2);
        int first = Integer.parseInt(ends[0]);
        int last = Integer.parseInt(ends[ends.length - 1]);
        if (first < 1 || last < first || last > MAX_PORT) {
            throw new IllegalArgumentException("expected ports from 1 to 65535, the lower one first");
        }
        return Stream.iterate(first, port -> port <= last, port -> port + 1).toList();
    }

    /// Whether it names exactly one port of the host.
    public boolean hasHostPort() {
        return published.matches("0*[1-9]\\d{0,4}");
    }

    /// As an item of a deployment's `ports`.
    public Map<String, Object> fields() {
        Map<String, Object> port = new LinkedHashMap<>();
        port.put("port", target);
        if (!protocol.equals("tcp")) {
            port.put("protocol", protocol);
        }
        if (hasHostPort()) {
            port.put("published", Integer.valueOf(published));
            if (!address.isEmpty() && !address.equals("0.0.0.0")) {
                port.put("publishedAddress", address);
            }
        }
        return port;
    }
}
