package network.mycelium.kubernetes.provider.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.schema.BodyReader;
import network.mycelium.kubernetes.core.schema.Manifests;
import network.mycelium.kubernetes.core.schema.PatchType;
import network.mycelium.kubernetes.core.schema.Patches;
import network.mycelium.kubernetes.core.schema.Tables;
import network.mycelium.kubernetes.provider.server.TestApiServer;
import network.mycelium.node.command.Json;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testing.Seeds;
import network.mycelium.testkit.kubernetes.GenuineApiServer;
import network.mycelium.testkit.kubernetes.KubernetesClient;
import network.mycelium.testkit.kubernetes.KubernetesClient.Reply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends the same requests to the genuine kube-apiserver and to Mycelium.
@Tag("slow")
class SchemaOracleTest {
    private static final BodyReader BODIES = new BodyReader(new FileDocumentReader());
    private static final String DRY = "?dryRun=All&fieldValidation=Strict&fieldManager=editor";
    private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    /// By `KIND/NAME`.
    private static final Map<String, JsonObject> OBJECTS = new LinkedHashMap<>();

    @TempDir
    private static Path directory;

    private static GenuineApiServer oracle;
    private static KubernetesClient genuine;
    private static TestApiServer ours;

    private final List<String> differences = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        oracle = GenuineApiServer.start(
                KubernetesPrograms.path("etcd"),
                KubernetesPrograms.path("kube-apiserver"),
                directory.resolve("genuine"));
        genuine = new KubernetesClient(oracle.kubeconfig());
        ours = new TestApiServer(directory.resolve("ours"));
        for (var document : new Manifests(new FileDocumentReader()).read("objects", resource("oracle-objects.yaml"))) {
            JsonObject object = document.object();
            OBJECTS.put(object.text("kind") + "/" + Metadata.name(object), object);
        }
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable one : new AutoCloseable[] {ours, genuine, oracle}) {
            if (one != null) {
                one.close();
            }
        }
    }

    @AfterEach
    void the_servers_agreed() {

        assertTrue(differences.isEmpty(), () -> String.join("\n", differences));
    }

    static String resource(String name) throws IOException {
        try (InputStream in = SchemaOracleTest.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static String collection(Kind kind) {
        return (kind.group().isEmpty() ? "/api/" : "/apis/")
                + kind.apiVersion()
                + (kind.isNamespaced() ? "/namespaces/default/" : "/")
                + kind.plural();
    }

    private static String path(Kind kind, String name) {
        return collection(kind) + "/" + name;
    }

    private void compare(String what, Object expected, Object actual) {
        List<String> lines = Responses.differences("  ", expected, actual).toList();
        if (!lines.isEmpty()) {
            differences.add(what + "\n" + String.join("\n", lines));
        }
    }

    /// @return the response of the genuine server
    private Reply both(String what, String method, String path, String mediaType, Object body) throws Exception {
        Reply expected = genuine.send(method, path, Json.write(body), "Content-Type", mediaType);
        Reply actual = ours.client.send(method, path, Json.write(body), "Content-Type", mediaType);
        compare(what, Responses.comparable(expected), Responses.comparable(actual));
        return expected;
    }

    @Test
    void defaults_patches_errors_ownership_protobuf_and_tables_agree() throws Exception {
        for (var entry : OBJECTS.entrySet()) {
            Kind kind = Kind.of(entry.getValue()).orElseThrow();
            both(
                            entry.getKey(),
                            "POST",
                            collection(kind) + "?fieldValidation=Strict",
                            "application/json",
                            entry.getValue())
                    .ok();
        }
        for (String line : resource("oracle-requests.txt").lines().toList()) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                request(line);
            }
        }
        for (JsonObject object : OBJECTS.values()) {
            Kind kind = Kind.of(object).orElseThrow();
            String path = path(kind, Metadata.name(object));
            table(kind, path);
            JsonObject decoded = BODIES.read(PROTOBUF, genuine.bytes(path, PROTOBUF), FieldValidation.STRICT, _ -> {});
            // Protobuf does not state the type of a claim template.
            String json = genuine.get(path)
                    .body()
                    .replace("[{\"kind\":\"PersistentVolumeClaim\",\"apiVersion\":\"v1\",", "[{");
            compare("protobuf of " + path, Responses.comparable(JsonObject.parse(json)), Responses.comparable(decoded));
        }
    }

    private void request(String line) throws Exception {
        String[] words = line.split(" ", 3);
        String[] verb = words[0].split("=", 2);
        String[] name = words[1].split("/", 2);
        Kind kind = Stream.of(Kind.values())
                .filter(one -> one.kindName().equals(name[0]))
                .findFirst()
                .orElseThrow();
        String path = path(kind, name[1]);
        Object body = yaml("body: " + words[2]).get("body");
        switch (verb[0]) {
            case "create" -> create(line, words[1], body);
            case "pod" -> create(line, words[1], inPod(body));
            case "container" -> {
                var container = (JsonObject) body;
                create(line, words[1], inPod(Map.of("containers", List.of(merged(Map.of("name", "web"), container)))));
            }
            case "strategic" -> both(line, "PATCH", path + DRY, PatchType.STRATEGIC.mediaType(), body);
            case "merge" -> both(line, "PATCH", path + DRY, PatchType.MERGE.mediaType(), body);
            case "json" -> both(line, "PATCH", path + DRY, PatchType.JSON.mediaType(), body);
            case "patch" ->
                both(line, "PATCH", path, PatchType.MERGE.mediaType(), body).ok();
            case "status" ->
                both(line, "PATCH", path + "/status", PatchType.MERGE.mediaType(), body)
                        .ok();
            case "table" -> table(kind, path);
            default -> apply(line, kind, name[1], verb[1], verb[0].equals("force"), (JsonObject) body);
        }
    }

    private static JsonObject yaml(String text) {
        return BODIES.read("application/yaml", text.getBytes(UTF_8), FieldValidation.STRICT, _ -> {});
    }

    private static JsonObject merged(Map<String, ?> first, JsonObject second) {
        Map<String, Object> all = new LinkedHashMap<>(first);
        all.putAll(second);
        return JsonObject.from(all);
    }

    private static JsonObject inPod(Object spec) {
        return JsonObject.EMPTY.withAt(List.of("spec", "template", "spec"), spec);
    }

    private void create(String what, String original, Object patch) throws Exception {
        JsonObject copy = Metadata.with(OBJECTS.get(original), "name", "copy");
        Kind kind = Kind.of(copy).orElseThrow();
        both(
                what,
                "POST",
                collection(kind) + DRY,
                "application/json",
                Patches.apply(kind, PatchType.STRATEGIC, copy, Json.write(patch).getBytes(UTF_8)));
    }

    private void apply(String what, Kind kind, String name, String manager, boolean force, JsonObject fields)
            throws Exception {
        JsonObject configuration = Metadata.with(merged(kind.newObject("default", name), fields), "name", name);
        both(
                what,
                "PATCH",
                path(kind, name) + "?fieldManager=" + manager + "&force=" + force,
                PatchType.APPLY.mediaType(),
                configuration);
    }

    /// Prints the genuine server's object with our columns, since the two objects differ in their ages.
    private void table(Kind kind, String path) throws Exception {
        JsonObject table = JsonObject.parse(genuine.send("GET", path + "?includeObject=Object", "", "Accept", TABLE)
                .body());
        JsonObject row = table.children("rows").getFirst();
        compare("columns of " + path, headings(table.children("columnDefinitions")), headings(Tables.columns(kind)));
        compare(
                "cells of " + path,
                ageless(row.list("cells")),
                ageless(Tables.cells(kind, row.child("object"), Instant.now())));
    }

    private static List<String> headings(List<JsonObject> columns) {
        return columns.stream()
                .map(column -> column.text("name") + column.number("priority") + column.text("format"))
                .toList();
    }

    private static List<?> ageless(List<?> cells) {
        return cells.stream()
                .map(cell -> String.valueOf(cell).matches("([0-9]+[ms])+") ? "AGE" : cell)
                .toList();
    }

    @Test
    void the_tables_of_derived_kinds_agree() throws Exception {
        for (var document : new Manifests(new FileDocumentReader()).read("derived", resource("oracle-derived.yaml"))) {
            Kind kind = Kind.of(document.object()).orElseThrow();
            genuine.send("POST", collection(kind), document.object().toString()).ok();
            table(kind, path(kind, Metadata.name(document.object())));
        }
    }

    @Test
    void random_applies_and_strategic_merges_of_a_list_agree() throws Exception {
        var random = new Random(Seeds.first());
        Kind kind = Kind.DEPLOYMENT;
        JsonObject base = Metadata.with(OBJECTS.get("Deployment/web"), "name", "random");
        apply("base", kind, "random", "base", false, base);
        for (int i = 0; i < Seeds.rounds(150) && differences.isEmpty(); i++) {
            List<JsonObject> variables = variables(random);
            JsonObject container = JsonObject.object("name", "proxy", "env", variables);
            if (random.nextBoolean()) {
                String manager = "manager-" + random.nextInt(3);
                apply(
                        manager + " " + container,
                        kind,
                        "random",
                        manager,
                        random.nextBoolean(),
                        inPod(Map.of("containers", List.of(container))));
                continue;
            }
            List<JsonObject> kept =
                    variables.stream().filter(_ -> random.nextInt(3) > 0).toList();
            container = container
                    .with(
                            "env",
                            variables.stream()
                                    .map(one -> kept.contains(one)
                                            ? one
                                            : one.without("value").with("$patch", "delete"))
                                    .toList())
                    .with(
                            "$setElementOrder/env",
                            random.nextBoolean()
                                    ? null
                                    : kept.stream()
                                            .map(one -> one.without("value"))
                                            .toList());
            both(
                    container.toString(),
                    "PATCH",
                    path(kind, "random"),
                    PatchType.STRATEGIC.mediaType(),
                    inPod(Map.of("containers", List.of(container))));
        }
    }

    private static List<JsonObject> variables(Random random) {
        List<String> names = new ArrayList<>(List.of("A", "B", "C", "D", "E", "F", "G"));
        Collections.shuffle(names, random);
        return names.stream()
                .limit(1 + random.nextInt(4))
                .map(name -> JsonObject.object("name", name, "value", "v" + random.nextInt(2)))
                .toList();
    }

    @Test
    void the_schemas_have_the_same_fields_types_and_merge_rules() throws Exception {
        for (Kind kind : Kind.values()) {
            String path = (kind.group().isEmpty() ? "/openapi/v3/api/" : "/openapi/v3/apis/") + kind.apiVersion();
            JsonObject expected = JsonObject.parse(genuine.get(path).body()).child("components", "schemas");
            JsonObject actual = JsonObject.parse(ours.client.get(path).body()).child("components", "schemas");
            String name = actual.keySet().stream()
                    .filter(one -> one.endsWith(".v1." + kind.kindName()))
                    .findFirst()
                    .orElseThrow();
            assertEquals(
                    expected.at(name, "x-kubernetes-group-version-kind"),
                    actual.at(name, "x-kubernetes-group-version-kind"));
            new SchemaWalk(expected, actual, new HashSet<>())
                    .compare(kind.kindName(), expected.child(name), actual.child(name));
        }
    }

    private final class SchemaWalk {
        private final JsonObject expectedSchemas;
        private final JsonObject actualSchemas;
        private final Set<List<JsonObject>> seen;

        SchemaWalk(JsonObject expectedSchemas, JsonObject actualSchemas, Set<List<JsonObject>> seen) {
            this.expectedSchemas = expectedSchemas;
            this.actualSchemas = actualSchemas;
            this.seen = seen;
        }

        void compare(String path, JsonObject expectedProperty, JsonObject actualProperty) {
            JsonObject expected = resolved(expectedSchemas, expectedProperty);
            JsonObject actual = resolved(actualSchemas, actualProperty);
            boolean opaque = actual.text("type").equals("object")
                    && !actual.has("properties")
                    && !actual.has("additionalProperties");
            if (opaque
                    || actual.child("items").keySet().equals(Set.of("type"))
                            && actual.text("items", "type").equals("object")
                    || !seen.add(List.of(expected, actual))) {
                return;
            }
            SchemaOracleTest.this.compare(path, essence(expected), essence(actual));
            for (String inner : List.of("items", "additionalProperties")) {
                if (actual.has(inner)) {
                    compare(path + "[]", expected.child(inner), actual.child(inner));
                }
            }
            for (String field : actual.child("properties").keySet()) {
                compare(path + "." + field, expected.child("properties", field), actual.child("properties", field));
            }
        }

        private static JsonObject resolved(JsonObject schemas, JsonObject property) {
            String reference =
                    (property.has("allOf") ? property.children("allOf").getFirst() : property).text("$ref");
            return merged(schemas.child(reference.substring(reference.lastIndexOf('/') + 1)), property);
        }

        private static JsonObject essence(JsonObject schema) {
            JsonObject essence = JsonObject.object(
                    "fields", schema.child("properties").keySet().toString());
            for (String name : List.of(
                    "type",
                    "format",
                    "x-kubernetes-patch-strategy",
                    "x-kubernetes-patch-merge-key",
                    "x-kubernetes-list-map-keys")) {
                essence = essence.with(name, schema.get(name));
            }
            return essence.with("set", schema.text("x-kubernetes-list-type").equals("set"))
                    .with("atomic", schema.text("x-kubernetes-map-type").equals("atomic"));
        }
    }
}
