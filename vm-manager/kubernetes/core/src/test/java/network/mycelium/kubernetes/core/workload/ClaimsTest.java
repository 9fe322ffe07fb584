package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.fields;
import static network.mycelium.kubernetes.core.schema.Samples.minimal;
import static network.mycelium.kubernetes.core.schema.Samples.withSpec;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The section "Volumes" of `docs/kubernetes-fields.md`.
class ClaimsTest {
    private static final Kind CLAIM = Kind.PERSISTENT_VOLUME_CLAIM;
    private static final String VOLUME = "volumes: [{name: v, persistentVolumeClaim: {claimName: web}}]";
    private static final String MOUNT = "volumeMounts: [{name: v, mountPath: /v}]";

    private final Compiled compiled = new Compiled();

    private static JsonObject volume(CompiledObject workload) {
        return workload.document().children("volumes").getFirst();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            resources: {requests: {storage: 1G}} | kind: local, sizeMiB: 954, shared: true
            storageClassName: local-path | kind: local, sizeMiB: 2048
            storageClassName: replicated | kind: replicated, sizeGiB: 2
            storageClassName: replicated, resources: {requests: {storage: 1025Mi}} | sizeGiB: 2
            storageClassName: replicated, resources: {requests: {storage: 1Mi}} | sizeGiB: 1
            volumeName: retained | source: retained
            """)
    void a_claim_becomes_a_volume_of_its_class_with_at_least_its_size(String spec, String expected) {
        compiled.create(withSpec(CLAIM, spec));

        assertThat(volume(compiled.deployment(VOLUME, MOUNT))).containsAllEntriesOf(fields(expected));
    }

    @ParameterizedTest
    @CsvSource({"false, false, false", "true, false, true", "false, true, true"})
    void either_the_volume_or_the_mount_makes_it_read_only(boolean ofVolume, boolean ofMount, boolean isReadOnly) {
        compiled.create(CLAIM, "");

        CompiledObject web = compiled.deployment(
                "volumes: [{name: v, persistentVolumeClaim: {claimName: web, readOnly: %s}}]".formatted(ofVolume),
                "volumeMounts: [{name: v, mountPath: /v, readOnly: %s}]".formatted(ofMount));

        assertThat(volume(web).isTrue("readOnly")).isEqualTo(isReadOnly);
    }

    @Test
    void a_new_claim_of_the_same_name_is_another_volume() {
        compiled.create(CLAIM, "");
        CompiledObject before = compiled.deployment(VOLUME, MOUNT);

        compiled.cluster.delete(CLAIM, "web");
        compiled.create(CLAIM, "");

        assertThat(volume(compiled.of(before.source())).text("source"))
                .isNotEqualTo(volume(before).text("source"));
    }

    @Test
    void a_new_workload_finds_the_volume_of_its_claim() {
        compiled.create(CLAIM, "");
        JsonObject before = volume(compiled.deployment(VOLUME, MOUNT));

        compiled.cluster.delete(Kind.DEPLOYMENT, "web");

        assertThat(volume(compiled.of(compiled.create(Compiled.workload(Kind.JOB, VOLUME, MOUNT)))))
                .isEqualTo(before);
    }

    @Test
    void a_pod_waits_for_its_claim() {
        assertThat(Compiled.obstacle(compiled.deployment(VOLUME, MOUNT)))
                .isEqualTo("FailedScheduling: persistentvolumeclaim \"web\" not found");
    }

    @Test
    void no_pod_starts_with_a_claim_that_is_being_deleted() {
        compiled.create(CLAIM, "metadata: {finalizers: [example.org/hold]}");
        compiled.cluster.delete(CLAIM, "web");

        assertThat(Compiled.obstacle(compiled.deployment(VOLUME, MOUNT))).startsWith("FailedScheduling");
    }

    @Test
    void a_user_cannot_take_a_claim_from_its_workload_by_an_annotation() {
        compiled.create(withSpec(CLAIM, "storageClassName: replicated"));
        compiled.deployment(VOLUME, MOUNT);

        compiled.patch(CLAIM, "metadata: {annotations: {mycelium.network/workload: Pod/web}}");

        assertThat(Compiled.obstacle(compiled.of(compiled.create(Compiled.workload(Kind.POD, VOLUME, MOUNT)))))
                .contains("belongs to Deployment/web");
    }

    @ParameterizedTest
    @CsvSource({"STATEFUL_SET, volumeClaimTemplates", "DAEMON_SET, a hostPath"})
    void pods_with_an_identity_or_a_node_of_their_own_share_no_claim(Kind kind, String remedy) {
        assertRefused(422, "Use " + remedy, () -> compiled.create(Compiled.workload(kind, VOLUME, MOUNT)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            storageClassName: gp3                              | storageClassName
            accessModes: [ReadWriteOncePod]                    | accessModes
            volumeMode: Block                                  | volumeMode
            dataSource: {kind: PersistentVolumeClaim, name: a} | dataSource
            selector: {matchLabels: {a: b}}                    | selector
            """)
    void a_claim_for_other_storage_is_refused(String spec, String field) {
        assertRefused(422, "spec." + field + ": Forbidden", () -> compiled.create(withSpec(CLAIM, spec)));
    }

    private CompiledObject statefulSet() {
        JsonObject template = changed(minimal(CLAIM), "metadata: {name: v, namespace: null}");
        return compiled.of(compiled.create(Compiled.workload(Kind.STATEFUL_SET, "", MOUNT)
                .withAt(List.of("spec", "volumeClaimTemplates"), List.of(template))));
    }

    @Test
    void each_pod_of_a_stateful_set_has_a_volume_of_its_own() {
        assertThat(volume(statefulSet())).containsEntry("kind", "local").doesNotContainKey("shared");
    }

    @Test
    void a_stateful_set_adopts_a_claim_that_was_created_for_it() {
        compiled.create(
                CLAIM, "metadata: {name: v-web-0}, spec: {volumeName: old, resources: {requests: {storage: 3Gi}}}");

        assertThat(volume(statefulSet())).containsEntry("source", "old").containsEntry("sizeMiB", 3072L);
    }

    @Test
    void a_stateful_set_leaves_the_claims_of_one_with_a_longer_name_alone() {
        compiled.create(CLAIM, "metadata: {name: v-web-1-0}, spec: {volumeName: other}");

        assertThat(volume(statefulSet()).text("source")).isNotEqualTo("other");
    }

    @Test
    void a_stateful_set_does_not_start_empty_beside_a_claim_of_another_class() {
        compiled.create(CLAIM, "metadata: {name: v-web-0}, spec: {storageClassName: replicated}");

        assertThat(Compiled.obstacle(statefulSet())).contains("\"v-web-0\" has another class");
    }
}
