package network.mycelium.kubernetes.core.api;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.at;
import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.fields;
import static network.mycelium.kubernetes.core.schema.Samples.minimal;
import static network.mycelium.kubernetes.core.schema.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.schema.PatchType;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.MemoryStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// "Kubernetes API Concepts" and the API conventions: what the server sets, what it ignores, and what it refuses.
class VerbsTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final ObjectKey WEB = key(Kind.DEPLOYMENT);
    private static final WriteOptions WRITE =
            new WriteOptions("test", false, false, FieldValidation.STRICT, false, _ -> {});
    private static final WriteOptions DRY_RUN =
            new WriteOptions("test", true, false, FieldValidation.STRICT, false, _ -> {});

    private final MemoryStore store = new MemoryStore();
    private final ObjectApi api = new ObjectApi(store, WritePolicy.NONE, () -> NOW, UUID::randomUUID);

    @BeforeEach
    void createNamespace() {
        GarbageCollector.ensureNamespace(new ControllerWrites(store, () -> NOW, UUID::randomUUID), "default");
    }

    private static ObjectKey key(Kind kind) {
        return new ObjectKey(kind, "default", "web");
    }

    private JsonObject create(Kind kind, String changes) {
        return api.create(kind, "default", changed(minimal(kind), changes), WRITE);
    }

    private JsonObject patch(ObjectKey key, String subresource, String changes) {
        return api.patch(key, subresource, PatchType.MERGE, fields(changes).toBytes(), WRITE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            metadata: {generation: 7}                             | metadata.generation        | 1
            metadata: {creationTimestamp: '2000-01-01T00:00:00Z'} | metadata.creationTimestamp | '2030-01-01T00:00:00Z'
            metadata: {deletionTimestamp: '2000-01-01T00:00:00Z'} | metadata.deletionTimestamp | null
            metadata: {namespace: null}                           | metadata.namespace         | default
            metadata: {generateName: other-}                      | metadata.name              | web
            apiVersion: null, kind: null                          | apiVersion                 | apps/v1
            status: {readyReplicas: 9}                            | status.readyReplicas       | null
            """)
    void a_creation_takes_the_system_fields_from_the_server(String changes, String path, String expected) {
        assertThat(at(create(Kind.DEPLOYMENT, changes), path)).isEqualTo(value(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            metadata: {resourceVersion: '1'}           | 400 | resourceVersion should not be set
            metadata: {namespace: other}               | 400 | does not match the namespace
            apiVersion: extensions/v1beta1             | 400 | does not match the expected API version
            kind: StatefulSet                          | 400 | cannot be handled as a Deployment
            metadata: {name: null}                     | 422 | name or generateName is required
            metadata: {name: null, generateName: Web-} | 422 | metadata.generateName
            ``                                         | 409 | deployments.apps "web" already exists
            """)
    void a_creation_that_contradicts_its_request_or_the_store_is_refused(String changes, int code, String message) {
        create(Kind.DEPLOYMENT, "");

        assertRefused(code, message, () -> create(Kind.DEPLOYMENT, changes));
    }

    @ParameterizedTest
    @CsvSource({"1, 6", "58, 63", "63, 63"})
    void a_generated_name_has_five_random_characters_and_fits_a_dns_label(int prefix, int length) {
        String metadata = "metadata: {name: null, generateName: %s}".formatted("a".repeat(prefix));

        assertThat(Stream.generate(() -> Metadata.name(create(Kind.SERVICE, metadata)))
                        .limit(2))
                .doesNotHaveDuplicates()
                .allMatch(name -> name.length() == length && name.startsWith("a".repeat(length - 5)));
    }

    @Test
    void an_object_requires_its_namespace() {
        assertRefused(
                404,
                "namespaces \"none\" not found",
                () -> api.create(Kind.SECRET, "none", Kind.SECRET.newObject("none", "a"), WRITE));
    }

    @Test
    void a_namespace_that_is_being_deleted_takes_no_new_object() {
        create(Kind.NAMESPACE, "");
        api.delete(ObjectKey.ofNamespace("web"), DeleteOptions.BACKGROUND);

        assertRefused(
                403,
                "being terminated",
                () -> api.create(Kind.SECRET, "web", Kind.SECRET.newObject("web", "a"), WRITE));
    }

    @ParameterizedTest
    @EnumSource(names = {"ENDPOINTS", "ENDPOINT_SLICE", "EVENT", "NODE", "REPLICA_SET", "STORAGE_CLASS"})
    void what_the_network_derives_cannot_be_written(Kind kind) {
        assertRefused(405, "read-only", () -> create(kind, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``     | spec: {replicas: 2}             | 2
            ``     | spec: {replicas: 1}             | 1
            ``     | spec: {replicas: null}          | 1
            ``     | metadata: {labels: {a: b}}      | 1
            ``     | metadata: {annotations: {a: b}} | 2
            ``     | metadata: {generation: 9}       | 1
            status | status: {replicas: 2}           | 1
            scale  | spec: {replicas: 2}             | 2
            """)
    void the_generation_counts_the_changes_of_the_desired_state(String subresource, String changes, long generation) {
        create(Kind.DEPLOYMENT, "");

        patch(WEB, subresource, changes);

        assertThat(Metadata.generation(store.get(WEB).orElseThrow())).isEqualTo(generation);
    }

    @ParameterizedTest
    @CsvSource({"'', 5, 0", "status, 1, 5", "scale, 5, 0"})
    void a_write_changes_either_the_spec_or_the_status(String subresource, long desired, long observed) {
        create(Kind.DEPLOYMENT, "");

        patch(WEB, subresource, "spec: {replicas: 5}, status: {replicas: 5}");

        JsonObject stored = store.get(WEB).orElseThrow();
        assertThat(stored.number("spec", "replicas")).isEqualTo(desired);
        assertThat(stored.number("status", "replicas")).isEqualTo(observed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``     | metadata: {resourceVersion: '1'} | 409
            ``     | metadata: {uid: other}           | 409
            ``     | metadata: {name: other}          | 400
            ``     | metadata: {namespace: other}     | 400
            ``     | spec: {replica: 2}               | 422
            ``     | spec: {replicas: two}            | 422
            status | metadata: {resourceVersion: '1'} | 409
            scale  | metadata: {resourceVersion: '1'} | 409
            scale  | spec: {replicas: -1}             | 422
            """)
    void a_patch_for_another_object_or_version_or_with_a_wrong_field_is_refused(
            String subresource, String changes, int code) {
        create(Kind.DEPLOYMENT, "");

        assertRefused(code, "", () -> patch(WEB, subresource, changes));
    }

    @Test
    void an_update_does_not_create() {
        assertRefused(404, "\"web\" not found", () -> api.update(WEB, "", minimal(Kind.DEPLOYMENT), WRITE));
    }

    @Test
    void a_scale_has_the_selector_as_text_and_omits_zero_replicas() {
        create(Kind.DEPLOYMENT, "");

        assertThat(patch(WEB, "scale", "spec: {replicas: 0}"))
                .containsAllEntriesOf(
                        fields("apiVersion: autoscaling/v1, spec: {}, status: {replicas: 0, selector: app=web}"));
    }

    @Test
    void a_dry_run_of_any_verb_stores_nothing() {
        JsonObject next = changed(minimal(Kind.DEPLOYMENT), "spec: {minReadySeconds: 2}");
        create(Kind.DEPLOYMENT, "");
        long revision = store.revision();

        api.create(Kind.SECRET, "default", minimal(Kind.SECRET), DRY_RUN);
        api.apply(key(Kind.SECRET), "", minimal(Kind.SECRET), DRY_RUN);
        api.apply(WEB, "", next, DRY_RUN);
        api.update(WEB, "", next, DRY_RUN);
        api.patch(WEB, "", PatchType.STRATEGIC, next.toBytes(), DRY_RUN);
        api.delete(WEB, new DeleteOptions(DeleteOptions.Propagation.BACKGROUND, "", "", OptionalLong.empty(), true));

        assertThat(store.revision()).isEqualTo(revision);
    }

    @ParameterizedTest
    @CsvSource({"other, '', UID", "'', 1, ResourceVersion"})
    void a_deletion_with_a_false_precondition_is_a_conflict(String uid, String version, String field) {
        create(Kind.DEPLOYMENT, "");
        var options =
                new DeleteOptions(DeleteOptions.Propagation.BACKGROUND, uid, version, OptionalLong.empty(), false);

        assertRefused(409, "the " + field + " in the precondition", () -> api.delete(WEB, options));
    }

    @Test
    void a_deleted_object_stays_until_its_last_finalizer_is_removed() {
        create(Kind.DEPLOYMENT, "metadata: {finalizers: [a.org/a, a.org/b]}");
        api.delete(WEB, DeleteOptions.BACKGROUND);

        patch(WEB, "", "metadata: {finalizers: [a.org/b]}");
        assertThat(store.get(WEB)).isPresent();

        patch(WEB, "", "metadata: {finalizers: null}");
        assertThat(store.get(WEB)).isEmpty();
    }

    @Test
    void a_deletion_cannot_be_undone() {
        create(Kind.DEPLOYMENT, "metadata: {finalizers: [a.org/a]}");
        api.delete(WEB, DeleteOptions.BACKGROUND);

        assertThat(Metadata.isTerminating(patch(WEB, "", "metadata: {deletionTimestamp: null}")))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({", 30", "5, 5", "0, 0"})
    void the_deletion_time_of_a_pod_is_the_end_of_its_grace_period(Long requested, long seconds) {
        create(Kind.POD, "metadata: {finalizers: [a.org/a]}");
        OptionalLong grace = requested == null ? OptionalLong.empty() : OptionalLong.of(requested);

        JsonObject pod = api.delete(
                        key(Kind.POD), new DeleteOptions(DeleteOptions.Propagation.BACKGROUND, "", "", grace, false))
                .object();

        assertThat(pod.text("metadata", "deletionTimestamp"))
                .isEqualTo(NOW.plusSeconds(seconds).toString());
    }

    @Test
    void the_default_namespace_cannot_be_deleted() {
        assertRefused(
                403,
                "may not be deleted",
                () -> api.delete(ObjectKey.ofNamespace("default"), DeleteOptions.BACKGROUND));
    }

    @Test
    void a_namespace_cannot_drop_the_finalizer_that_waits_for_its_objects() {
        create(Kind.NAMESPACE, "");

        assertThat(patch(ObjectKey.ofNamespace("web"), "", "spec: {finalizers: null}")
                        .texts("spec", "finalizers"))
                .containsExactly("kubernetes");
    }
}
