package network.mycelium.kubernetes.core.api;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;

/// The fields of an object that the server sets, whatever the client sent.
final class SystemFields {
    private static final List<String> METADATA = List.of(
            "uid",
            "creationTimestamp",
            "generation",
            "resourceVersion",
            "deletionTimestamp",
            "deletionGracePeriodSeconds");

    private SystemFields() {}

    /// Checks an object against the request's path, and completes its type and namespace.
    ///
    /// @param key with an empty name for a creation
    static JsonObject addressed(ObjectKey key, JsonObject object) {
        Kind kind = key.kind();
        String apiVersion = object.text("apiVersion");
        if (!apiVersion.isEmpty() && !apiVersion.equals(kind.apiVersion())) {
            throw StatusException.badRequest(
                    "the API version in the data (%s) does not match the expected API version (%s)"
                            .formatted(apiVersion, kind.apiVersion()));
        }
        if (!object.text("kind").isEmpty() && !object.text("kind").equals(kind.kindName())) {
            throw StatusException.badRequest(
                    "%s in version \"v1\" cannot be handled as a %s".formatted(object.text("kind"), kind.kindName()));
        }
        if (!key.name().isEmpty() && !Metadata.name(object).equals(key.name())) {
            throw StatusException.badRequest("the name of the object (%s) does not match the name on the URL (%s)"
                    .formatted(Metadata.name(object), key.name()));
        }
        String namespace = Metadata.namespace(object);
        if (kind.isNamespaced() && !namespace.isEmpty() && !namespace.equals(key.namespace())) {
            throw StatusException.badRequest(
                    "the namespace of the provided object does not match the namespace sent on the request");
        }
        return Metadata.with(object, "namespace", kind.isNamespaced() ? key.namespace() : null)
                .with("apiVersion", kind.apiVersion())
                .with("kind", kind.kindName());
    }

    static JsonObject created(Kind kind, JsonObject object, UUID uid, Instant now) {
        JsonObject result = Metadata.with(inherited(object, JsonObject.EMPTY), "uid", uid.toString());
        result = Metadata.with(result, "creationTimestamp", now);
        if (kind == Kind.NAMESPACE) {
            result = activeNamespace(result);
        }
        return Metadata.with(result, "generation", kind.hasGeneration() ? 1 : null);
    }

    /// A namespace with the finalizer that waits for its objects.
    static JsonObject activeNamespace(JsonObject namespace) {
        return namespace
                .withAt(List.of("metadata", "labels", "kubernetes.io/metadata.name"), Metadata.name(namespace))
                .with("spec", JsonObject.object("finalizers", List.of("kubernetes")))
                .with("status", JsonObject.object("phase", "Active"));
    }

    /// @throws StatusException Conflict if the client names another version or another `uid`
    static void requirePreconditions(ObjectKey key, JsonObject object, JsonObject stored) {
        String uid = Metadata.uid(object);
        if (!uid.isEmpty() && !uid.equals(Metadata.uid(stored))) {
            throw StatusException.conflict(
                    key,
                    "Precondition failed: UID in precondition: %s, UID in object meta: %s"
                            .formatted(uid, Metadata.uid(stored)));
        }
        String version = object.text("metadata", "resourceVersion");
        if (!version.isEmpty() && !version.equals("0") && !version.equals(Long.toString(Metadata.version(stored)))) {
            throw StatusException.modified(key);
        }
    }

    /// Restores what a write to this subresource cannot change.
    static JsonObject confined(Kind kind, String subresource, JsonObject object, JsonObject stored) {
        if (subresource.equals("status")) {
            return Metadata.with(stored, "managedFields", object.at("metadata", "managedFields"))
                    .with("status", object.child("status"));
        }
        JsonObject result = inherited(object, stored);
        if (kind == Kind.NAMESPACE) {
            result = result.with("spec", stored.at("spec"));
        }
        if (kind == Kind.SERVICE && !object.text("spec", "type").equals("ExternalName")) {
            // Clients may omit the address that the server assigned.
            for (String field : List.of("clusterIP", "clusterIPs")) {
                if (!object.has("spec", field)) {
                    result = result.withAt(List.of("spec", field), stored.at("spec", field));
                }
            }
        }
        return kind.hasStatus() ? result.with("status", stored.at("status")) : result;
    }

    private static JsonObject inherited(JsonObject object, JsonObject stored) {
        JsonObject metadata = object.child("metadata").without("selfLink");
        for (String field : METADATA) {
            metadata = metadata.with(field, stored.at("metadata", field));
        }
        return object.with("metadata", metadata);
    }

    /// Raises the generation if the desired state changed. A Deployment's annotations count, as in Kubernetes.
    static JsonObject withGeneration(Kind kind, JsonObject object, JsonObject stored) {
        boolean changed = !object.without("metadata", "status").equals(stored.without("metadata", "status"))
                || kind == Kind.DEPLOYMENT && !Metadata.annotations(object).equals(Metadata.annotations(stored));
        return kind.hasGeneration() && changed
                ? Metadata.with(object, "generation", Metadata.generation(stored) + 1)
                : object;
    }
}
