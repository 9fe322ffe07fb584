package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.created;
import static network.mycelium.kubernetes.core.schema.Samples.minimal;
import static network.mycelium.kubernetes.core.schema.Samples.stored;
import static network.mycelium.kubernetes.core.schema.Samples.summary;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What an update may change, by the API reference.
class UpdateValidationTest {
    /// @param before and `change` are merge patches
    private static String errorsOf(Kind kind, String before, String change) {
        JsonObject old = created(changed(minimal(kind), before));
        JsonObject next = ObjectRules.withGenerated(kind, stored(changed(old, change)), Optional.of(old));
        return summary(ObjectRules.validate(kind, next, Optional.of(old)));
    }

    private static String errorsOfSpec(Kind kind, String before, String change) {
        return errorsOf(kind, "spec: {" + before + "}", "spec: {" + change + "}")
                .replace(" spec.", " ");
    }

    @ParameterizedTest
    @CsvSource({"DEPLOYMENT, Invalid selector", "DAEMON_SET, Invalid selector", "STATEFUL_SET, Forbidden spec"})
    void a_selector_cannot_change(Kind kind, String expected) {
        assertThat(errorsOfSpec(kind, "", "selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}}"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            replicas: 5                                                | ``
            minReadySeconds: 5, revisionHistoryLimit: 1                | ``
            template: {spec: {hostname: a}}                            | ``
            updateStrategy: {rollingUpdate: {partition: 1}}            | ``
            persistentVolumeClaimRetentionPolicy: {whenScaled: Delete} | ``
            serviceName: other                                         | Forbidden spec
            podManagementPolicy: Parallel                              | Forbidden spec
            """)
    void a_stateful_set_keeps_what_gives_its_pods_their_identity(String change, String expected) {
        assertThat(errorsOfSpec(Kind.STATEFUL_SET, "", change)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                      | parallelism: 2, suspend: true, ttlSecondsAfterFinished: 1 | ``
            ``                      | completions: 2                                            | Invalid completions
            ``                      | completionMode: Indexed                                   | Invalid completionMode
            completionMode: Indexed | completions: 2                                            | Invalid completions
            completionMode: Indexed | completions: 2, parallelism: 2                            | ``
            ``                      | template: {spec: {containers: [{name: a, image: b}]}}     | Invalid template
            ``                      | template: {spec: {nodeSelector: {a: b}}}                  | Invalid template
            suspend: true           | template: {spec: {nodeSelector: {a: b}}}                  | ``
            suspend: true           | template: {spec: {containers: [{name: a, image: b}]}}     | Invalid template
            """)
    void a_job_keeps_its_work_and_is_placed_again_only_before_it_starts(String before, String change, String expected) {
        assertThat(errorsOfSpec(Kind.JOB, before, change)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            `` | containers: [{name: a, image: b}]                          | ``
            `` | containers: [{name: a, image: a, args: [b]}] | Forbidden spec
            `` | containers: [{name: a, image: a}, {name: b, image: b}] | Forbidden containers
            `` | hostname: a | Forbidden spec
            `` | activeDeadlineSeconds: 9 | ``
            activeDeadlineSeconds: 9 | activeDeadlineSeconds: 8 | ``
            activeDeadlineSeconds: 9 | activeDeadlineSeconds: 10 | Invalid activeDeadlineSeconds
            activeDeadlineSeconds: 9 | activeDeadlineSeconds: null | Invalid activeDeadlineSeconds
            tolerations: [{key: a}] | tolerations: [{key: b}, {key: a}] | ``
            tolerations: [{key: a}] | tolerations: [{key: b}] | Forbidden tolerations
            schedulingGates: [{name: a}] | schedulingGates: null | ``
            `` | schedulingGates: [{name: a}] | Forbidden schedulingGates
            """)
    void a_pod_changes_only_its_images_and_what_limits_or_frees_it(String before, String change, String expected) {
        assertThat(errorsOfSpec(Kind.POD, before, change)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            clusterIP: 10.96.0.1 | clusterIP: 10.96.0.2 | Invalid clusterIPs[0]
            clusterIP: 10.96.0.1 | clusterIP: None | Invalid clusterIPs[0]
            clusterIP: 10.96.0.1 | type: ExternalName, externalName: a | ``
            clusterIP: 10.96.0.1 | type: LoadBalancer | ``
            type: LoadBalancer, ports: [{port: 1, nodePort: 30000}] | type: ClusterIP | ``
            type: LoadBalancer, ports: [{port: 1, nodePort: 30000}] | type: NodePort | ``
            type: ExternalName, externalName: a | type: ClusterIP, clusterIP: None | ``
            """)
    void a_service_changes_its_type_but_not_its_address(String before, String change, String expected) {
        assertThat(errorsOfSpec(Kind.SERVICE, before, change)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Bound   | resources: {requests: {storage: 3Gi}}          | ``
            Pending | resources: {requests: {storage: 3Gi}}          | Forbidden spec
            Pending | resources: {requests: {storage: '2147483648'}} | ``
            Bound   | resources: {requests: {storage: 1Gi}}          | Forbidden spec.resources.requests.storage
            Bound   | accessModes: [ReadWriteMany]                   | Forbidden spec
            Bound   | storageClassName: replicated                   | Forbidden spec
            Pending | volumeName: a                                  | ``
            """)
    void a_claim_only_grows_and_only_once_it_is_bound(String phase, String change, String expected) {
        String before = "spec: {storageClassName: local}, status: {phase: %s, capacity: {storage: 2Gi}}";

        assertThat(errorsOf(Kind.PERSISTENT_VOLUME_CLAIM, before.formatted(phase), "spec: {" + change + "}"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            false | data: {a: c}, immutable: true | ``
            true  | data: {a: c}                  | Forbidden data
            true  | binaryData: {b: Yg==}         | Forbidden binaryData
            true  | immutable: false              | Forbidden immutable
            true  | immutable: null               | Forbidden immutable
            true  | metadata: {labels: {a: b}}    | ``
            """)
    void an_immutable_config_map_changes_only_its_metadata(boolean isImmutable, String change, String expected) {
        assertThat(errorsOf(Kind.CONFIG_MAP, "data: {a: b}, immutable: " + isImmutable, change))
                .isEqualTo(expected);
    }

    @Test
    void a_binding_keeps_its_role() {
        assertThat(errorsOf(Kind.ROLE_BINDING, "", "roleRef: {name: b}")).isEqualTo("Invalid roleRef");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"[] | ''", "[a.org/a] | ''", "[a.org/a, a.org/b] | Forbidden metadata.finalizers"})
    void a_deleted_object_gets_no_new_finalizer(String finalizers, String expected) {
        String before = "metadata: {deletionTimestamp: '2030-01-01T00:00:00Z', finalizers: [a.org/a]}";

        assertThat(errorsOf(Kind.SECRET, before, "metadata: {finalizers: " + finalizers + "}"))
                .isEqualTo(expected);
    }

    @Test
    void an_object_that_breaks_a_newer_rule_can_still_lose_its_finalizer() {
        assertThat(errorsOf(
                        Kind.DEPLOYMENT,
                        "metadata: {finalizers: [a.org/a]}, spec: {replicas: -1}",
                        "metadata: {finalizers: null}"))
                .isEmpty();
    }
}
