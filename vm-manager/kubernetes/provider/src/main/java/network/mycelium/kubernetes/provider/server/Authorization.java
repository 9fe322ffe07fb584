package network.mycelium.kubernetes.provider.server;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.https.TokenGrant;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.node.command.Access;

/// Decides what a token may do. Roles and role bindings have no part in it.
final class Authorization {
    private static final Set<String> READING = Set.of("get", "list", "watch");

    private Authorization() {}

    /// @param verb as Kubernetes names it, such as `list` or `patch`
    /// @return why the token may not; empty if it may
    static Optional<String> refusal(TokenGrant grant, String verb, ResourcePath route) {
        boolean reads = READING.contains(verb);
        if (!grant.namespaces().isEmpty() && !isWithin(grant.namespaces(), reads, route)) {
            return Optional.of(
                    route.kind() == Kind.RESOURCE_QUOTA && !reads
                            ? "a token that is limited to namespaces cannot change quotas"
                            : "the token is limited to the namespaces " + String.join(", ", grant.namespaces()));
        }
        if (!grant.namespaces().isEmpty() && !reads && route.subresource().equals("status")) {
            // Quotas do not count a Job whose status says that it has ended.
            return Optional.of("a token that is limited to namespaces cannot write a status");
        }
        if (grant.access().compareTo(Access.READ_ONLY) < 0) {
            return Optional.of("the token has no read access");
        }
        boolean viewing = reads && route.kind() != Kind.SECRET && !route.isStream();
        return viewing || grant.signs()
                ? Optional.empty()
                : Optional.of("this requires an operator token, which `mycelium kubeconfig` creates");
    }

    private static boolean isWithin(List<String> namespaces, boolean reads, ResourcePath route) {
        return switch (route.kind()) {
            case NAMESPACE -> reads && namespaces.contains(route.name());
            case STORAGE_CLASS -> reads;
            case RESOURCE_QUOTA -> reads && namespaces.contains(route.namespace());
            default -> route.kind().isNamespaced() && namespaces.contains(route.namespace());
        };
    }

    /// @throws StatusException Forbidden
    static void require(TokenGrant grant, String verb, ResourcePath route) {
        refusal(grant, verb, route).ifPresent(why -> {
            throw StatusException.forbidden(
                    route.key(),
                    "User \"%s\" cannot %s resource \"%s\" in API group \"%s\" %s: %s"
                            .formatted(
                                    grant.name(),
                                    verb,
                                    route.kind().plural()
                                            + (route.subresource().isEmpty() ? "" : "/" + route.subresource()),
                                    route.kind().group(),
                                    route.namespace().isEmpty()
                                            ? "at the cluster scope"
                                            : "in the namespace \"" + route.namespace() + "\"",
                                    why));
        });
    }

    /// Answers a `SelfSubjectAccessReview`, which `kubectl auth can-i` sends.
    static JsonObject review(TokenGrant grant, JsonObject request) {
        JsonObject asked = request.child("spec", "resourceAttributes");
        Optional<String> refusal;
        if (asked.isEmpty()) {
            refusal = request.text("spec", "nonResourceAttributes", "verb").equals("get")
                    ? Optional.empty()
                    : Optional.of("these paths are read-only");
        } else {
            List<Kind> kinds = asked.text("resource").equals("*")
                    ? List.of(Kind.values())
                    : Kind.withPlural(asked.text("resource")).stream().toList();
            refusal = kinds.isEmpty()
                    ? Optional.of("the server does not have this resource")
                    : kinds.stream()
                            .map(kind -> new ResourcePath(
                                    kind,
                                    kind.isNamespaced() ? asked.text("namespace") : "",
                                    asked.text("name"),
                                    asked.text("subresource")))
                            .flatMap(route -> refusal(grant, asked.text("verb"), route).stream())
                            .findFirst();
        }
        return JsonObject.object(
                "apiVersion",
                Discovery.AUTHORIZATION,
                "kind",
                "SelfSubjectAccessReview",
                "metadata",
                JsonObject.EMPTY,
                "spec",
                request.child("spec"),
                "status",
                JsonObject.object("allowed", refusal.isEmpty(), "reason", refusal.orElse(null)));
    }
}
