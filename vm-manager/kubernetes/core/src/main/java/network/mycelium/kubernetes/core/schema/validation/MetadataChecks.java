package network.mycelium.kubernetes.core.schema.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.node.command.Json;

/// The rules for names, labels, annotations, owners, finalizers and selectors.
final class MetadataChecks {
    private static final int MAX_ANNOTATIONS = 256 << 10;
    private static final int MAX_MANAGER = 128;
    private static final Set<String> STANDARD_FINALIZERS = Set.of("kubernetes", "orphan", "foregroundDeletion");

    private MetadataChecks() {}

    static void check(Kind kind, Checked metadata, Optional<JsonObject> stored) {
        if (stored.isEmpty()) {
            name(kind, metadata);
        }
        labelsAndAnnotations(metadata, metadata.object());
        owners(metadata.at("ownerReferences"));
        finalizers(kind, metadata.at("finalizers"), stored.orElse(JsonObject.EMPTY));
        for (Checked entry : metadata.at("managedFields").items()) {
            if (entry.at("manager").text().length() > MAX_MANAGER) {
                entry.at("manager").add(field -> FieldError.tooLong(field, MAX_MANAGER));
            }
        }
    }

    private static void name(Kind kind, Checked metadata) {
        Function<String, List<String>> syntax = switch (kind) {
            case NAMESPACE, STATEFUL_SET -> Names::label;
            case SERVICE -> Names::service;
            case ROLE, ROLE_BINDING, POD_DISRUPTION_BUDGET -> Names::pathSegment;
            default -> Names::subdomain;
        };
        Checked prefix = metadata.at("generateName");
        if (prefix.isSet()) {
            syntax.apply(prefix.text().endsWith("-") ? prefix.text() + "a" : prefix.text())
                    .forEach(prefix::invalid);
        }
        Checked name = metadata.at("name");
        name.require("name or generateName is required");
        if (name.isSet()) {
            syntax.apply(name.text()).forEach(name::invalid);
        }
    }

    /// @param place where errors are reported. For a pod template, Kubernetes omits `metadata` from the path
    static void labelsAndAnnotations(Checked place, JsonObject metadata) {
        Formats.check("labels", place.with(metadata).at("labels"));
        Checked annotations = place.with(metadata).at("annotations");
        long size = 0;
        for (var annotation : metadata.pairs("annotations").entrySet()) {
            String name = annotation.getKey();
            Names.qualified(name.toLowerCase(Locale.ROOT)).forEach(annotations.with(name)::invalid);
            size += name.length() + annotation.getValue().getBytes(UTF_8).length;
        }
        if (size > MAX_ANNOTATIONS) {
            annotations.add(field -> FieldError.tooLong(field, MAX_ANNOTATIONS));
        }
    }

    private static void owners(Checked owners) {
        int controllers = 0;
        for (Checked owner : owners.items()) {
            for (String name : List.of("apiVersion", "kind", "name", "uid")) {
                Checked field = owners.with(owner.value()).at(name);
                field.invalidIf(field.is(""), (name.equals("apiVersion") ? "version " : "") + "must not be empty");
            }
            controllers += owner.at("controller").is(true) ? 1 : 0;
        }
        owners.invalidIf(controllers > 1, "Only one reference can have Controller set to true");
    }

    private static void finalizers(Kind kind, Checked finalizers, JsonObject stored) {
        Set<String> known = new HashSet<>(stored.texts("finalizers"));
        List<String> names = finalizers.items().stream().map(Checked::text).toList();
        for (Checked finalizer : finalizers.items()) {
            String name = finalizer.text();
            Names.qualified(name).forEach(finalizers.with(name)::invalid);
            finalizer.invalidIf(
                    !kind.group().contains(".")
                            && !name.contains("/")
                            && !STANDARD_FINALIZERS.contains(name)
                            && !known.contains(name),
                    "name is neither a standard finalizer name nor is it fully qualified");
        }
        finalizers.invalidIf(
                names.contains("orphan") && names.contains("foregroundDeletion"),
                "finalizer orphan and foregroundDeletion cannot be both set");
        List<String> added =
                names.stream().filter(name -> !known.contains(name)).toList();
        finalizers.forbiddenIf(
                stored.has("deletionTimestamp") && !added.isEmpty(),
                "no new finalizers can be added if the object is being deleted, found new finalizers "
                        + added.stream().map(Json::write).collect(Collectors.joining(", ", "[]string{", "}")));
    }

    static void requirement(Checked requirement) {
        if (!setOperator(requirement)) {
            requirement.at("operator").invalid("not a valid selector operator");
        }
        Formats.check("qualified", requirement.at("key"));
        requirement
                .at("values")
                .items()
                .forEach(value -> Names.labelValue(value.text()).forEach(value::invalid));
    }

    /// Checks the values of an operator on sets.
    ///
    /// @return false for any other operator
    static boolean setOperator(Checked requirement) {
        switch (requirement.at("operator").text()) {
            case "In", "NotIn" ->
                requirement.at("values").require("must be specified when `operator` is 'In' or 'NotIn'");
            case "Exists", "DoesNotExist" ->
                requirement.at("values").forbid("may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
            default -> {
                return false;
            }
        }
        return true;
    }
}
