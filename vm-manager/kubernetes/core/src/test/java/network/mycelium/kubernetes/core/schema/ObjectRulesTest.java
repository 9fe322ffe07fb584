package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.normalized;
import static network.mycelium.kubernetes.core.schema.Samples.pod;
import static network.mycelium.kubernetes.core.schema.Samples.stored;
import static network.mycelium.kubernetes.core.schema.Samples.yaml;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.schema.type.Quantity;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class ObjectRulesTest {
    private static final JsonObject SECRET = Kind.SECRET.newObject("default", "login");

    private static List<String> errors(JsonObject object, Optional<JsonObject> old) {
        return ObjectRules.validate(Kind.of(object).orElseThrow(), stored(object), old).stream()
                .map(error -> error.reason().substring("FieldValue".length()) + " " + error.field())
                .toList();
    }

    @Test
    void nulls_and_empty_values_are_dropped_unless_zero_has_a_meaning() {
        assertEquals(
                yaml("{containers: [{name: a, resources: {}}], hostUsers: false}"),
                normalized(
                                pod(
                                        "{containers: [{name: a, image: '', args: [], tty: false}], hostUsers: false, nodeSelector: {}, os: null}"))
                        .get("spec"));
    }

    @Test
    void an_unknown_field_is_refused_reported_or_ignored_and_never_kept() {
        JsonObject pod = pod("containers: [{name: a, imag: x}]");
        List<String> warnings = new ArrayList<>();

        assertRefused(400, "strict decoding error: unknown field \"spec.containers[0].imag\"", () -> normalized(pod));
        assertEquals(
                normalized(pod("containers: [{name: a}]")),
                ObjectRules.normalize(Kind.POD, pod, FieldValidation.IGNORE, warnings::add));
        assertEquals(List.of(), warnings);
        ObjectRules.normalize(Kind.POD, pod, FieldValidation.WARN, warnings::add);
        assertEquals(List.of("unknown field \"spec.containers[0].imag\""), warnings);
    }

    @Test
    void a_wrong_type_is_refused_with_its_path() {
        assertRefused(
                400,
                "spec.containers[0].env[0].value: expected a string, found a boolean; put it in quotes",
                () -> normalized(pod("containers: [{env: [{value: yes}]}]")));
        assertRefused(400, "spec.containers: expected a list", () -> normalized(pod("containers: {}")));
        assertRefused(
                400,
                "spec.overhead[cpu]: expected a quantity",
                () -> normalized(pod("overhead: {cpu: '1e999999999'}")));
        assertRefused(400, "at most 18 digits", () -> normalized(pod("activeDeadlineSeconds: 9223372036854775807")));
        assertRefused(
                400,
                "too many levels",
                () -> normalized(pod("volumes: [{nfs: " + "{a: ".repeat(9) + "1" + "}".repeat(9) + "}]")));
    }

    @Test
    void quantities_get_their_canonical_form() {
        Map.of(
                        "0.5", "500m", "1.5Gi", "1536Mi", "1024Mi", "1Gi", "1000", "1k", "1e3", "1e3", "0.1Ki",
                        "102400m", "-0", "0", "0.1n", "1n")
                .forEach((given, canonical) -> assertEquals(
                        canonical, Quantity.parse(given).orElseThrow().toString()));
    }

    @Test
    void a_pod_gets_defaults_that_depend_on_other_fields() {
        JsonObject pod = stored(pod("""
                containers:
                - {name: a, image: "host:5000/a", resources: {limits: {cpu: 1, memory: 1Gi}}}
                - {name: b, image: "b:1"}"""));

        List<JsonObject> containers = pod.children("spec", "containers");
        assertEquals(
                List.of("Always", "IfNotPresent"),
                containers.stream().map(one -> one.text("imagePullPolicy")).toList());
        assertEquals(yaml("{cpu: '1', memory: 1Gi}"), containers.getFirst().at("resources", "requests"));
        assertEquals(yaml("{phase: Pending, qosClass: Burstable}"), pod.get("status"));
    }

    @Test
    void errors_have_the_reasons_and_paths_of_kubernetes() {
        assertEquals(
                List.of(
                        "Invalid metadata.name",
                        "Invalid spec.containers[0].ports[0].containerPort",
                        "Required spec.containers[0].image",
                        "NotSupported spec.restartPolicy",
                        "Duplicate spec.containers[1].name",
                        "NotFound spec.containers[1].volumeMounts[0].name"),
                errors(Metadata.with(pod("""
                        restartPolicy: Sometimes
                        containers:
                        - {name: a, ports: [{containerPort: 70000}]}
                        - {name: a, image: x, volumeMounts: [{name: data, mountPath: /data}]}"""), "name", "Web"), Optional.empty()));
    }

    @Test
    void an_update_cannot_change_immutable_fields() {
        JsonObject old = stored(SECRET.with("immutable", true).with("stringData", Map.of("a", "b")));

        assertEquals(List.of(), errors(Metadata.with(old, "labels", Map.of("a", "b")), Optional.of(old)));
        assertEquals(
                List.of("Invalid type", "Forbidden data"),
                errors(old.with("type", "other").without("data"), Optional.of(old)));
    }

    @Test
    void a_secret_has_a_limit_and_no_error_quotes_its_data() {
        assertEquals(List.of(), errors(SECRET.with("stringData", Map.of("a", "x".repeat(1 << 20))), Optional.empty()));
        assertEquals(
                List.of("TooLong data"),
                errors(SECRET.with("stringData", Map.of("a", "x".repeat(1 << 20), "b", "x")), Optional.empty()));
        JsonObject broken = stored(SECRET.with("type", "kubernetes.io/dockerconfigjson")
                .with("stringData", Map.of(".dockerconfigjson", "hunter2")));
        assertEquals(
                "[data[.dockerconfigjson]: Invalid value: \"<secret contents redacted>\": must be a JSON object]",
                ObjectRules.validate(Kind.SECRET, broken, Optional.empty()).toString());
    }

    @Test
    void huge_names_and_lists_give_a_limited_number_of_errors() {
        JsonObject crowded = pod("{}").withAt(List.of("spec", "containers"), Collections.nCopies(2000, Map.of()));

        assertEquals(100, errors(crowded, Optional.empty()).size());
        assertEquals(
                List.of("Invalid metadata.name"),
                errors(Metadata.with(SECRET, "name", "a.".repeat(100_000) + "a"), Optional.empty()));
    }

    @Test
    void any_well_typed_object_has_a_stable_form_and_passes_through_every_rule() {
        Seeds.each(20, seed -> {
            var random = new Random(seed);
            for (Kind kind : Kind.values()) {
                JsonObject old = stored(RandomObjects.of(kind, random));
                JsonObject object = stored(RandomObjects.of(kind, random));

                assertEquals(object, stored(JsonObject.parse(object.toString())));
                for (var before : List.of(Optional.<JsonObject>empty(), Optional.of(old))) {
                    JsonObject complete = ObjectRules.withGenerated(kind, object, before);
                    assertTrue(ObjectRules.validate(kind, complete, before).stream()
                            .noneMatch(error -> error.field().isEmpty()));
                }
                assertEquals(
                        Tables.columns(kind).size(),
                        Tables.cells(kind, object, Instant.EPOCH).size());
            }
        });
    }
}
