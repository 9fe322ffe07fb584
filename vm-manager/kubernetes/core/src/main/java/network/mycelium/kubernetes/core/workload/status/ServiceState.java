package network.mycelium.kubernetes.core.workload.status;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.List;
import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.LabelSelector;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import network.mycelium.kubernetes.core.workload.compile.ServiceCompiler;

/// Derives the status, the Endpoints and the EndpointSlice of a Service from the Pods that it selects.
record ServiceState(DerivedState state, CompiledObject compiled, Observation seen) {
    private static final int MOST_ENDPOINTS = 1000;
    private static final int LONGEST_START = 240;

    /// @param pods all of the namespace
    void derive(List<JsonObject> pods) {
        JsonObject service = compiled.source();
        compiled.findings().warnings().stream()
                .filter(warning -> !warning.contains("ignored by Mycelium"))
                .forEach(warning -> state.event(service, "Warning", "NotPublished", warning));
        boolean isPublished = ServiceCompiler.isLoadBalancer(service)
                && seen.isCurrent()
                && service.children("spec", "ports").stream()
                        .allMatch(port -> compiled.document().children("ports").stream()
                                .anyMatch(each -> each.number("published") == port.number("port")));
        JsonObject status = object(
                "loadBalancer", object("ingress", isPublished ? state.nodes.ingress() : null),
                "conditions",
                        new Conditions(service, state.now)
                                .obstacle(seen.obstacle(), "Failed")
                                .list());
        state.edit(service, current -> withAddress(current).with("status", status));
        if (!service.text("spec", "type").equals("ExternalName") && service.has("spec", "selector")) {
            LabelSelector selector = LabelSelector.ofLabels(service.pairs("spec", "selector"));
            List<JsonObject> selected = pods.stream()
                    .filter(pod -> pod.has("status", "podIP") && selector.matches(pod.child("metadata", "labels")))
                    .limit(MOST_ENDPOINTS)
                    .toList();
            state.put(endpoints(selected));
            state.put(slice(selected));
        }
    }

    /// Another deployment may have taken the address between the write and the signing.
    private JsonObject withAddress(JsonObject service) {
        String shown = service.text("spec", "clusterIP");
        return seen.deployed()
                .map(present -> present.signed().text("address"))
                .filter(address -> !address.isEmpty() && !shown.isEmpty() && !shown.equals("None"))
                .map(address -> service.with(
                        "spec", service.child("spec").with("clusterIP", address).with("clusterIPs", List.of(address))))
                .orElse(service);
    }

    private List<JsonObject> ports() {
        return compiled.source().children("spec", "ports").stream()
                .map(port -> object(
                        "name", port.get("name"),
                        "protocol", port.get("protocol"),
                        "port",
                                compiled.document().children("ports").stream()
                                        .filter(each -> each.number("port") == port.number("port")
                                                && each.text("protocol").equalsIgnoreCase(port.text("protocol")))
                                        .map(each -> each.get("target"))
                                        .findFirst()
                                        .orElse(null)))
                .toList();
    }

    private static boolean isReady(JsonObject pod) {
        return pod.children("status", "conditions").stream()
                .anyMatch(each ->
                        each.text("type").equals("Ready") && each.text("status").equals("True"));
    }

    private static JsonObject target(JsonObject pod) {
        return object(
                "hostname", pod.has("spec", "subdomain") ? pod.at("spec", "hostname") : null,
                "nodeName", pod.at("spec", "nodeName"),
                "targetRef",
                        object(
                                "kind",
                                "Pod",
                                "name",
                                Metadata.name(pod),
                                "namespace",
                                Metadata.namespace(pod),
                                "uid",
                                Metadata.uid(pod)));
    }

    private JsonObject endpoints(List<JsonObject> pods) {
        JsonObject subset = object("ports", ports().isEmpty() ? null : ports());
        for (boolean ready : List.of(true, false)) {
            List<JsonObject> addresses = pods.stream()
                    .filter(pod -> isReady(pod) == ready)
                    .map(pod -> target(pod).with("ip", pod.at("status", "podIP")))
                    .toList();
            subset = subset.with(ready ? "addresses" : "notReadyAddresses", addresses.isEmpty() ? null : addresses);
        }
        JsonObject endpoints = DerivedState.owned(Kind.ENDPOINTS, compiled.key().name(), compiled.source());
        return Metadata.with(endpoints, "labels", compiled.source().at("metadata", "labels"))
                .with("subsets", pods.isEmpty() ? null : List.of(subset));
    }

    private JsonObject slice(List<JsonObject> pods) {
        String service = compiled.key().name();
        Map<String, String> labels = Metadata.labels(compiled.source());
        labels.put("kubernetes.io/service-name", service);
        labels.put("endpointslice.kubernetes.io/managed-by", "mycelium");
        List<JsonObject> endpoints = pods.stream()
                .map(pod -> target(pod)
                        .with("addresses", List.of(pod.text("status", "podIP")))
                        .with(
                                "conditions",
                                object("ready", isReady(pod), "serving", isReady(pod), "terminating", false)))
                .toList();
        JsonObject slice = DerivedState.owned(
                Kind.ENDPOINT_SLICE, NativeNames.shortened(service, LONGEST_START) + "-ipv4", compiled.source());
        return Metadata.with(Metadata.with(slice, "labels", labels), "generation", 1)
                .with("addressType", "IPv4")
                // kubectl describe crashes on a port without this field.
                .with(
                        "ports",
                        ports().stream()
                                .map(port -> port.with("name", port.text("name")))
                                .toList())
                .with("endpoints", endpoints);
    }
}
