package network.mycelium.kubernetes.core.ingress;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import network.mycelium.containers.core.document.Document;
import network.mycelium.kubernetes.core.api.ObjectApi;
import network.mycelium.kubernetes.core.api.WritePolicy;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.MemoryStore;
import network.mycelium.kubernetes.core.workload.policy.NativeRules;
import network.mycelium.kubernetes.core.workload.policy.WorkloadPolicy;

/// A store with Ingresses and Services. Each object is a second younger than the previous one.
final class IngressCluster {
    final MemoryStore store = new MemoryStore();
    final ControllerWrites writes = new ControllerWrites(store, this::now, UUID::randomUUID);
    final WritePolicy policy = new WorkloadPolicy(new NoDeployments());
    final IngressController controller =
            new IngressController(new ObjectApi(store, policy, this::now, UUID::randomUUID), writes, this::now);

    /// Checks documents as the component `containers` does.
    private static final class NoDeployments implements NativeRules {
        @Override
        public void validate(JsonObject document) {
            Document.parse(document.toString());
        }

        @Override
        public String addressOf(String instance) {
            return "10.96.0.9";
        }

        @Override
        public Optional<JsonObject> signed(String instance) {
            return Optional.empty();
        }
    }

    IngressCluster() {
        writes.ensure(Kind.NAMESPACE.newObject("", TraefikObjects.NAMESPACE));
    }

    private Instant now() {
        return Instant.ofEpochSecond(store.revision());
    }

    void addService(String namespace, String name, int port) {
        writes.upsert(Kind.SERVICE
                .newObject(namespace, name)
                .with(
                        "spec",
                        object("clusterIP", "127.0.0.1", "ports", List.of(object("name", "http", "port", port)))));
    }

    static JsonObject ingress(String namespace, String name, JsonObject... rules) {
        return Kind.INGRESS.newObject(namespace, name).with("spec", object("rules", List.of(rules)));
    }

    static JsonObject annotated(JsonObject ingress, String name, String value) {
        return Metadata.with(ingress, "annotations", object(name, value));
    }

    static JsonObject rule(String host, String type, String path, String service) {
        JsonObject entry = object("path", path, "pathType", type, "backend", backend(service));
        return object("host", host, "http", object("paths", List.of(entry)));
    }

    static JsonObject backend(String service) {
        return object("service", object("name", service, "port", object("name", "http")));
    }
}
