package network.mycelium.kubernetes.provider.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.schema.Manifests;
import network.mycelium.kubernetes.core.schema.ObjectRules;
import network.mycelium.kubernetes.provider.server.TestApiServer;
import network.mycelium.testkit.kubernetes.Kubectl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The real kubectl and Helm read the OpenAPI documents, and send their own bodies.
@Tag("slow")
class KubectlSchemaTest {
    private static final String WEB = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  containers: [{name: web, image: "nginx:1", env: [{name: A, value: a}, {name: B, value: b}]}]
            """;

    private TestApiServer server;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        server = new TestApiServer(directory);
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    /// @return the output of a command that succeeded
    private static String run(Kubectl program, String input, String command) throws Exception {
        var answer = program.runWithInput(input, command.split(" "));
        assertEquals(0, answer.exit(), answer.err());
        assertTrue(answer.err().lines().allMatch(line -> line.contains("has no effect")), answer.err());
        return answer.out();
    }

    private static void assertFails(Kubectl program, String input, String command, String message) throws Exception {
        var answer = program.runWithInput(input, command.split(" "));
        assertEquals(1, answer.exit(), answer.out());
        assertTrue(answer.err().contains(message), answer.err());
    }

    private JsonObject stored(Kind kind, String name) {
        return server.store.get(new ObjectKey(kind, "default", name)).orElseThrow();
    }

    private List<String> variables() {
        return stored(Kind.DEPLOYMENT, "web")
                .children("spec", "template", "spec", "containers")
                .getFirst()
                .children("env")
                .stream()
                .map(variable -> variable.text("name"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubectl-1.31", "kubectl-1.34"})
    void kubectl_applies_on_the_client_and_then_on_the_server(String name) throws Exception {
        Kubectl kubectl = server.program(name);
        run(kubectl, WEB, "apply -f -");
        run(kubectl, "", "set env deployment/web C=c");
        assertEquals("deployment.apps/web configured\n", run(kubectl, WEB.replace("name: B", "name: D"), "apply -f -"));
        assertEquals(List.of("A", "C", "D"), variables());

        run(kubectl, WEB.replace("nginx:1", "nginx:2"), "apply --server-side -f -");
        assertEquals(List.of("A", "B", "C"), variables().stream().sorted().toList());
        assertFails(kubectl, WEB, "apply --server-side --field-manager other -f -", "conflict with \"kubectl\"");
        assertFails(kubectl, WEB + "  replica: 2\n", "apply -f -", "unknown field \"spec.replica\"");
        assertTrue(run(kubectl, "", "get deployments -o wide")
                .matches("NAME +READY +UP-TO-DATE .* SELECTOR\nweb +0/1 .* nginx:2 +app=web\n"));
        assertTrue(run(kubectl, "", "explain deployment.spec.template.spec.containers.ports")
                .contains("containerPort\t<integer> -required-"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubectl-1.31", "kubectl-1.34"})
    void kubectl_validates_a_list_with_openapi_2(String name) throws Exception {
        Kubectl kubectl = server.program(name);
        var objects = new Manifests(new FileDocumentReader())
                .read("objects", SchemaOracleTest.resource("oracle-objects.yaml"));
        String list = JsonObject.object(
                        "apiVersion",
                        "v1",
                        "kind",
                        "List",
                        "items",
                        objects.stream().map(Manifests.Document::object).toList())
                .toString()
                // kubectl's own validation refuses a null in a map.
                .replace("\"empty\":null", "\"empty\":\"\"");

        assertEquals(objects.size(), run(kubectl, list, "apply -f -").lines().count());
        assertFails(kubectl, list.replace("minReadySeconds", "minReady"), "apply -f -", "unknown field \"minReady\"");
    }

    @Test
    void manifests_are_read_as_kubectl_reads_them() throws Exception {
        String text = SchemaOracleTest.resource("oracle-objects.yaml") + """
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: scalars}
                base: &base {a: 1, b: 2}
                merged: {<<: *base, b: 3}
                values: [0644, 0o644, 0x1F, 0b101, 1_000, 089, 1.0, 1e3, .5, -010, +1, yes, Off, y, N, ~, NULL, "0644", !!str 1,
                         !!int "7", !!binary aGk=, 1:30, 1.2.3, 2025-01-31, 100m, 0x, _1, tRUE]
                """;

        String printed = run(server.program("kubectl-1.34"), text, "patch --local --type merge -p {} -o json -f -");

        var manifests = new Manifests(new FileDocumentReader());
        assertEquals(
                manifests.read("printed.json", printed).stream()
                        .map(Manifests.Document::object)
                        .toList(),
                manifests.read("file.yaml", text).stream()
                        .map(Manifests.Document::object)
                        .toList());
    }

    @Test
    void the_protobuf_of_kubectl_has_the_content_of_its_json() throws Exception {
        Kubectl kubectl = server.program("kubectl-1.34");
        for (String command : List.of(
                "deployment web --image nginx --port 80 --replicas 0",
                "service clusterip web --tcp 80:http",
                "secret generic web --from-literal a=ü",
                "configmap web --from-literal a= --from-literal b=c",
                "cronjob web --image busybox --schedule @daily",
                "ingress web --rule example.com/*=web:80,tls=certificate",
                "quota web --hard cpu=500m,pods=2")) {
            JsonObject sent = JsonObject.parse(run(kubectl, "", "create " + command + " --dry-run=client -o json"));
            Kind kind = Kind.of(sent).orElseThrow();
            run(kubectl, "", "create " + command);

            JsonObject expected =
                    ObjectRules.withDefaults(kind, ObjectRules.normalize(kind, sent, FieldValidation.STRICT, _ -> {}));
            assertEquals(
                    ObjectRules.withGenerated(kind, expected, Optional.empty()).without("metadata"),
                    stored(kind, "web").without("metadata"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"helm-3", "helm-4"})
    void helm_installs_upgrades_and_rolls_back_its_own_chart(String name) throws Exception {
        Kubectl helm = server.program(name);
        for (String command : List.of(
                "create chart", "install web chart", "upgrade web chart --set replicaCount=3,ingress.enabled=true")) {
            var answer = helm.run(command.split(" "));
            assertEquals(0, answer.exit(), answer.err());
        }
        assertEquals(3, stored(Kind.DEPLOYMENT, "web-chart").number("spec", "replicas"));

        var answer = helm.run("rollback", "web", "1");
        assertEquals(0, answer.exit(), answer.err());
        assertEquals(1, stored(Kind.DEPLOYMENT, "web-chart").number("spec", "replicas"));
    }
}
