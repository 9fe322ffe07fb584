package network.mycelium.kubernetes.core.schema.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;

/// The cells of Services, Ingresses and their endpoints.
final class NetworkCells {
    private static final String UNSET = "<unset>";

    private NetworkCells() {}

    static String externalAddresses(JsonObject service) {
        List<String> own = service.texts("spec", "externalIPs");
        return switch (service.text("spec", "type")) {
            case "ExternalName" -> service.text("spec", "externalName");
            case "LoadBalancer" -> Cells.joined(Stream.concat(balancers(service), own.stream()), "<pending>");
            default -> Cells.joined(own.stream(), Cells.NONE);
        };
    }

    static Stream<String> balancers(JsonObject object) {
        return object.children("status", "loadBalancer", "ingress").stream()
                .map(point -> point.text(point.has("ip") ? "ip" : "hostname"))
                .sorted()
                .distinct();
    }

    static String servicePorts(JsonObject service) {
        return Cells.joined(
                service.children("spec", "ports").stream()
                        .map(port -> port.number("port") + (port.has("nodePort") ? ":" + port.number("nodePort") : "")
                                + "/" + port.text("protocol")),
                Cells.NONE);
    }

    static String hosts(JsonObject ingress) {
        return Cells.abridged(values(ingress.children("spec", "rules"), "host").toList(), "*");
    }

    static String endpoints(JsonObject endpoints) {
        List<String> all = new ArrayList<>();
        for (JsonObject subset : endpoints.children("subsets")) {
            List<String> addresses = values(subset.children("addresses"), "ip").toList();
            if (!subset.has("ports")) {
                all.addAll(addresses);
            }
            for (JsonObject port : subset.children("ports")) {
                addresses.forEach(ip -> all.add((ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port.number("port")));
            }
        }
        return Cells.abridged(all, endpoints.has("subsets") ? "" : Cells.NONE);
    }

    static String slicePorts(JsonObject slice) {
        return Cells.abridged(
                slice.children("ports").stream()
                        .map(port -> Objects.toString(port.get("port"), Objects.toString(port.get("name"), "*")))
                        .toList(),
                UNSET);
    }

    static String sliceAddresses(JsonObject slice) {
        return Cells.abridged(
                slice.children("endpoints").stream()
                        .flatMap(endpoint -> endpoint.texts("addresses").stream())
                        .toList(),
                UNSET);
    }

    private static Stream<String> values(List<JsonObject> items, String field) {
        return items.stream().map(item -> item.text(field)).filter(text -> !text.isEmpty());
    }
}
