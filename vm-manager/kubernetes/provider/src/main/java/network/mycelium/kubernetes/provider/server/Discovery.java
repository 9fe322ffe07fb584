package network.mycelium.kubernetes.provider.server;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.component.Architectures;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;

/// The documents that tell clients which version and which resources the server has.
final class Discovery {
    static final String AUTHORIZATION = "authorization.k8s.io/v1";
    static final String REVIEWS = "selfsubjectaccessreviews";
    static final String AGGREGATED = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    private static final List<String> READ = List.of("get", "list", "watch");
    private static final List<String> WRITE =
            List.of("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch");

    /// A resource, or a subresource if its name has a slash.
    private record Resource(
            String apiVersion,
            String name,
            String kind,
            boolean namespaced,
            List<String> verbs,
            List<String> shortNames,
            boolean inAll) {
        boolean isSubresource() {
            return name.contains("/");
        }

        boolean isScale() {
            return kind.equals("Scale");
        }

        String singular() {
            return isSubresource() ? "" : kind.toLowerCase(Locale.ROOT);
        }

        JsonObject withNames(JsonObject entry) {
            return entry.with("verbs", verbs)
                    .with("shortNames", shortNames.isEmpty() ? null : shortNames)
                    .with("categories", inAll ? List.of("all") : null);
        }
    }

    /// Clients list these when they meet an unknown kind. After a 404, they would report that instead of the kind.
    static final String CUSTOM_RESOURCES = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    private static final List<Resource> RESOURCES = resources();

    private Discovery() {}

    private static List<Resource> resources() {
        List<Resource> all = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            boolean derived = kind.treatment() == Kind.Treatment.DERIVED;
            List<String> verbs = derived
                    ? READ
                    : WRITE.stream()
                            .filter(verb -> kind != Kind.NAMESPACE || !verb.equals("deletecollection"))
                            .toList();
            all.add(new Resource(
                    kind.apiVersion(),
                    kind.plural(),
                    kind.kindName(),
                    kind.isNamespaced(),
                    verbs,
                    kind.shortNames(),
                    kind.isInAll()));
            for (String subresource : ResourcePath.subresources(kind)) {
                String type = switch (subresource) {
                    case "scale" -> "Scale";
                    case "attach" -> "PodAttachOptions";
                    case "exec" -> "PodExecOptions";
                    case "portforward" -> "PodPortForwardOptions";
                    default -> kind.kindName();
                };
                List<String> allowed = derived || subresource.equals("log")
                        ? List.of("get")
                        : type.endsWith("Options") ? List.of("create", "get") : List.of("get", "patch", "update");
                all.add(new Resource(
                        kind.apiVersion(),
                        kind.plural() + "/" + subresource,
                        type,
                        kind.isNamespaced(),
                        allowed,
                        List.of(),
                        false));
            }
        }
        all.add(new Resource(
                AUTHORIZATION, REVIEWS, "SelfSubjectAccessReview", false, List.of("create"), List.of(), false));
        return List.copyOf(all);
    }

    static JsonObject version() {
        String architecture = Architectures.here();
        return object(
                "major", "1",
                "minor", "34",
                "gitVersion", "v1.34.0+mycelium",
                "gitCommit", "",
                "gitTreeState", "",
                "buildDate", "",
                "goVersion", "",
                "compiler", "javac",
                "platform", "linux/" + architecture);
    }

    static JsonObject noCustomResources() {
        return object(
                "apiVersion",
                "apiextensions.k8s.io/v1",
                "kind",
                "CustomResourceDefinitionList",
                "metadata",
                JsonObject.EMPTY,
                "items",
                List.of());
    }

    /// The plain document of a path.
    static Optional<JsonObject> at(String path) {
        if (path.equals("/api")) {
            return Optional.of(
                    object("kind", "APIVersions", "versions", List.of("v1"), "serverAddressByClientCIDRs", List.of()));
        }
        if (path.equals("/apis")) {
            return Optional.of(object(
                    "apiVersion",
                    "v1",
                    "kind",
                    "APIGroupList",
                    "groups",
                    apiVersions(false).map(Discovery::group).toList()));
        }
        for (Resource resource : RESOURCES) {
            String apiVersion = resource.apiVersion();
            if (path.equals((apiVersion.equals("v1") ? "/api/" : "/apis/") + apiVersion)) {
                return Optional.of(resourceList(apiVersion));
            }
            if (path.startsWith("/apis/") && (path + "/v1").equals("/apis/" + apiVersion)) {
                return Optional.of(group(apiVersion).with("apiVersion", "v1").with("kind", "APIGroup"));
            }
        }
        return Optional.empty();
    }

    private static Stream<String> apiVersions(boolean core) {
        return RESOURCES.stream().map(Resource::apiVersion).distinct().filter(name -> name.equals("v1") == core);
    }

    private static String groupName(String apiVersion) {
        return apiVersion.replaceFirst("/?v1$", "");
    }

    private static JsonObject group(String apiVersion) {
        JsonObject version = object("groupVersion", apiVersion, "version", "v1");
        return object("name", groupName(apiVersion), "versions", List.of(version), "preferredVersion", version);
    }

    private static JsonObject resourceList(String apiVersion) {
        List<JsonObject> entries = RESOURCES.stream()
                .filter(resource -> resource.apiVersion().equals(apiVersion))
                .map(resource -> resource.withNames(object(
                        "name", resource.name(),
                        "singularName", resource.singular(),
                        "namespaced", resource.namespaced(),
                        "group", resource.isScale() ? "autoscaling" : null,
                        "version", resource.isScale() ? "v1" : null,
                        "kind", resource.kind())))
                .toList();
        return object("apiVersion", "v1", "kind", "APIResourceList", "groupVersion", apiVersion, "resources", entries);
    }

    /// All resources of `/api` or of `/apis` in one document.
    static JsonObject aggregated(boolean core) {
        List<JsonObject> groups = apiVersions(core)
                .map(apiVersion -> object(
                        "metadata", object("name", core ? null : groupName(apiVersion)),
                        "versions",
                                List.of(object(
                                        "version",
                                        "v1",
                                        "freshness",
                                        "Current",
                                        "resources",
                                        RESOURCES.stream()
                                                .filter(resource ->
                                                        resource.apiVersion().equals(apiVersion)
                                                                && !resource.isSubresource())
                                                .map(Discovery::aggregated)
                                                .toList()))))
                .toList();
        return object(
                "apiVersion",
                "apidiscovery.k8s.io/v2",
                "kind",
                "APIGroupDiscoveryList",
                "metadata",
                JsonObject.EMPTY,
                "items",
                groups);
    }

    private static JsonObject aggregated(Resource resource) {
        List<JsonObject> subresources = RESOURCES.stream()
                .filter(sub -> sub.name().startsWith(resource.name() + "/"))
                .map(sub -> object(
                        "subresource",
                        sub.name().split("/")[1],
                        "responseKind",
                        responseKind(sub),
                        "verbs",
                        sub.verbs()))
                .toList();
        return resource.withNames(object(
                "resource", resource.name(),
                "singularResource", resource.singular(),
                "scope", resource.namespaced() ? "Namespaced" : "Cluster",
                "responseKind", responseKind(resource),
                "subresources", subresources.isEmpty() ? null : subresources));
    }

    private static JsonObject responseKind(Resource resource) {
        return object(
                "group",
                resource.isScale() ? "autoscaling" : groupName(resource.apiVersion()),
                "version",
                "v1",
                "kind",
                resource.kind());
    }
}
