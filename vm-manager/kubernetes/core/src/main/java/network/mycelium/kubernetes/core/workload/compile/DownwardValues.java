package network.mycelium.kubernetes.core.workload.compile;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.node.command.Json;

/// What `fieldRef` and `resourceFieldRef` refer to.
record DownwardValues(Compilation compilation) {
    private static final Pattern ENTRY = Pattern.compile("metadata\\.(labels|annotations)\\['(.+)']");

    /// A template for what only the pod's node knows; empty for any other field.
    Optional<String> perPod(String field) {
        Workload workload = compilation.workload();
        return Optional.ofNullable(
                switch (field) {
                    case "status.podIP", "status.podIPs" -> "$(MYCELIUM_ADDRESS)";
                    case "spec.nodeName" -> "$(MYCELIUM_NODE_NAME)";
                    case "metadata.labels['statefulset.kubernetes.io/pod-name']" ->
                        workload.kind() == Kind.STATEFUL_SET ? "$(MYCELIUM_REPLICA)" : null;
                    case "metadata.name" ->
                        switch (workload.kind()) {
                            case POD -> null;
                            case JOB -> workload.key().name() + "-$(MYCELIUM_JOB_ATTEMPT)";
                            case CRON_JOB -> workload.key().name() + "-$(MYCELIUM_JOB_RUN)-$(MYCELIUM_JOB_ATTEMPT)";
                            default -> "$(MYCELIUM_REPLICA)";
                        };
                    case "metadata.annotations['batch.kubernetes.io/job-completion-index']" ->
                        workload.runsToCompletion() ? "$(MYCELIUM_JOB_INDEX)" : null;
                    case "metadata.labels['apps.kubernetes.io/pod-index']" ->
                        workload.kind() == Kind.STATEFUL_SET ? "$(MYCELIUM_ORDINAL)" : null;
                    default -> null;
                });
    }

    /// The value of an object with `fieldRef` or `resourceFieldRef` that is the same in all pods.
    ///
    /// @param container the default of `resourceFieldRef.containerName`
    String shared(JsonObject source, JsonObject container, String path) {
        Optional<String> value = source.has("fieldRef")
                ? field(source.text("fieldRef", "fieldPath"))
                : resource(source.child("resourceFieldRef"), container);
        if (value.isEmpty()) {
            compilation
                    .findings()
                    .refuse(
                            path + (source.has("fieldRef") ? ".fieldRef.fieldPath" : ".resourceFieldRef.resource"),
                            "Mycelium cannot provide this value here");
        }
        return value.orElse("");
    }

    private Optional<String> field(String field) {
        Workload workload = compilation.workload();
        JsonObject metadata =
                Annotations.restored(workload.template(), JsonObject.EMPTY).child("metadata");
        Matcher entry = ENTRY.matcher(field);
        if (perPod(field).isPresent()) {
            return Optional.empty();
        }
        if (entry.matches()) {
            return Optional.of(metadata.text(entry.group(1), entry.group(2)));
        }
        return Optional.ofNullable(
                switch (field) {
                    case "metadata.name" -> workload.key().name();
                    case "metadata.namespace" -> workload.key().namespace();
                    case "metadata.uid" -> workload.kind() == Kind.POD ? Metadata.uid(workload.object()) : null;
                    case "metadata.labels" -> lines(metadata.pairs("labels"));
                    case "metadata.annotations" -> lines(metadata.pairs("annotations"));
                    case "spec.serviceAccountName" ->
                        Objects.requireNonNullElse(workload.pod().get("serviceAccountName"), "default")
                                .toString();
                    default -> null;
                });
    }

    private static String lines(Map<String, String> pairs) {
        return pairs.entrySet().stream()
                .map(pair -> pair.getKey() + "=" + Json.write(pair.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private Optional<String> resource(JsonObject reference, JsonObject own) {
        String[] parts = reference.text("resource").split("\\.", 2);
        if (parts.length != 2 || !Set.of("cpu", "memory").contains(parts[1])) {
            return Optional.empty();
        }
        JsonObject container = compilation.workload().containers().stream()
                .filter(each -> each.text("name").equals(reference.text("containerName")))
                .findFirst()
                .orElse(own);
        BigDecimal divisor = ContainerResources.quantity(reference, "divisor");
        return Optional.of(ContainerResources.amount(container, parts[0], parts[1])
                .divide(divisor.signum() == 0 ? BigDecimal.ONE : divisor, 0, RoundingMode.CEILING)
                .toPlainString());
    }
}
