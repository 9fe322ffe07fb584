package network.mycelium.kubernetes.core.schema.validation;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.schema.type.Quantity;

/// The fields that an update cannot change.
final class UpdateChecks {
    private static final String SPEC = "spec";
    private static final String[] STATEFUL_SET_MUTABLE = {
        "replicas",
        "ordinals",
        "template",
        "updateStrategy",
        "revisionHistoryLimit",
        "persistentVolumeClaimRetentionPolicy",
        "minReadySeconds"
    };

    private UpdateChecks() {}

    static void check(Kind kind, Checked object, JsonObject stored) {
        Checked spec = object.at(SPEC);
        JsonObject old = stored.child(SPEC);
        switch (kind) {
            case DEPLOYMENT, DAEMON_SET -> spec.at("selector").immutable(old.get("selector"));
            case STATEFUL_SET ->
                spec.forbiddenIf(
                        !spec.object().without(STATEFUL_SET_MUTABLE).equals(old.without(STATEFUL_SET_MUTABLE)),
                        "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden");
            case JOB -> job(spec, stored);
            case POD -> pod(spec, old);
            case SERVICE -> service(spec, old);
            case PERSISTENT_VOLUME_CLAIM -> claim(spec, stored);
            case CONFIG_MAP, SECRET -> data(object, stored);
            case RESOURCE_QUOTA -> spec.at("scopes").immutable(old.get("scopes"));
            case ROLE_BINDING ->
                object.at("roleRef")
                        .invalidIf(!object.at("roleRef").is(stored.get("roleRef")), "cannot change roleRef");
            default -> {}
        }
    }

    private static void job(Checked spec, JsonObject stored) {
        JsonObject old = stored.child(SPEC);
        Checked completions = spec.at("completions");
        if (!spec.at("completionMode").is("Indexed")) {
            completions.immutable(old.get("completions"));
        } else if (!completions.is(old.get("completions"))) {
            completions.invalidIf(
                    !completions.is(spec.at("parallelism").value()),
                    "can only be modified in tandem with spec.parallelism");
        }
        for (String field : List.of(
                "selector",
                "completionMode",
                "podFailurePolicy",
                "backoffLimitPerIndex",
                "managedBy",
                "successPolicy")) {
            spec.at(field).immutable(old.get(field));
        }
        // The placement of a Job that has never started can still change.
        UnaryOperator<JsonObject> fixed = template -> old.isTrue("suspend") && !stored.has("status", "startTime")
                ? template.child(SPEC).without("nodeSelector", "affinity", "tolerations", "schedulingGates")
                : template;
        Checked template = spec.at("template");
        template.invalidIf(
                !fixed.apply(template.object()).equals(fixed.apply(old.child("template"))), "field is immutable");
    }

    private static void pod(Checked spec, JsonObject old) {
        for (String list : List.of("containers", "initContainers")) {
            if (spec.at(list).items().size() != old.list(list).size()) {
                spec.at(list).forbiddenIf(true, "pod updates may not add or remove containers");
                return;
            }
        }
        Checked deadline = spec.at("activeDeadlineSeconds");
        if (old.has("activeDeadlineSeconds")) {
            deadline.invalidIf(!deadline.isSet(), "must not update from a positive integer to nil value");
            deadline.invalidIf(
                    deadline.number() > old.number("activeDeadlineSeconds"),
                    "must be less than or equal to previous value");
        }
        spec.at("tolerations")
                .forbiddenIf(
                        !tolerations(spec.object()).containsAll(tolerations(old)),
                        "existing toleration can not be modified except its tolerationSeconds");
        spec.at("schedulingGates")
                .forbiddenIf(!gates(old).containsAll(gates(spec.object())), "only deletion is allowed");
        spec.forbiddenIf(
                !fixedPart(spec.object()).equals(fixedPart(old)),
                "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)");
    }

    private static Set<String> gates(JsonObject spec) {
        return spec.children("schedulingGates").stream()
                .map(gate -> gate.text("name"))
                .collect(Collectors.toSet());
    }

    private static Set<String> tolerations(JsonObject spec) {
        return spec.children("tolerations").stream()
                .map(one -> one.without("tolerationSeconds").toString())
                .collect(Collectors.toSet());
    }

    private static JsonObject fixedPart(JsonObject spec) {
        JsonObject fixed = spec.without("activeDeadlineSeconds", "tolerations", "schedulingGates");
        for (String list : List.of("containers", "initContainers")) {
            fixed = fixed.with(
                    list,
                    spec.children(list).stream()
                            .map(container -> container.without("image"))
                            .toList());
        }
        return fixed;
    }

    private static void service(Checked spec, JsonObject old) {
        if (old.has("clusterIP")
                && spec.at("clusterIP").isSet()
                && !spec.at("type").is("ExternalName")) {
            Checked addresses = spec.at("clusterIPs");
            addresses
                    .entry("0")
                    .with(addresses.value())
                    .invalidIf(!spec.at("clusterIP").is(old.get("clusterIP")), "may not change once set");
        }
    }

    private static void claim(Checked spec, JsonObject stored) {
        JsonObject old = stored.child(SPEC);
        JsonObject allowed = old;
        for (String field : List.of("volumeName", "storageClassName")) {
            allowed = old.has(field)
                    ? allowed
                    : allowed.with(field, spec.at(field).value());
        }
        Checked size = spec.at("resources", "requests", "storage");
        BigDecimal wanted = Quantity.valueOf(size.text());
        int growth = wanted.compareTo(Quantity.valueOf(old.text("resources", "requests", "storage")));
        if (growth == 0 || stored.text("status", "phase").equals("Bound")) {
            allowed = allowed.withAt(List.of("resources", "requests", "storage"), size.value())
                    .with(
                            "volumeAttributesClassName",
                            spec.at("volumeAttributesClassName").value());
        }
        spec.forbiddenIf(
                !spec.is(allowed),
                "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims");
        size.forbiddenIf(
                growth < 0 && wanted.compareTo(Quantity.valueOf(stored.text("status", "capacity", "storage"))) <= 0,
                "field can not be less than status.capacity");
    }

    private static void data(Checked object, JsonObject stored) {
        object.at("type").immutable(stored.get("type"));
        if (stored.isTrue("immutable")) {
            for (String field : List.of("immutable", "data", "binaryData")) {
                object.at(field)
                        .forbiddenIf(
                                !object.at(field).is(stored.get(field)), "field is immutable when `immutable` is set");
            }
        }
    }
}
