package network.mycelium.kubernetes.core.schema.validation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import network.mycelium.kubernetes.core.schema.type.Quantity;

/// The rules within one container.
final class ContainerChecks {
    private static final List<String> POD_FIELDS = List.of(
            "metadata.name",
            "metadata.namespace",
            "metadata.uid",
            "spec.nodeName",
            "spec.serviceAccountName",
            "status.hostIP",
            "status.hostIPs",
            "status.podIP",
            "status.podIPs");
    private static final Pattern SUBSCRIPT = Pattern.compile("metadata\\.(labels|annotations)\\['.+'\\]");
    private static final List<String> RESOURCE_FIELDS = List.of(
            "limits.cpu",
            "limits.ephemeral-storage",
            "limits.memory",
            "requests.cpu",
            "requests.ephemeral-storage",
            "requests.memory");
    private static final Set<String> RESOURCES = Set.of("cpu", "memory", "ephemeral-storage");
    private static final String SEVERAL = "may not have more than one field specified at a time";

    private ContainerChecks() {}

    static void container(Checked container) {
        container.at("image").require("");
        Set<String> ports = new HashSet<>();
        container.at("ports").items().forEach(port -> port.at("name").unique(ports));
        for (Checked probe : container.present("livenessProbe", "startupProbe")) {
            probe.at("successThreshold").invalidIf(!probe.at("successThreshold").is(1L), "must be 1");
            Checked grace = probe.at("terminationGracePeriodSeconds");
            grace.invalidIf(grace.isSet() && grace.number() <= 0, "must be greater than 0");
        }
        Checked grace = container.at("readinessProbe", "terminationGracePeriodSeconds");
        grace.invalidIf(grace.isSet(), "must not be set for readinessProbes");
        Set<String> paths = new HashSet<>();
        for (Checked mount : container.at("volumeMounts").items()) {
            // Kubernetes omits the index from these paths.
            container
                    .at("volumeMounts")
                    .with(mount.value())
                    .present("subPath", "subPathExpr")
                    .forEach(path -> Formats.check("relative", path));
            mount.at("mountPath").invalidIf(!paths.add(mount.at("mountPath").text()), "must be unique");
            mount.at("subPathExpr")
                    .invalidIf(
                            mount.present("subPath", "subPathExpr").size() == 2,
                            "subPathExpr and subPath are mutually exclusive");
            mount.at("mountPropagation")
                    .forbiddenIf(
                            mount.at("mountPropagation").is("Bidirectional")
                                    && !container
                                            .at("securityContext", "privileged")
                                            .is(true),
                            "Bidirectional mount propagation is available only to privileged containers");
        }
    }

    static void variable(Checked variable) {
        Checked source = variable.at("valueFrom");
        if (!source.isSet()) {
            return;
        }
        Checked place = source.with("");
        if (source.object().isEmpty()) {
            place.invalid("must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`");
        } else if (variable.at("value").isSet()) {
            place.invalid("may not be specified when `value` is not empty");
        } else {
            place.invalidIf(source.object().size() > 1, SEVERAL);
        }
        Checked field = source.at("fieldRef", "fieldPath");
        if (!field.text().isEmpty()
                && !SUBSCRIPT.matcher(field.text()).matches()
                && !POD_FIELDS.contains(field.text())) {
            field.invalid("error converting fieldPath: field label not supported: " + field.text());
        }
        Checked resource = source.at("resourceFieldRef", "resource");
        if (!resource.text().isEmpty() && !resource.text().contains(".hugepages-")) {
            resource.oneOf(RESOURCE_FIELDS);
        }
        for (Checked reference : source.present("configMapKeyRef", "secretKeyRef")) {
            Formats.check(
                    "subdomain", reference.at("name").with(reference.at("name").text()));
        }
    }

    static void variables(Checked source) {
        List<Checked> references = source.present("configMapRef", "secretRef");
        for (Checked reference : references) {
            reference.at("name").require("");
            reference.present("name").forEach(name -> Formats.check("subdomain", name));
        }
        var list = new Checked("", source.path().parent(), source.errors());
        list.invalidIf(references.isEmpty(), "must specify one of: `configMapRef` or `secretRef`");
        list.invalidIf(references.size() > 1, SEVERAL);
    }

    static void resources(Checked resources) {
        for (Checked amounts : resources.present("limits", "requests")) {
            for (String name : amounts.object().keySet()) {
                Checked amount = amounts.entry(name);
                Formats.check("qualified", amount.with(name));
                if (!name.contains("/") && !name.startsWith("hugepages-") && !RESOURCES.contains(name)) {
                    amount.with(name).invalid("must be a standard resource type or fully qualified");
                    amount.with(name).invalid("must be a standard resource for containers");
                }
                amount.invalidIf(Quantity.valueOf(amount.text()).signum() < 0, Formats.NOT_NEGATIVE);
            }
        }
        Checked requests = resources.at("requests");
        requests.object().pairs().forEach((name, request) -> {
            String limit = resources.object().text("limits", name);
            requests.with(request)
                    .invalidIf(
                            !limit.isEmpty() && Quantity.valueOf(request).compareTo(Quantity.valueOf(limit)) > 0,
                            "must be less than or equal to %s limit of %s".formatted(name, limit));
        });
    }

    /// @param other the action that only probes, or only hooks, have
    static void handler(Checked handler, String other) {
        List<Checked> actions = handler.present("exec", "httpGet", "tcpSocket", other);
        if (actions.isEmpty()) {
            handler.missing("must specify a handler type");
        }
        actions.stream().skip(1).forEach(action -> action.forbid("may not specify more than 1 handler type"));
        Checked headers = handler.at("httpGet", "httpHeaders");
        headers.items()
                .forEach(header ->
                        Formats.check("header", headers.with(header.at("name").text())));
        handler.present("exec").forEach(exec -> exec.at("command").require(""));
    }

    static void security(Checked context) {
        if (context.at("allowPrivilegeEscalation").is(false)) {
            context.invalidIf(
                    context.at("privileged").is(true),
                    "cannot set `allowPrivilegeEscalation` to false and `privileged` to true");
            context.invalidIf(
                    context.object().texts("capabilities", "add").contains("CAP_SYS_ADMIN"),
                    "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN");
        }
    }

    static void profile(Checked profile) {
        Checked file = profile.at("localhostProfile");
        if (profile.at("type").is("Localhost")) {
            file.require("must be set when the type is Localhost");
        } else {
            file.invalidIf(file.isSet(), "can only be set when the type is Localhost");
        }
    }
}
