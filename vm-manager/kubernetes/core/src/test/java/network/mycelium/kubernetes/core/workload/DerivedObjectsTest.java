package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.at;
import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.fields;
import static network.mycelium.kubernetes.core.workload.SimulatedCluster.condition;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.LabelSelector;
import network.mycelium.kubernetes.core.object.Metadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The ReplicaSets, Pods, Jobs and Endpoints that clients of Kubernetes expect beside a workload.
class DerivedObjectsTest {
    private final Compiled compiled = new Compiled();
    private final SimulatedCluster cluster = compiled.cluster;

    private void rollOut(Kind kind, String... versions) {
        for (String version : versions) {
            compiled.patch(kind, "spec: {template: {metadata: {annotations: {version: %s}}}}".formatted(version));
            cluster.settle();
        }
    }

    /// `REVISION:VERSION:REPLICAS` of each ReplicaSet.
    private List<String> history() {
        return cluster.store.list(Kind.REPLICA_SET, "").stream()
                .map(set -> "%s:%s:%d"
                        .formatted(
                                Annotations.of(set, "deployment.kubernetes.io/revision"),
                                Annotations.of(set.child("spec", "template"), "version"),
                                set.number("spec", "replicas")))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            10 | a b c | 1:a:0 2:b:0 3:c:1
            10 | a b a | 2:b:0 3:a:1
            1  | a b c | 2:b:0 3:c:1
            0  | a b   | 2:b:1
            """)
    void the_history_has_each_template_once_within_its_limit(int limit, String versions, String expected) {
        compiled.spec(Kind.DEPLOYMENT, "revisionHistoryLimit: " + limit);

        rollOut(Kind.DEPLOYMENT, versions.split(" "));

        assertThat(history()).containsExactly(expected.split(" "));
    }

    @Test
    void a_paused_deployment_scales_but_keeps_its_template() {
        compiled.spec(Kind.DEPLOYMENT, "");
        rollOut(Kind.DEPLOYMENT, "a");

        compiled.patch(Kind.DEPLOYMENT, "spec: {paused: true, replicas: 2}");
        rollOut(Kind.DEPLOYMENT, "b");

        assertThat(history()).containsExactly("1:a:2");
    }

    @Test
    void a_resumed_deployment_rolls_out_only_its_last_template() {
        compiled.spec(Kind.DEPLOYMENT, "");
        rollOut(Kind.DEPLOYMENT, "a");
        compiled.patch(Kind.DEPLOYMENT, "spec: {paused: true}");
        rollOut(Kind.DEPLOYMENT, "b", "c");

        compiled.patch(Kind.DEPLOYMENT, "spec: {paused: false}");
        cluster.settle();

        assertThat(history()).containsExactly("1:a:0", "2:c:1");
    }

    /// A percentage of unavailable pods is rounded down.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            strategy: {rollingUpdate: {maxUnavailable: 0}}   | 5
            strategy: {rollingUpdate: {maxUnavailable: 2}}   | 3
            strategy: {rollingUpdate: {maxUnavailable: 39%}} | 4
            strategy: {rollingUpdate: {maxUnavailable: 40%}} | 3
            strategy: {type: Recreate}                       | 5
            """)
    void a_deployment_is_available_with_all_pods_but_those_that_may_be_unavailable(String strategy, int least) {
        compiled.spec(Kind.DEPLOYMENT, "replicas: 5, " + strategy);

        for (int ready = 0; ready <= 5; ready++) {
            cluster.pass();
            cluster.pass();
            JsonObject web = cluster.get(Kind.DEPLOYMENT, "web");
            assertThat(web.number("status", "readyReplicas")).isEqualTo(ready);
            assertThat(condition(web, "Available").text("status")).isEqualTo(ready >= least ? "True" : "False");
            cluster.natives.advance(cluster.now);
        }
    }

    @ParameterizedTest
    @CsvSource({"DEPLOYMENT, ReplicaSet", "STATEFUL_SET, StatefulSet", "DAEMON_SET, DaemonSet", "JOB, Job"})
    void a_pod_names_a_controller_that_exists_and_selects_it(Kind kind, String owner) {
        compiled.spec(kind, "");

        cluster.settle();

        assertThat(cluster.store.list(Kind.POD, "")).isNotEmpty().allSatisfy(pod -> {
            JsonObject reference = Metadata.owners(pod).getFirst();
            JsonObject controller = cluster.get(Kind.of(reference).orElseThrow(), reference.text("name"));
            assertThat(reference).containsEntry("kind", owner).containsEntry("uid", Metadata.uid(controller));
            assertThat(LabelSelector.of(controller.child("spec", "selector")).matches(Metadata.labels(pod)))
                    .isTrue();
        });
    }

