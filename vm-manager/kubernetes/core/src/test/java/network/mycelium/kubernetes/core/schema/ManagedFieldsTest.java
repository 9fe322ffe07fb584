package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.pod;
import static network.mycelium.kubernetes.core.schema.Samples.stored;
import static network.mycelium.kubernetes.core.schema.Samples.yaml;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class ManagedFieldsTest {
    private Optional<JsonObject> live = Optional.empty();
    private Instant now = Instant.EPOCH;

    private ManagedFields.Manager manager(String name) {
        now = now.plusSeconds(1);
        return new ManagedFields.Manager(name, "", now);
    }

    private JsonObject apply(String manager, JsonObject configuration, boolean force) {
        live = Optional.of(stored(ManagedFields.apply(
                Kind.of(configuration).orElseThrow(), live, configuration, manager(manager), force)));
        return live.get();
    }

    private JsonObject update(String manager, JsonObject object) {
        live = Optional.of(ManagedFields.update(Kind.of(object).orElseThrow(), live, stored(object), manager(manager)));
        return live.get();
    }

    private static JsonObject settings(Map<String, ?> data) {
        return Kind.CONFIG_MAP.newObject("default", "settings").with("data", data);
    }

    private Map<String, JsonObject> owners() {
        return live.orElseThrow().children("metadata", "managedFields").stream()
                .collect(Collectors.toMap(entry -> entry.text("manager"), entry -> entry.child("fieldsV1")));
    }

    @Test
    void an_apply_owns_what_it_states_and_no_default() {
        apply("helm", pod("containers: [{name: web, ports: [{containerPort: 80}]}]"), false);

        assertEquals(Map.of("helm", yaml("""
                        f:spec:
                          f:containers:
                            'k:{"name":"web"}':
                              .: {}
                              f:name: {}
                              f:ports:
                                'k:{"containerPort":80,"protocol":"TCP"}': {.: {}, f:containerPort: {}}""")), owners());
    }

    @Test
    void a_conflict_names_its_owner_and_force_takes_the_field_over() {
        JsonObject first = apply("helm", settings(Map.of("a", "1", "b", "1")), false);
        update("edit", first.withAt(List.of("data", "a"), "2"));

        assertRefused(
                409,
                "Apply failed with 1 conflict: conflict with \"edit\" using v1: .data.a",
                () -> apply("helm", settings(Map.of("a", "1")), false));
        assertEquals(
                yaml("a: '1'"), apply("helm", settings(Map.of("a", "1")), true).get("data"));
        assertEquals(Set.of("helm"), owners().keySet());
    }

    @Test
    void a_repeated_apply_changes_nothing_even_if_the_stored_spelling_differs() {
        JsonObject configuration =
                pod("{containers: [{name: web, args: [], resources: {limits: {cpu: 0.5}}}], nodeSelector: null}");

        assertEquals(apply("helm", configuration, false), apply("helm", configuration, false));
    }

    @Test
    void an_invalid_configuration_is_refused_with_its_path() {
        assertRefused(
                500,
                ".spec.containers[name=\"a\"].imag: field not declared",
                () -> apply("helm", pod("containers: [{name: a, imag: x}]"), false));
        assertRefused(
                500,
                ".spec.tolerations[0].kye: field not declared",
                () -> apply("helm", pod("tolerations: [{kye: x}]"), false));
        assertRefused(
                500,
                ".spec.containers: duplicate entries for key [name=\"a\"]",
                () -> apply("helm", pod("containers: [{name: a}, {name: a}]"), false));
    }

    @Test
    void an_apply_replaces_items_that_an_update_stored_twice() {
        update("create", pod("containers: [{name: web, env: [{name: A, value: a}, {name: B}, {name: A, value: b}]}]"));

        JsonObject result = apply("helm", pod("containers: [{name: web, env: [{name: A, value: c}]}]"), true);

        assertEquals(
                yaml("env: [{name: A, value: c}, {name: B}]").get("env"),
                result.children("spec", "containers").getFirst().get("env"));
    }

    @Test
    void malformed_entries_of_a_client_are_ignored_and_old_updates_are_merged() {
        JsonObject first = update("m0", settings(Map.of("k0", "")));
        JsonObject entry =
                first.children("metadata", "managedFields").getFirst().with("fieldsV1", Map.of("k:[", Map.of()));
        assertEquals(first, update("other", Metadata.with(first, "managedFields", List.of(entry))));

        for (int i = 1; i < 30; i++) {
            update("m" + i, live.orElseThrow().withAt(List.of("data", "k" + i), ""));
        }

        assertEquals(10, owners().size());
        assertEquals(1 + 21, owners().get("ancient-changes").child("f:data").size());
    }

    @Test
    void an_object_always_has_exactly_the_fields_that_its_managers_own() {
        Seeds.each(50, seed -> {
            var random = new Random(seed);
            live = Optional.empty();
            Map<String, Map<String, String>> model = new HashMap<>();
            for (int i = 0; i < 20; i++) {
                String manager = "m" + random.nextInt(3);
                Map<String, String> data = new HashMap<>();
                PatchesTest.some(random, "abcd").forEach(key -> data.put(key, "v" + random.nextInt(2)));
                Predicate<Map.Entry<String, String>> contested = owned ->
                        !data.getOrDefault(owned.getKey(), owned.getValue()).equals(owned.getValue());
                boolean conflict = model.keySet().stream()
                        .anyMatch(other -> !other.equals(manager)
                                && model.get(other).entrySet().stream().anyMatch(contested));
                JsonObject configuration = settings(data).with("data", data.isEmpty() ? null : data);
                if (conflict) {
                    assertRefused(409, "conflict", () -> apply(manager, configuration, false));
                }

                JsonObject result = apply(manager, configuration, conflict);

                model.values().forEach(owned -> owned.entrySet().removeIf(contested));
                model.put(manager, data);
                Map<String, String> expected = new HashMap<>();
                model.values().forEach(expected::putAll);
                assertEquals(expected, result.pairs("data"));
            }
        });
    }
}
