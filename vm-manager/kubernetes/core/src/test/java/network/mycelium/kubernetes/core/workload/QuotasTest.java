package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.withSpec;
import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.workload.compile.Quotas;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The page "Resource Quotas" of the Kubernetes documentation. A workload counts with all its replicas.
class QuotasTest {
    private static final String RESOURCES = "resources: {requests: {cpu: 100m}, limits: {cpu: 1, memory: 1Gi}}";

    private final Compiled compiled = new Compiled();

    private JsonObject quota(String hard) {
        return compiled.create(withSpec(Kind.RESOURCE_QUOTA, "hard: {" + hard + "}"));
    }

    private String used(String resource) {
        return new Quotas(compiled.cluster.store, "default")
                .status(quota(resource + ": 1P"))
                .text("used", resource);
    }

    private JsonObject create(Kind kind, String spec) {
        return compiled.create(changed(Compiled.workload(kind, "", RESOURCES), "spec: {" + spec + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DEPLOYMENT | replicas: 3                    | pods                   | 3
            DEPLOYMENT | replicas: 3                    | cpu                    | 300m
            DEPLOYMENT | replicas: 3                    | limits.cpu             | 3
            DEPLOYMENT | replicas: 3                    | requests.memory        | 3Gi
            DEPLOYMENT | replicas: 0                    | limits.memory          | 0
            DEPLOYMENT | replicas: 3                    | count/deployments.apps | 1
            POD        | ``                             | pods                   | 1
            JOB        | parallelism: 2, completions: 9 | pods                   | 2
            JOB        | parallelism: 9, completions: 2 | pods                   | 2
            JOB        | suspend: true                  | pods                   | 0
            CRON_JOB   | ``                             | limits.cpu             | 1
            CRON_JOB   | suspend: true                  | limits.cpu             | 0
            """)
    void a_workload_uses_what_its_concurrent_pods_use(Kind kind, String spec, String resource, String amount) {
        create(kind, spec);

        assertThat(used(resource)).isEqualTo(amount);
    }

    /// The main container has 1 CPU.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            null   | 500m | 1
            null   | 3    | 3
            Always | 500m | 2
            """)
    void init_containers_count_one_at_a_time_and_sidecars_together(String restart, String cpu, String amount) {
        String init = "image: a, restartPolicy: %s, resources: {limits: {cpu: %s}}".formatted(restart, cpu);
        compiled.deployment("initContainers: [{name: b, %s}, {name: c, %1$s}]".formatted(init), RESOURCES);

        assertThat(used("limits.cpu")).isEqualTo(amount);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SERVICE | `` | services | 1
            SERVICE | `` | services.nodeports | 0
            SERVICE | type: NodePort, ports: [{name: a, port: 1}, {name: b, port: 2}] | services.nodeports | 2
            SERVICE | type: NodePort | services.loadbalancers | 0
            SERVICE | type: LoadBalancer | services.loadbalancers | 1
            SERVICE | type: LoadBalancer | services.nodeports | 1
            PERSISTENT_VOLUME_CLAIM | `` | requests.storage | 2Gi
            PERSISTENT_VOLUME_CLAIM | `` | persistentvolumeclaims | 1
            """)
    void services_and_claims_use_their_own_resources(Kind kind, String spec, String resource, String amount) {
        compiled.create(withSpec(kind, spec));

        assertThat(used(resource)).isEqualTo(amount);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void the_claims_of_a_stateful_set_count_once_whether_they_exist_or_not(boolean exist) {
        create(Kind.STATEFUL_SET, """
                replicas: 3, volumeClaimTemplates: [{metadata: {name: v},
                  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]""");
        if (exist) {
            compiled.cluster.settle();
        }

        assertThat(used("requests.storage")).isEqualTo("3Gi");
    }

    @Test
    void a_daemon_set_counts_on_every_node_and_its_pods_do_not_count_again() {
        create(Kind.DAEMON_SET, "");

        compiled.cluster.settle();

        assertThat(used("pods"))
                .isEqualTo(String.valueOf(compiled.cluster.natives.nodes().size()));
    }

    @Test
    void a_finished_job_uses_nothing() {
        create(Kind.JOB, "");

        compiled.cluster.settle();

        assertThat(used("limits.memory")).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pods: 3", "cpu: 0.3", "limits.cpu: 3", "memory: 3072Mi"})
    void a_namespace_grows_exactly_to_its_quota(String hard) {
        quota(hard);
        create(Kind.DEPLOYMENT, "replicas: 3");

        assertRefused(403, "exceeded quota", () -> compiled.patch(Kind.DEPLOYMENT, "spec: {replicas: 4}"));
    }

    @Test
    void a_namespace_above_its_quota_can_shrink_step_by_step() {
        create(Kind.DEPLOYMENT, "replicas: 5");
        quota("pods: 1");

        assertThat(compiled.patch(Kind.DEPLOYMENT, "spec: {replicas: 4}").number("spec", "replicas"))
                .isEqualTo(4);
    }

    @Test
    void resuming_a_job_needs_its_quota() {
        quota("pods: 0");
        create(Kind.JOB, "suspend: true");

        assertRefused(403, "exceeded quota", () -> compiled.patch(Kind.JOB, "spec: {suspend: false}"));
    }

    @Test
    void the_strictest_of_several_quotas_applies() {
        quota("secrets: 9");
        compiled.create(Kind.RESOURCE_QUOTA, "metadata: {name: z}, spec: {hard: {count/secrets: 0}}");

        assertRefused(403, "exceeded quota: z", () -> compiled.create(Kind.SECRET, ""));
    }

    @Test
    void every_init_container_has_to_state_a_limited_resource() {
        quota("requests.cpu: 9");

        assertRefused(
                403,
                "must specify requests.cpu for: b",
                () -> compiled.deployment("initContainers: [{name: b, image: b}]", RESOURCES));
    }

    @ParameterizedTest
    @ValueSource(strings = {"requests.ephemeral-storage", "requests.example.com/gpu", "count/replicasets.apps"})
    void a_quota_that_would_not_be_enforced_is_refused(String resource) {
        assertRefused(422, "does not count this resource", () -> quota(resource + ": 1"));
    }
}