    @Test
    void the_pod_of_a_stateful_set_has_its_ordinal_in_its_labels_and_its_host_name() {
        compiled.spec(Kind.STATEFUL_SET, "replicas: 2, serviceName: db");

        cluster.settle();

        JsonObject pod = cluster.get(Kind.POD, "web-1");
        assertThat(pod.child("spec")).containsEntry("hostname", "web-1").containsEntry("subdomain", "db");
        assertThat(Metadata.labels(pod))
                .containsEntry("statefulset.kubernetes.io/pod-name", "web-1")
                .containsEntry("apps.kubernetes.io/pod-index", "1");
    }

    @ParameterizedTest
    @CsvSource({"OrderedReady, 1", "Parallel, 3"})
    void an_ordered_stateful_set_starts_no_pod_after_one_that_is_not_ready(String policy, int pods) {
        compiled.create(changed(
                Compiled.workload(Kind.STATEFUL_SET, "", "image: broken"),
                "spec: {replicas: 3, podManagementPolicy: %s}".formatted(policy)));

        cluster.settle();

        assertThat(cluster.names(Kind.POD)).hasSize(pods);
    }

    @ParameterizedTest
    @CsvSource({"nginx, addresses", "broken, notReadyAddresses"})
    void endpoints_list_a_pod_by_its_readiness(String image, String list) {
        compiled.deployment("", "image: " + image);
        compiled.spec(Kind.SERVICE, "");

        cluster.settle();

        JsonObject subset =
                cluster.get(Kind.ENDPOINTS, "web").children("subsets").getFirst();
        assertThat(subset).containsOnlyKeys("ports", list);
        assertThat(at(subset, list + ".0.ip"))
                .isEqualTo(cluster.store.list(Kind.POD, "").getFirst().text("status", "podIP"));
    }

    @ParameterizedTest
    @CsvSource({"nginx, Succeeded, 0", "broken, Failed, 3"})
    void a_pod_that_never_restarts_ends_with_the_exit_code_of_its_container(String image, String phase, long code) {
        compiled.create(Compiled.workload(Kind.POD, "restartPolicy: Never", "image: " + image));

        cluster.settle();

        JsonObject pod = cluster.get(Kind.POD, "web");
        assertThat(pod.text("status", "phase")).isEqualTo(phase);
        assertThat(at(pod, "status.containerStatuses.0.state.terminated.exitCode"))
                .isEqualTo(code);
    }

    @Test
    void a_suspended_job_has_no_pod_and_completes_once_it_is_resumed() {
        compiled.spec(Kind.JOB, "suspend: true");
        cluster.settle();
        assertThat(cluster.names(Kind.POD)).isEmpty();

        compiled.patch(Kind.JOB, "spec: {suspend: false}");
        cluster.settle();

        assertThat(condition(cluster.get(Kind.JOB, "web"), "Complete").text("status"))
                .isEqualTo("True");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                       | web-3 web-4 web-5 web-6
            successfulJobsHistoryLimit: 0                            | web-4
            successfulJobsHistoryLimit: 1, failedJobsHistoryLimit: 2 | web-2 web-4 web-6
            """)
    void a_cron_job_keeps_its_last_successes_and_failures_separately(String limits, String jobs) {
        String instance = compiled.spec(Kind.CRON_JOB, limits).instance();
        cluster.settle();

        for (int exit : List.of(0, 1, 0, 1, 0, 0)) {
            cluster.natives.begin(instance, cluster.now);
            cluster.natives.end(instance, exit, cluster.now);
            cluster.pass();
        }

        assertThat(cluster.names(Kind.JOB)).containsExactly(jobs.split(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "metadata: {labels: {a: b}}",
                "metadata: {annotations: {a: b}}",
                "spec: {activeDeadlineSeconds: 1}"
            })
    void the_pod_of_a_workload_cannot_be_edited(String change) {
        compiled.spec(Kind.STATEFUL_SET, "");
        cluster.settle();

        assertRefused(
                403,
                "derives it from its workload",
                () -> cluster.patch(Kind.POD, "web-0", fields(change).toString()));
    }
}
