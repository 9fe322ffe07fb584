package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.at;
import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.created;
import static network.mycelium.kubernetes.core.schema.Samples.minimal;
import static network.mycelium.kubernetes.core.schema.Samples.value;
import static network.mycelium.kubernetes.core.schema.Samples.withSpec;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The defaults of the API reference, and the form in which Kubernetes stores values.
class DefaultsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POD | restartPolicy | Always
            POD | terminationGracePeriodSeconds | 30
            POD | dnsPolicy | ClusterFirst
            POD | enableServiceLinks | true
            DEPLOYMENT | template.spec.enableServiceLinks | null
            DEPLOYMENT | replicas | 1
            DEPLOYMENT | revisionHistoryLimit | 10
            DEPLOYMENT | progressDeadlineSeconds | 600
            DEPLOYMENT | strategy | {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}
            DAEMON_SET | updateStrategy | {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
            STATEFUL_SET | updateStrategy | {type: RollingUpdate, rollingUpdate: {partition: 0}}
            STATEFUL_SET | podManagementPolicy | OrderedReady
            STATEFUL_SET | persistentVolumeClaimRetentionPolicy | {whenDeleted: Retain, whenScaled: Retain}
            JOB | backoffLimit | 6
            JOB | completions | 1
            JOB | completionMode | NonIndexed
            CRON_JOB | concurrencyPolicy | Allow
            CRON_JOB | successfulJobsHistoryLimit | 3
            CRON_JOB | failedJobsHistoryLimit | 1
            CRON_JOB | jobTemplate.spec.backoffLimit | null
            SERVICE | ports | [{port: 80, targetPort: 80, protocol: TCP}]
            SERVICE | ipFamilyPolicy | SingleStack
            SERVICE | internalTrafficPolicy | Cluster
            SERVICE | externalTrafficPolicy | null
            PERSISTENT_VOLUME_CLAIM | volumeMode | Filesystem
            NETWORK_POLICY | policyTypes | [Ingress]
            """)
    void an_omitted_field_gets_its_default(Kind kind, String path, String expected) {
        assertThat(at(created(minimal(kind)), "spec." + path)).isEqualTo(value(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DEPLOYMENT | replicas
            DEPLOYMENT | revisionHistoryLimit
            JOB        | backoffLimit
            JOB        | parallelism
            CRON_JOB   | successfulJobsHistoryLimit
            POD        | terminationGracePeriodSeconds
            """)
    void an_explicit_zero_is_not_replaced_by_the_default(Kind kind, String field) {
        assertThat(created(withSpec(kind, field + ": 0")).at("spec", field)).isEqualTo(0L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DEPLOYMENT | strategy: {type: Recreate} | strategy.rollingUpdate | null
            DEPLOYMENT | strategy: {rollingUpdate: {maxSurge: 0}} | strategy.rollingUpdate.maxUnavailable | 25%
            JOB | parallelism: 3 | completions | null
            JOB | completions: 3 | parallelism | 1
            POD | serviceAccount: a | serviceAccountName | a
            POD | serviceAccount: a, serviceAccountName: b | serviceAccount | b
            POD | volumes: [{name: v}] | volumes.0.emptyDir | {}
            POD | volumes: [{name: v, secret: {secretName: s}}] | volumes.0.secret.defaultMode | 0644
            POD | terminationGracePeriodSeconds: -5 | terminationGracePeriodSeconds | 1
            SERVICE | type: NodePort | externalTrafficPolicy | Cluster
            SERVICE | type: LoadBalancer | allocateLoadBalancerNodePorts | true
            SERVICE | type: ExternalName | ipFamilies | null
            SERVICE | clusterIP: None | clusterIPs | [None]
            SERVICE | sessionAffinity: ClientIP | sessionAffinityConfig.clientIP.timeoutSeconds | 10800
            NETWORK_POLICY | egress: [{}] | policyTypes | [Ingress, Egress]
            NETWORK_POLICY | egress: [] | policyTypes | [Ingress]
            NETWORK_POLICY | policyTypes: [Egress] | policyTypes | [Egress]
            """)
    void a_default_follows_from_other_fields(Kind kind, String spec, String path, String expected) {
        assertThat(at(created(withSpec(kind, spec)), "spec." + path)).isEqualTo(value(expected));
    }

    /// "Default image pull policy".
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            nginx               | Always
            nginx:latest        | Always
            nginx:1             | IfNotPresent
            nginx:latest-alpine | IfNotPresent
            host:5000/nginx     | Always
            host:5000/nginx:1   | IfNotPresent
            nginx@DIGEST        | IfNotPresent
            nginx:latest@DIGEST | Always
            """)
    void only_an_image_that_may_move_is_always_pulled(String image, String policy) {
        String reference = image.replace("DIGEST", "sha256:" + "0".repeat(64));
        JsonObject pod = withSpec(Kind.POD, "containers: [{name: a, image: '%s'}]".formatted(reference));

        assertThat(at(created(pod), "spec.containers.0.imagePullPolicy")).isEqualTo(policy);
    }

    /// "Pod Quality of Service Classes".
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                  | ``                            | BestEffort
            limits: {ephemeral-storage: 1Gi}                    | ``                            | BestEffort
            requests: {cpu: 1}                                  | ``                            | Burstable
            limits: {cpu: 1}                                    | limits: {cpu: 1}              | Burstable
            limits: {cpu: 1, memory: 1Gi}                       | limits: {cpu: 2, memory: 2Gi} | Guaranteed
            limits: {cpu: 1, memory: 1Gi}                       | ``                            | Burstable
            limits: {cpu: 1, memory: 1Gi}, requests: {cpu: 0.5} | limits: {cpu: 1, memory: 1Gi} | Burstable
            """)
    void the_quality_of_service_follows_from_all_containers(String main, String init, String expected) {
        JsonObject pod = withSpec(Kind.POD, """
                containers: [{name: a, image: a, resources: {%s}}],
                  initContainers: [{name: b, image: b, resources: {%s}}]""".formatted(main, init));

        assertThat(created(pod).text("status", "qosClass")).isEqualTo(expected);
    }

    @Test
    void string_data_is_encoded_and_wins_over_data() {
        JsonObject secret = created(changed(minimal(Kind.SECRET), "data: {a: YQ==, b: YQ==}, stringData: {b: b}"));

        assertThat(secret)
                .containsEntry("data", Map.of("a", "YQ==", "b", "Yg=="))
                .doesNotContainKey("stringData");
    }

    @Test
    void a_namespace_cannot_claim_the_name_label_of_another() {
        JsonObject namespace =
                changed(minimal(Kind.NAMESPACE), "metadata: {labels: {kubernetes.io/metadata.name: kube-system}}");

        assertThat(Metadata.labels(created(namespace))).containsEntry("kubernetes.io/metadata.name", "web");
    }

    /// The reference for `Quantity`: no fraction, the largest suffix that loses nothing, and thousandths rounded up.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1.5     | 1500m
            '.5'    | 500m
            '5.'    | '5'
            '+1'    | '1'
            1000m   | '1'
            12000   | 12k
            1500k   | 1500k
            1000M   | 1G
            1E      | 1E
            0.0001  | 1m
            1001u   | 2m
            1024    | '1024'
            1024Ki  | 1Mi
            1000Ki  | 1000Ki
            0.5Gi   | 512Mi
            0.5Ki   | '512'
            '129e6' | '129e6'
            '1.5e3' | '1500'
            0Gi     | '0'
            """)
    void an_amount_is_stored_in_its_canonical_form(String written, String canonical) {
        JsonObject quota = withSpec(Kind.RESOURCE_QUOTA, "hard: {cpu: " + written + "}");

        assertThat(at(created(quota), "spec.hard.cpu")).isEqualTo(value(canonical));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1K", "1ki", "1GB", "1gi", "1 Gi", "1,5", "1.2.3", "1Gi5", "1e", "--1", "0x10"})
    void a_text_that_is_no_quantity_is_a_bad_request(String text) {
        JsonObject quota = withSpec(Kind.RESOURCE_QUOTA, "hard: {cpu: '" + text + "'}");

        assertRefused(400, "spec.hard[cpu]: expected a quantity", () -> created(quota));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DEPLOYMENT | spec: {replicas: '3'}                        | spec.replicas
            DEPLOYMENT | spec: {replicas: 1.5}                        | spec.replicas
            DEPLOYMENT | spec: {replicas: 2147483648}                 | spec.replicas
            DEPLOYMENT | spec: {paused: 'true'}                       | spec.paused
            DEPLOYMENT | spec: {strategy: Recreate}                   | spec.strategy
            SERVICE    | spec: {ports: [80]}                          | spec.ports[0]
            SERVICE    | spec: {ports: [{port: 1, targetPort: true}]} | spec.ports[0].targetPort
            CONFIG_MAP | data: {port: 80}                             | data[port]
            SECRET     | data: {a: hunter2}                           | data[a]
            SECRET     | data: {a: 'hunter2!'}                        | data[a]
            SECRET     | metadata: {labels: {version: 1.2}}           | metadata.labels[version]
            LEASE      | spec: {renewTime: '2030-01-01'}              | spec.renewTime
            """)
    void a_value_of_another_type_is_a_bad_request_with_its_path(Kind kind, String change, String path) {
        assertRefused(400, " " + path + ": expected", () -> created(changed(minimal(kind), change)));
    }
}
