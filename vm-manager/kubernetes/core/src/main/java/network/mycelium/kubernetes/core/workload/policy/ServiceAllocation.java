package network.mycelium.kubernetes.core.workload.policy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import network.mycelium.kubernetes.core.api.WritePolicy;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.NativeNames;

/// Gives a Service its cluster IP and its node ports.
record ServiceAllocation(WritePolicy.Write write, ObjectView view, NativeRules rules) {
    private static final int FIRST_PORT = 30_000;
    private static final int PORTS = 2768;

    JsonObject allocate(JsonObject service) {
        JsonObject spec = service.child("spec");
        if (spec.text("type").equals("ExternalName")) {
            return service.with("spec", spec.without("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy"));
        }
        String address = address(spec.text("clusterIP"));
        spec = spec.with("clusterIP", address)
                .with("clusterIPs", List.of(address))
                .with("ipFamilies", spec.getOrDefault("ipFamilies", List.of("IPv4")))
                .with("ipFamilyPolicy", spec.getOrDefault("ipFamilyPolicy", "SingleStack"));
        return service.with("spec", spec.has("ports") ? spec.with("ports", ports(spec)) : spec);
    }

    private JsonObject storedSpec() {
        return write.stored().orElse(JsonObject.EMPTY).child("spec");
    }

    private String address(String requested) {
        if (requested.equals("None")
                || !requested.isEmpty() && requested.equals(storedSpec().text("clusterIP"))) {
            return requested;
        }
        String assigned = rules.addressOf(NativeNames.instance(write.key()));
        if (!requested.isEmpty() && !requested.equals(assigned)) {
            throw invalid("spec.clusterIP", requested, "Mycelium assigns the address. Omit this field");
        }
        return assigned;
    }

    private List<JsonObject> ports(JsonObject spec) {
        List<JsonObject> ports = new ArrayList<>(spec.children("ports"));
        if (!Set.of("NodePort", "LoadBalancer").contains(spec.text("type"))) {
            return ports.stream().map(port -> port.without("nodePort")).toList();
        }
        Set<Long> taken = view.list(Kind.SERVICE, "").stream()
                .filter(other -> !ObjectKey.of(other).equals(write.key()))
                .flatMap(other -> other.children("spec", "ports").stream())
                .map(port -> port.number("nodePort"))
                .collect(Collectors.toCollection(HashSet::new));
        for (int i = 0; i < ports.size(); i++) {
            check(ports.get(i).number("nodePort"), "spec.ports[%d].nodePort".formatted(i), taken);
        }
        ports.forEach(port -> taken.add(port.number("nodePort")));
        if (!Boolean.FALSE.equals(spec.get("allocateLoadBalancerNodePorts"))) {
            ports.replaceAll(port -> port.number("nodePort") == 0 ? port.with("nodePort", choose(port, taken)) : port);
        }
        return ports;
    }

    private void check(long number, String path, Set<Long> taken) {
        if (number != 0 && (number < FIRST_PORT || number >= FIRST_PORT + PORTS)) {
            throw invalid(
                    path, number, "provided port is not in the valid range. The range of valid ports is 30000-32767");
        }
        if (number != 0 && taken.contains(number)) {
            throw invalid(path, number, "provided port is already allocated");
        }
    }

    /// A port keeps its number. A new one starts at a hash, so that concurrent writers rarely choose the same.
    private long choose(JsonObject port, Set<Long> taken) {
        LongStream earlier = storedSpec().children("ports").stream()
                .filter(each -> each.text("name").equals(port.text("name")) && each.has("nodePort"))
                .mapToLong(each -> each.number("nodePort"));
        long start = Long.parseLong(NativeNames.hash(write.key() + "/" + port.text("name"), 8), 16);
        long chosen = LongStream.concat(earlier, LongStream.range(0, PORTS).map(i -> FIRST_PORT + (start + i) % PORTS))
                .filter(number -> !taken.contains(number))
                .findFirst()
                .orElseThrow(() -> StatusException.forbidden(write.key(), "all node ports are allocated"));
        taken.add(chosen);
        return chosen;
    }

    private StatusException invalid(String path, Object value, String why) {
        return StatusException.invalid(Kind.SERVICE, write.key().name(), List.of(FieldError.invalid(path, value, why)));
    }
}
