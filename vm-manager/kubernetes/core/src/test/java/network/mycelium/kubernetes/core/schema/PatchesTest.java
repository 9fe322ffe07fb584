package network.mycelium.kubernetes.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.pod;
import static network.mycelium.kubernetes.core.schema.Samples.yaml;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.node.command.Json;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class PatchesTest {
    private static final JsonObject POD = pod("""
            containers:
            - {name: web, image: nginx, args: [a, b], env: [{name: A, value: "1"}, {name: B, value: "2"}]}
            - {name: proxy, image: envoy}
            volumes: [{name: data, emptyDir: {}}]
            """);

    private static JsonObject strategic(JsonObject target, String patch) {
        return patch(PatchType.STRATEGIC, target, yaml(patch));
    }

    private static JsonObject json(String operations) {
        return patch(PatchType.JSON, POD, yaml("list: " + operations).get("list"));
    }

    private static JsonObject patch(PatchType type, JsonObject target, Object patch) {
        return Patches.apply(Kind.POD, type, target, Json.write(patch).getBytes(UTF_8));
    }

    private static List<String> names(List<JsonObject> items) {
        return items.stream().map(item -> item.text("name")).toList();
    }

    @Test
    void a_strategic_merge_merges_containers_by_name_and_replaces_arguments() {
        JsonObject result =
                strategic(POD, "spec: {containers: [{name: web, args: [c], env: [{name: A, $patch: delete}]}]}");

        assertEquals(
                yaml("{name: web, image: nginx, args: [c], env: [{name: B, value: '2'}]}"),
                result.children("spec", "containers").getFirst());
        assertEquals(List.of("web", "proxy"), names(result.children("spec", "containers")));
    }

    @Test
    void directives_order_replace_and_retain() {
        JsonObject result = strategic(Metadata.with(POD, "finalizers", List.of("a/a", "b/b")), """
                metadata: {$deleteFromPrimitiveList/finalizers: [a/a], finalizers: [c/c]}
                spec:
                  $setElementOrder/containers: [{name: proxy}, {name: web}, {name: new}]
                  containers: [{name: web, env: [{$patch: replace}, {name: C}]}, {name: new, image: x}]
                  volumes: [{name: data, $retainKeys: [name, secret], secret: {secretName: s}}]
                """);

        assertEquals(List.of("proxy", "web", "new"), names(result.children("spec", "containers")));
        assertEquals(
                List.of("C"), names(result.children("spec", "containers").get(1).children("env")));
        assertEquals(List.of(yaml("{name: data, secret: {secretName: s}}")), result.list("spec", "volumes"));
        assertEquals(List.of("c/c", "b/b"), Metadata.finalizers(result));
    }

    @Test
    void malformed_patches_are_refused() {
        assertRefused(500, "merge key: name", () -> strategic(POD, "spec: {containers: [{image: x}]}"));
        assertRefused(500, "unknown patch type", () -> strategic(POD, "spec: {$patch: shuffle}"));
        assertRefused(400, "retainKeys", () -> strategic(POD, "spec: {$retainKeys: [volumes], hostname: x}"));
        assertRefused(400, "list of operations", () -> patch(PatchType.JSON, POD, POD));
        assertRefused(400, "JSON object", () -> patch(PatchType.MERGE, POD, List.of()));
        assertRefused(400, "decoding", () -> Patches.apply(Kind.POD, PatchType.MERGE, POD, new byte[] {'{'}));
        assertRefused(422, "operation 1", () -> json("[{op: remove, path: /spec/hostname}]"));
        assertRefused(422, "outside", () -> json("[{op: add, path: /spec/volumes/2, value: {}}]"));
        assertRefused(422, "differs", () -> json("[{op: test, path: /metadata/name, value: other}]"));
        assertRefused(422, "does not exist", () -> json("[{op: move, from: /spec, path: /spec/inner}]"));
        assertRefused(422, "not an object", () -> json("[{op: replace, path: '', value: 1}]"));
    }

    @Test
    void a_json_patch_runs_its_operations_in_order() {
        JsonObject result = json("""
                [{op: test, path: /spec/containers/0/args, value: [a, b]},
                 {op: add, path: /spec/containers/0/args/-, value: c},
                 {op: copy, from: /spec/containers/0/args, path: /spec/containers/-1/command},
                 {op: remove, path: /spec/containers/0},
                 {op: add, path: /metadata/labels, value: {}},
                 {op: move, from: /spec/containers/0/image, path: /metadata/labels/a~1b~0}]""");

        assertEquals(List.of(yaml("{name: proxy, command: [a, b, c]}")), result.list("spec", "containers"));
        assertEquals(Map.of("a/b~", "envoy"), Metadata.labels(result));
    }

    @Test
    void a_json_patch_cannot_multiply_or_nest_an_object_without_limit() {
        var doubling = JsonObject.object("op", "copy", "from", "/spec/volumes", "path", "/spec/volumes/-");
        var nesting = JsonObject.object("op", "copy", "from", "/spec", "path", "/spec/inner");

        assertRefused(422, "more than 3 MiB", () -> patch(PatchType.JSON, POD, Collections.nCopies(60, doubling)));
        assertRefused(422, "too deeply", () -> patch(PatchType.JSON, POD, Collections.nCopies(60, nesting)));
        assertRefused(
                413, "maximum operations", () -> patch(PatchType.JSON, POD, Collections.nCopies(10_001, nesting)));
    }

    @Test
    void a_strategic_merge_cannot_merge_a_large_item_without_limit() {
        JsonObject large = POD.withAt(
                List.of("spec", "containers"),
                List.of(JsonObject.object(
                        "name",
                        "web",
                        "env",
                        IntStream.range(0, 2000)
                                .mapToObj(i -> Map.of("name", "V" + i))
                                .toList())));
        var patch = Map.of("spec", Map.of("containers", Collections.nCopies(2000, yaml("{name: web, env: []}"))));

        assertRefused(413, "merges more than", () -> patch(PatchType.STRATEGIC, large, patch));
    }

    @Test
    void the_difference_of_two_trees_turns_one_into_the_other() {
        Seeds.each(300, seed -> {
            var random = new Random(seed);
            JsonObject from = tree(random, 3);
            JsonObject to = tree(random, 3);
            List<JsonObject> operations = new ArrayList<>();
            JsonObject difference = difference(from, to, "", operations);

            assertEquals(to, patch(PatchType.JSON, from, operations));
            assertEquals(to, patch(PatchType.MERGE, from, difference));
            assertEquals(to, patch(PatchType.MERGE, to, difference));
            assertEquals(to, patch(PatchType.STRATEGIC, from, difference));
        });
    }

    @Test
    void an_ordered_strategic_merge_reaches_its_list_and_keeps_the_items_of_others() {
        Seeds.each(300, seed -> {
            var random = new Random(seed);
            List<String> before = some(random, "ABCDEFGH");
            List<String> after = some(random, "ABCDEFGH");
            List<String> others = some(random, "XYZ");
            List<String> live = new ArrayList<>(before);
            others.forEach(name -> live.add(random.nextInt(live.size() + 1), name));
            List<JsonObject> changes = new ArrayList<>(volumes(after.stream().filter(name -> !before.contains(name))));
            volumes(before.stream().filter(name -> !after.contains(name)))
                    .forEach(gone -> changes.add(gone.with("$patch", "delete")));
            var patch = Map.of("spec", Map.of("volumes", changes, "$setElementOrder/volumes", volumes(after.stream())));

            JsonObject result =
                    patch(PatchType.STRATEGIC, POD.withAt(List.of("spec", "volumes"), volumes(live.stream())), patch);

            List<String> merged = names(result.children("spec", "volumes"));
            assertEquals(
                    after,
                    merged.stream().filter(name -> !others.contains(name)).toList());
            assertEquals(
                    live.stream().filter(others::contains).toList(),
                    merged.stream().filter(others::contains).toList());
        });
    }

    private static List<JsonObject> volumes(Stream<String> names) {
        return names.map(name -> JsonObject.object("name", name)).toList();
    }

    /// A random selection of the letters, in random order.
    static List<String> some(Random random, String letters) {
        List<String> all =
                new ArrayList<>(letters.chars().mapToObj(Character::toString).toList());
        Collections.shuffle(all, random);
        return all.subList(0, random.nextInt(all.size() + 1));
    }

    private static JsonObject tree(Random random, int depth) {
        Map<String, Object> fields = new HashMap<>();
        for (String name : some(random, "ab/~0")) {
            fields.put(
                    name,
                    switch (random.nextInt(depth == 0 ? 2 : 4)) {
                        case 0 -> random.nextInt(3);
                        case 1 -> some(random, "xy");
                        default -> tree(random, depth - 1);
                    });
        }
        return JsonObject.from(fields);
    }

    /// @param operations receives the same difference as a JSON patch
    /// @return a merge patch
    private static JsonObject difference(JsonObject from, JsonObject to, String pointer, List<JsonObject> operations) {
        Map<String, Object> patch = new HashMap<>();
        for (String name : Stream.concat(from.keySet().stream(), to.keySet().stream())
                .distinct()
                .toList()) {
            String path = pointer + "/" + name.replace("~", "~0").replace("/", "~1");
            if (from.get(name) instanceof JsonObject old && to.get(name) instanceof JsonObject wanted) {
                patch.put(name, difference(old, wanted, path, operations));
            } else {
                patch.put(name, to.get(name));
                String op = !to.has(name) ? "remove" : from.has(name) ? "replace" : "add";
                operations.add(JsonObject.object("op", op, "path", path, "value", to.get(name)));
            }
        }
        return JsonObject.from(patch);
    }
}
