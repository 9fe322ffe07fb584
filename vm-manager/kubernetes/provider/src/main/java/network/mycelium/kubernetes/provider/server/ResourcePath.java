package network.mycelium.kubernetes.provider.server;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;

/// The resource that a path names.
///
/// @param namespace empty for all namespaces, or if the kind has none
/// @param name empty for the collection
/// @param subresource empty for the object itself
record ResourcePath(Kind kind, String namespace, String name, String subresource) {
    /// The subresources of a pod that [PodStreams] serves.
    static final List<String> STREAMS = List.of("attach", "exec", "log", "portforward");

    /// @throws StatusException NotFound
    static ResourcePath parse(String path) {
        List<String> parts = List.of(path.substring(1).split("/"));
        int prefix = path.startsWith("/api/") ? 2 : path.startsWith("/apis/") ? 3 : parts.size();
        if (parts.size() <= prefix || parts.contains("")) {
            throw StatusException.unknownResource();
        }
        String apiVersion = String.join("/", parts.subList(1, prefix));
        List<String> rest = parts.subList(prefix, parts.size());
        String namespace = "";
        if (rest.size() > 2
                && rest.getFirst().equals("namespaces")
                && !rest.get(2).equals("status")) {
            namespace = rest.get(1);
            rest = rest.subList(2, rest.size());
        }
        Kind kind = Kind.withPlural(rest.getFirst())
                .filter(found -> found.apiVersion().equals(apiVersion))
                .orElseThrow(StatusException::unknownResource);
        var route = new ResourcePath(
                kind, namespace, rest.size() > 1 ? rest.get(1) : "", rest.size() > 2 ? rest.get(2) : "");
        boolean scoped = kind.isNamespaced() ? !namespace.isEmpty() || route.name.isEmpty() : namespace.isEmpty();
        if (!scoped
                || rest.size() > 3
                || !route.subresource.isEmpty() && !subresources(kind).contains(route.subresource)) {
            throw StatusException.unknownResource();
        }
        return route;
    }

    static List<String> subresources(Kind kind) {
        List<String> all = new ArrayList<>(kind == Kind.POD ? STREAMS : List.of());
        if (kind.hasScale()) {
            all.add("scale");
        }
        if (kind.hasStatus()) {
            all.add("status");
        }
        return all;
    }

    ObjectKey key() {
        return new ObjectKey(kind, namespace, name);
    }

    boolean isStream() {
        return STREAMS.contains(subresource);
    }
}
