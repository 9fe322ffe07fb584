package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.workload.Annotations;

/// Compiles the security contexts. All containers of a native pod share one, so each restriction of one container
/// applies to all, and a privilege requires that all ask for it.
record PodSecurity(Compilation compilation) {
    private static final String CONTEXT = "securityContext";
    private static final String APP_ARMOR_ANNOTATION = "container.apparmor.security.beta.kubernetes.io/";

    /// A container's own value, or else the pod's; null if neither has one.
    private Object effective(Compilation.Container container, String... path) {
        Object own = container.spec().child(CONTEXT).at(path);
        return own != null ? own : compilation.pod().child(CONTEXT).at(path);
    }

    /// The native field `user`; null for the image's.
    String user(Compilation.Container container) {
        Object user = effective(container, "runAsUser");
        Object group = effective(container, "runAsGroup");
        if (user == null && group != null) {
            compilation
                    .findings()
                    .refuse(container.path() + ".securityContext.runAsUser", "runAsGroup requires runAsUser");
        }
        return user == null ? null : user + (group == null ? "" : ":" + group);
    }

    /// The native field `security`.
    JsonObject security() {
        Set<String> dropped = new TreeSet<>();
        compilation.containers().forEach(container -> dropped.addAll(capabilities(container, "drop")));
        warnOfOthers(
                "capabilities.drop",
                container -> capabilities(container, "drop").equals(dropped));
        boolean hasUserNamespace = Boolean.FALSE.equals(compilation.pod().get("hostUsers"))
                || !Annotations.of(compilation.workload().object(), Annotations.TENANT)
                        .isEmpty();
        return object(
                "readOnly", restricts("readOnlyRootFilesystem", true),
                "noNewPrivileges", restricts("allowPrivilegeEscalation", false),
                "seccomp",
                        restricts(
                                "seccompProfile",
                                each -> !"Unconfined".equals(effective(each, "seccompProfile", "type"))),
                "appArmor", restricts("appArmorProfile", this::wantsAppArmor) ? null : false,
                "userNamespace", hasUserNamespace ? true : null,
                "capabilities", added(),
                "dropCapabilities", dropped);
    }

    /// Charts for Kubernetes before 1.30 use an annotation. It overrides the pod's field.
    private boolean wantsAppArmor(Compilation.Container container) {
        String name = APP_ARMOR_ANNOTATION + container.spec().text("name");
        String annotated = compilation.workload().template().text("metadata", "annotations", name);
        boolean isAnnotated = !annotated.isEmpty() && container.spec().at(CONTEXT, "appArmorProfile") == null;
        Object type = isAnnotated ? annotated : effective(container, "appArmorProfile", "type");
        boolean isUnconfined = "Unconfined".equals(type) || "unconfined".equals(type);
        if (type != null && !isUnconfined) {
            compilation
                    .findings()
                    .warn(
                            container.path() + ".securityContext.appArmorProfile",
                            "the container gets the node's default profile, and runs without one where the host has no AppArmor");
        }
        return !isUnconfined;
    }

    /// The fields of `setup` about users and groups.
    JsonObject setup() {
        JsonObject context = compilation.pod().child(CONTEXT);
        List<String> groups =
                context.list("supplementalGroups").stream().map(String::valueOf).toList();
        boolean nonRoot = restricts("runAsNonRoot", true);
        for (Compilation.Container container : compilation.containers()) {
            if (nonRoot && Long.valueOf(0).equals(effective(container, "runAsUser"))) {
                compilation
                        .findings()
                        .refuse(
                                container.path() + ".securityContext.runAsUser",
                                "runAsNonRoot applies to all containers of a pod");
            }
        }
        return object(
                "nonRoot", nonRoot, "fsGroup", context.get("fsGroup"), "groups", groups.isEmpty() ? null : groups);
    }

    private boolean restricts(String field, boolean value) {
        return restricts(field, container -> Boolean.valueOf(value).equals(effective(container, field)));
    }

    /// Whether any container asks for a restriction. It warns of those that get it without asking.
    private boolean restricts(String field, Predicate<Compilation.Container> asks) {
        boolean any = compilation.containers().stream().anyMatch(asks);
        if (any) {
            warnOfOthers(field, asks);
        }
        return any;
    }

    private void warnOfOthers(String field, Predicate<Compilation.Container> asks) {
        for (Compilation.Container container : compilation.containers()) {
            if (!asks.test(container)) {
                compilation
                        .findings()
                        .warn(
                                container.path() + ".securityContext." + field,
                                "the stricter setting of another container applies to this one too");
            }
        }
    }

    private Set<String> added() {
        List<Compilation.Container> containers = compilation.containers();
        Set<String> added = new TreeSet<>();
        containers.forEach(container -> added.addAll(capabilities(container, "add")));
        for (Compilation.Container container : containers) {
            String path = container.path() + ".securityContext.capabilities.add";
            if (!capabilities(container, "add").equals(added)) {
                compilation.findings().refuse(path, "all containers of a pod have to add the same capabilities");
            } else if (added.contains("ALL")) {
                compilation.findings().refuse(path, "name each capability instead of ALL");
            }
        }
        return added;
    }

    private static Set<String> capabilities(Compilation.Container container, String field) {
        return container.spec().texts(CONTEXT, "capabilities", field).stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .map(name -> name.equals("ALL") || name.startsWith("CAP_") ? name : "CAP_" + name)
                .collect(Collectors.toSet());
    }
}
