package network.mycelium.kubernetes.core.schema.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.schema.type.Field;
import network.mycelium.kubernetes.core.schema.type.Field.Trait;
import network.mycelium.kubernetes.core.schema.type.FieldPath;
import network.mycelium.kubernetes.core.schema.type.Schemas;
import network.mycelium.kubernetes.core.schema.type.Struct;
import network.mycelium.kubernetes.core.schema.type.Type;

/// Validates an object: the constraints of the schema, those between fields, and those of an update.
public final class Validator {
    private static final Map<String, String> WHY_REQUIRED =
            Map.of("pathType", "pathType must be specified", "verbs", "verbs must contain at least one value");

    private Validator() {}

    /// @param object normalized and with defaults
    /// @param stored in the same form; empty for a creation
    /// @return at most 100 errors
    public static List<FieldError> validate(Kind kind, JsonObject object, Optional<JsonObject> stored) {
        var root = new Checked(object, FieldPath.ROOT, new ArrayList<>());
        MetadataChecks.check(kind, root.at("metadata"), stored.map(old -> old.child("metadata")));
        // What was accepted once stays editable, so that its labels and finalizers can always be changed.
        if (stored.isEmpty() || !content(stored.get()).equals(content(object))) {
            struct(Schemas.of(kind), root);
            stored.ifPresent(old -> UpdateChecks.check(kind, root, old));
        }
        return root.errors().stream().distinct().toList();
    }

    private static JsonObject content(JsonObject object) {
        return object.without("metadata", "status");
    }

    private static void struct(Struct type, Checked checked) {
        for (Field field : type.fields()) {
            boolean skipped = field.type() instanceof Struct
                    && (field.name().equals("metadata") || field.name().equals("status"));
            if (!skipped && (field.is(Trait.REQUIRED) || checked.object().containsKey(field.name()))) {
                field(field, checked.at(field.name()));
            }
        }
        between(type.name(), checked);
    }

    private static void field(Field field, Checked checked) {
        boolean zeroPort = field.name().equals("containerPort") && checked.is(0L);
        if (field.is(Trait.REQUIRED) && (!checked.isSet() || checked.is("") || zeroPort)) {
            checked.missing(WHY_REQUIRED.getOrDefault(field.name(), ""));
        } else if (field.type() instanceof Type.ListOf list) {
            checked.items().forEach(item -> value(field, list.item(), item));
        } else {
            value(field, field.type(), checked);
        }
    }

    private static void value(Field field, Type type, Checked checked) {
        if (type instanceof Struct struct) {
            struct(struct, checked);
        } else if (!field.choices().isEmpty()) {
            checked.oneOf(field.choices());
        } else if (!field.format().isEmpty() && !(checked.is("") && field.is(Trait.ALWAYS))) {
            Formats.check(field.format(), checked);
        }
    }

    /// The rules that involve several fields.
    private static void between(String type, Checked checked) {
        switch (type) {
            case "LabelSelector" -> Formats.check("labels", checked.at("matchLabels"));
            case "LabelSelectorRequirement" -> MetadataChecks.requirement(checked);
            case "Pod" -> PodChecks.pod(checked);
            case "Container" -> ContainerChecks.container(checked);
            case "EnvVar" -> ContainerChecks.variable(checked);
            case "EnvFromSource" -> ContainerChecks.variables(checked);
            case "ResourceRequirements" -> ContainerChecks.resources(checked);
            case "Probe" -> ContainerChecks.handler(checked, "grpc");
            case "LifecycleHandler" -> ContainerChecks.handler(checked, "sleep");
            case "SecurityContext" -> ContainerChecks.security(checked);
            case "SecurityProfile" -> ContainerChecks.profile(checked);
            case "Volume" -> PodChecks.volume(checked);
            case "Toleration" -> PodChecks.toleration(checked);
            case "NodeSelectorRequirement" -> PodChecks.nodeRequirement(checked);
            case "DeploymentSpec" -> WorkloadChecks.deployment(checked);
            case "StatefulSetSpec" -> WorkloadChecks.statefulSet(checked);
            case "DaemonSetSpec" -> WorkloadChecks.daemonSet(checked);
            case "Job" -> WorkloadChecks.job(checked);
            case "JobSpec" -> WorkloadChecks.jobSpec(checked);
            case "CronJob" -> WorkloadChecks.cronJob(checked);
            case "PodDisruptionBudgetSpec" -> WorkloadChecks.budget(checked);
            case "ServiceSpec" -> NetworkChecks.service(checked);
            case "IngressSpec" -> NetworkChecks.ingress(checked);
            case "HTTPIngressPath" -> NetworkChecks.ingressPath(checked);
            case "IngressBackend" -> NetworkChecks.backend(checked);
            case "NetworkPolicyPort" -> NetworkChecks.policyPort(checked);
            case "NetworkPolicyPeer" -> NetworkChecks.peer(checked);
            case "ConfigMap" -> DataChecks.configMap(checked);
            case "Secret" -> DataChecks.secret(checked);
            case "PersistentVolumeClaimSpec" -> DataChecks.claim(checked);
            case "ResourceQuotaSpec" -> DataChecks.quota(checked);
            case "PolicyRule" -> DataChecks.rule(checked);
            default -> {}
        }
    }
}
