package network.mycelium.kubernetes.core.api;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.at;
import static network.mycelium.kubernetes.core.schema.Samples.fields;
import static network.mycelium.kubernetes.core.schema.Samples.value;
import static network.mycelium.kubernetes.core.schema.Samples.withSpec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.PatchType;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.MemoryStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The page "Server-Side Apply" of the Kubernetes documentation.
class ServerSideApplyTest {
    private static final ObjectKey WEB = new ObjectKey(Kind.DEPLOYMENT, "default", "web");

    private final MemoryStore store = new MemoryStore();
    private final ObjectApi api = new ObjectApi(store, WritePolicy.NONE, () -> Instant.EPOCH, UUID::randomUUID);

    @BeforeEach
    void createNamespace() {
        GarbageCollector.ensureNamespace(new ControllerWrites(store, () -> Instant.EPOCH, UUID::randomUUID), "default");
    }

    private static WriteOptions by(String manager) {
        return new WriteOptions(manager, false, false, FieldValidation.STRICT, false, _ -> {});
    }

    /// The manager `helm` applies a whole Deployment.
    private JsonObject install(String spec) {
        return api.apply(WEB, "", withSpec(Kind.DEPLOYMENT, spec), by("helm")).object();
    }

    /// The manager `other` applies only these fields.
    private JsonObject add(String spec) {
        return api.apply(WEB, "", Kind.DEPLOYMENT.newObject("default", "web").with("spec", fields(spec)), by("other"))
                .object();
    }

    private static String pod(String fields) {
        return "template: {spec: {" + fields + "}}";
    }

    @Test
    void a_field_that_its_only_manager_omits_returns_to_its_default() {
        install("replicas: 3");

        assertThat(install("").number("spec", "replicas")).isEqualTo(1);
    }

    @Test
    void a_shared_field_stays_until_its_last_manager_omits_it() {
        install("replicas: 3");
        add("replicas: 3");

        assertThat(install("").number("spec", "replicas")).isEqualTo(3);
        assertThat(add("").number("spec", "replicas")).isEqualTo(1);
    }

    @Test
    void no_manager_changes_a_shared_field_alone() {
        install("replicas: 3");
        add("replicas: 3");

        assertRefused(409, "conflict with \"other\": .spec.replicas", () -> install("replicas: 4"));
    }

    @Test
    void a_default_belongs_to_nobody() {
        install("");

        assertThat(add("replicas: 3").number("spec", "replicas")).isEqualTo(3);
    }

    @Test
    void scaling_takes_the_replicas_from_the_manager_that_applied_them() {
        install("replicas: 3");
        api.patch(WEB, "scale", PatchType.MERGE, fields("spec: {replicas: 5}").toBytes(), by("autoscaler"));

        assertRefused(409, "\"autoscaler\" with subresource \"scale\"", () -> install("replicas: 3"));
        assertThat(install("").number("spec", "replicas")).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            nodeSelector: {a: a}                         | nodeSelector: {b: b}                  | .nodeSelector
            tolerations: [{key: a}]                      | tolerations: [{key: b}]               | .tolerations
            containers: [{name: a, image: a, args: [a]}] | containers: [{name: a, args: [a, b]}] | [name="a"].args
            """)
    void an_atomic_map_or_list_has_one_manager(String first, String second, String path) {
        install(pod(first));

        assertRefused(409, path, () -> add(pod(second)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            env   | {name: A}           | {name: B}
            ports | {containerPort: 53} | {containerPort: 53, protocol: UDP}
            """)
    void the_items_of_a_list_with_keys_have_their_own_managers(String list, String first, String second) {
        String path = "spec.template.spec.containers.0." + list;
        install(pod("containers: [{name: a, image: a, %s: [%s]}]".formatted(list, first)));

        assertThat((List<?>) at(add(pod("containers: [{name: a, %s: [%s]}]".formatted(list, second))), path))
                .hasSize(2);
        assertThat((List<?>) at(install(""), path))
                .singleElement()
                .matches(item -> ((JsonObject) item).entrySet().containsAll(((JsonObject) value(second)).entrySet()));
    }

    @Test
    void an_injected_sidecar_outlives_a_renamed_container() {
        install("");
        add(pod("containers: [{name: proxy, image: a}]"));

        assertThat(install(pod("containers: [{name: b, image: a}]")).children("spec", "template", "spec", "containers"))
                .map(container -> container.text("name"))
                .containsExactlyInAnyOrder("b", "proxy");
    }

    @Test
    void a_volume_that_changes_its_type_loses_the_old_source_and_its_defaults() {
        install(pod("volumes: [{name: v, secret: {secretName: s}}]"));

        assertThat(at(install(pod("volumes: [{name: v, emptyDir: {}}]")), "spec.template.spec.volumes"))
                .isEqualTo(value("[{name: v, emptyDir: {}}]"));
    }

    @Test
    void a_list_with_one_empty_entry_clears_the_managers() {
        install("replicas: 3");

        JsonObject cleared = api.patch(
                WEB,
                "",
                PatchType.MERGE,
                fields("metadata: {managedFields: [{}]}").toBytes(),
                by("edit"));

        assertThat(cleared.child("metadata")).doesNotContainKey("managedFields");
    }

    @Test
    void a_configuration_has_no_managers_of_its_own() {
        JsonObject stored = install("");

        assertRefused(400, "managedFields must be nil", () -> api.apply(WEB, "", stored, by("helm")));
    }

    /// "Upgrading from client-side apply to server-side apply".
    @ParameterizedTest
    @CsvSource({"kubectl, 3, false", "kubectl, 2, true", "helm, 3, true"})
    void only_kubectl_takes_over_what_it_last_applied_on_the_client(
            String manager, int lastApplied, boolean conflicts) {
        String last = withSpec(Kind.DEPLOYMENT, "replicas: " + lastApplied).toString();
        JsonObject annotated = Metadata.with(
                withSpec(Kind.DEPLOYMENT, "replicas: 3"),
                "annotations",
                Map.of("kubectl.kubernetes.io/last-applied-configuration", last));
        api.create(Kind.DEPLOYMENT, "default", annotated, by("kubectl-client-side-apply"));

        StatusException refusal = catchThrowableOfType(
                StatusException.class, () -> api.apply(WEB, "", withSpec(Kind.DEPLOYMENT, "replicas: 4"), by(manager)));

        assertThat(Optional.ofNullable(refusal).map(StatusException::code))
                .isEqualTo(conflicts ? Optional.of(409) : Optional.empty());
    }
}
