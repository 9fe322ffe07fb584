package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.LabelSelector;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.field.FieldTable;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// Compiles a Service into a native service document.
///
/// @param workloads those of its namespace
public record ServiceCompiler(JsonObject service, List<Workload> workloads, ObjectView view, NetworkRules rules) {
    private static final Pattern PORT_NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,13}[a-z0-9])?");
    /// Labels that only single pods have.
    private static final Set<String> POD_LABELS = Set.of(
            "statefulset.kubernetes.io/pod-name",
            "apps.kubernetes.io/pod-index",
            "pod-template-hash",
            "controller-revision-hash");

    static String protocol(JsonObject port) {
        return port.text("protocol").equals("UDP") ? "udp" : "tcp";
    }

    public static boolean isLoadBalancer(JsonObject service) {
        return service.text("spec", "type").equals("LoadBalancer");
    }

    CompiledObject compile() {
        var findings = new Findings();
        FieldTable.review(Kind.SERVICE, service, findings);
        ObjectKey key = ObjectKey.of(service);
        JsonObject spec = service.child("spec");
        JsonObject fields = object(
                "kind", "service", "aliases", NativeNames.name(key).equals(key.name()) ? null : List.of(key.name()));
        if (spec.text("type").equals("ExternalName")) {
            fields = fields.with("externalName", spec.get("externalName"));
        } else {
            Map<String, String> selector = spec.pairs("selector");
            if (selector.isEmpty()) {
                findings.refuse(
                        "spec.selector",
                        "Mycelium requires a selector, because Endpoints are read-only. For another host, use the type ExternalName");
            } else if (selector.keySet().stream().anyMatch(POD_LABELS::contains)) {
                findings.refuse("spec.selector", "Mycelium selects whole workloads. Reach a single pod as POD.SERVICE");
            }
            fields = fields.with("selector", selector)
                    .with("headless", spec.text("clusterIP").equals("None"))
                    .with("ports", ports(findings));
        }
        return CompiledObject.of(service, fields, JsonObject.EMPTY, Map.of(), findings);
    }

    private List<JsonObject> ports(Findings findings) {
        LabelSelector selector = LabelSelector.ofLabels(service.pairs("spec", "selector"));
        List<Workload> selected = workloads.stream()
                .filter(workload -> !workload.runsToCompletion() && selector.matches(workload.labels()))
                .toList();
        boolean isIsolated = selected.stream().anyMatch(workload -> rules.isolates(workload.labels()));
        List<JsonObject> ports = new ArrayList<>();
        for (JsonObject port : service.children("spec", "ports")) {
            JsonObject plain = object(
                    "port", port.get("port"), "target", target(port, selected, findings), "protocol", protocol(port));
            List<Long> published = published(port, findings);
            if (isIsolated && !published.isEmpty()) {
                findings.warn("spec.type", "a NetworkPolicy isolates the pods, so no node listens for this Service");
                published = List.of();
            }
            String name = PORT_NAME.matcher(port.text("name")).matches() ? port.text("name") : null;
            ports.add(plain.with("name", name).with("published", published.isEmpty() ? null : published.getFirst()));
            published.stream().skip(1).forEach(number -> ports.add(plain.with("published", number)));
        }
        return ports;
    }

    private List<Long> published(JsonObject port, Findings findings) {
        List<Long> numbers = new ArrayList<>();
        if (port.number("nodePort") != 0) {
            numbers.add(port.number("nodePort"));
        }
        if (isLoadBalancer(service) && !numbers.contains(port.number("port"))) {
            view.list(Kind.SERVICE, "").stream()
                    .filter(other -> isLoadBalancer(other) && Workload.BY_AGE.compare(other, service) < 0)
                    .filter(other -> other.children("spec", "ports").stream()
                            .anyMatch(each -> each.number("port") == port.number("port")
                                    && protocol(each).equals(protocol(port))))
                    .findFirst()
                    .ifPresentOrElse(
                            _ -> findings.warn(
                                    "spec.ports",
                                    "another load balancer has the port %d on the nodes"
                                            .formatted(port.number("port"))),
                            () -> numbers.add(port.number("port")));
        }
        return numbers;
    }

    private static long target(JsonObject port, List<Workload> selected, Findings findings) {
        if (!(port.get("targetPort") instanceof String name)) {
            return port.number("targetPort") == 0 ? port.number("port") : port.number("targetPort");
        }
        List<Long> numbers = selected.stream()
                .flatMap(workload -> workload.containers().stream())
                .flatMap(container -> container.children("ports").stream())
                .filter(each -> each.text("name").equals(name))
                .map(each -> each.number("containerPort"))
                .distinct()
                .toList();
        if (numbers.size() > 1 || numbers.isEmpty() && !selected.isEmpty()) {
            findings.block(
                    "InvalidTargetPort",
                    "the selected pods have %d numbers for the port \"%s\"; expected one"
                            .formatted(numbers.size(), name));
        }
        return numbers.isEmpty() ? port.number("port") : numbers.getFirst();
    }
}
