package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.object.JsonObject.object;
import static network.mycelium.kubernetes.core.workload.SimulatedCluster.condition;
import static network.mycelium.kubernetes.core.workload.SimulatedCluster.instance;
import static network.mycelium.kubernetes.core.workload.SimulatedCluster.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import network.mycelium.kubernetes.core.api.DeleteOptions;
import network.mycelium.kubernetes.core.api.GarbageCollector;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The life cycles of workloads and claims.
class WorkloadStatusTest {
    private static final String CLAIMS =
            "volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], %sresources: {requests: {storage: 1500Mi}}}}]";
    private static final String MOUNT = "volumeMounts: [{name: data, mountPath: /data}]";

    private final SimulatedCluster cluster = new SimulatedCluster();

    private void deploy(String spec, String container) {
        cluster.apply(workload("Deployment", "web", spec, "", container));
        cluster.settle();
    }

    private JsonObject pod() {
        return cluster.store.list(Kind.POD, "").getFirst();
    }

    private JsonObject waiting() {
        return pod().children("status", "containerStatuses").getFirst().child("state", "waiting");
    }

    private String lastEnd() {
        return pod().children("status", "containerStatuses").getFirst().text("lastState", "terminated", "finishedAt");
    }

    private String source(Kind kind, String name) {
        return cluster.signed(kind, name).children("volumes").getFirst().text("source");
    }

    @Test
    void a_settled_network_writes_and_signs_nothing() {
        cluster.apply(workload("StatefulSet", "db", "replicas: 2, " + CLAIMS.formatted(""), "", MOUNT));
        cluster.apply(workload("Job", "once", "", "restartPolicy: Never", ""));
        cluster.apply("kind: Service\nmetadata: {name: web}\nspec: {selector: {app: web}, ports: [{port: 80}]}\n");
        cluster.apply("kind: Pod\nmetadata: {name: own}\nspec: {containers: [{name: a, image: broken}]}\n");
        deploy("replicas: 3", "env: [{name: A, value: b}]");
        cluster.settle();
        long revision = cluster.store.revision();
        List<String> log = List.copyOf(cluster.natives.log);

        cluster.settle();
        cluster.failOver(Runnable::run);
        cluster.settle();

        assertThat(cluster.store.revision()).isEqualTo(revision);
        assertThat(cluster.natives.log).isEqualTo(log);
    }

    @Test
    void scaling_keeps_the_image_and_a_restart_resolves_it_again() {
        deploy("", "");
        cluster.natives.digest = "2".repeat(64);
        deploy("replicas: 3", "");
        assertThat(cluster.signed(Kind.DEPLOYMENT, "web").text("image")).endsWith("1111");
        assertThat(cluster.get(Kind.DEPLOYMENT, "web").number("status", "availableReplicas"))
                .isEqualTo(3);

        cluster.patch(
                Kind.DEPLOYMENT,
                "web",
                "{\"spec\": {\"template\": {\"metadata\": {\"annotations\": {\"restartedAt\": \"now\"}}}}}");
        cluster.settle();

        assertThat(cluster.signed(Kind.DEPLOYMENT, "web").text("image")).endsWith("2222");
    }

    @Test
    void a_pod_waits_for_its_config_map_and_says_so() {
        deploy("", "envFrom: [{configMapRef: {name: settings}}]");
        assertThat(cluster.natives.log).isEmpty();
        assertThat(waiting())
                .isEqualTo(
                        object("reason", "CreateContainerConfigError", "message", "configmap \"settings\" not found"));
        assertThat(cluster.events()).contains("CreateContainerConfigError: configmap \"settings\" not found");

        cluster.apply("kind: ConfigMap\nmetadata: {name: settings}\ndata: {A: b}\n");
        cluster.settle();
        assertThat(condition(pod(), "Ready").text("status")).isEqualTo("True");

        cluster.delete(Kind.CONFIG_MAP, "settings");
        cluster.now = cluster.now.plusSeconds(600);
        cluster.settle();
        assertThat(condition(pod(), "Ready").text("status")).isEqualTo("True");
        assertThat(cluster.natives.values.values()).containsExactly("{\"A\":\"b\"}");
    }

    @Test
    void failing_images_are_reported_and_the_old_pods_stay() {
        deploy("", "image: missing");
        assertThat(waiting().text("reason")).isEqualTo("ErrImagePull");
        deploy("", "image: broken");
        assertThat(waiting().text("reason")).isEqualTo("CrashLoopBackOff");
        String ended = lastEnd();
        cluster.now = cluster.now.plusSeconds(600);
        cluster.pass();
        assertThat(lastEnd()).isNotEmpty().isEqualTo(ended);
        assertThat(condition(cluster.get(Kind.DEPLOYMENT, "web"), "Progressing").text("message"))
                .contains("timed out");

        deploy("", "image: nginx");
        deploy("", "image: 'broken:2'");
        int signatures = cluster.natives.log.size();
        cluster.settle();

        JsonObject deployment = cluster.get(Kind.DEPLOYMENT, "web");
        assertThat(condition(deployment, "Progressing").text("reason")).isEqualTo("ProgressDeadlineExceeded");
        assertThat(condition(deployment, "Available").text("status")).isEqualTo("True");
        assertThat(pod().children("spec", "containers").getFirst().text("image"))
                .isEqualTo("nginx");
        assertThat(cluster.natives.log).hasSize(signatures);
    }

    @Test
    void recreate_never_runs_two_templates_at_once() {
        deploy("replicas: 2, strategy: {type: Recreate}", "");
        cluster.apply(workload("Deployment", "web", "replicas: 2, strategy: {type: Recreate}", "", "image: 'nginx:2'"));
        cluster.settle();
        assertThat(cluster.names(Kind.POD)).hasSize(2);
        assertThat(cluster.natives.replicas.get(instance(Kind.DEPLOYMENT, "web")))
                .isEmpty();

        cluster.now = cluster.now.plusSeconds(30);
        cluster.settle();

        assertThat(condition(cluster.get(Kind.DEPLOYMENT, "web"), "Progressing").text("reason"))
                .isEqualTo("NewReplicaSetAvailable");
    }

    @Test
    void deleting_a_pod_restarts_its_replica_once() {
        deploy("", "");
        JsonObject before = pod();
        cluster.delete(Kind.POD, Metadata.name(before));
        cluster.settle();

        assertThat(cluster.natives.restarted)
                .containsExactly(PodReplicas.selector(before).orElseThrow());
        assertThat(Metadata.uid(pod())).isNotEqualTo(Metadata.uid(before));
        assertThat(Metadata.isTerminating(pod())).isFalse();
    }

    @Test
    void a_namespace_that_is_deleted_object_by_object_restarts_nothing() {
        GarbageCollector.ensureNamespace(cluster.writes, "shop");
        cluster.apply(SimulatedCluster.workload("Deployment", "web", "", "", "")
                .replace("metadata: {name: web}", "metadata: {name: web, namespace: shop}"));
        cluster.settle();
        JsonObject pod = cluster.store.list(Kind.POD, "shop").getFirst();

        // The collector has come as far as the Pods.
        cluster.isCollecting = false;
        cluster.api.delete(ObjectKey.ofNamespace("shop"), DeleteOptions.BACKGROUND);
        cluster.api.delete(ObjectKey.of(pod), DeleteOptions.BACKGROUND);
        cluster.settle();

        assertThat(cluster.natives.restarted).isEmpty();
        assertThat(cluster.natives.signed).isEmpty();
        cluster.isCollecting = true;
        cluster.settle();
        assertThat(cluster.names(Kind.NAMESPACE)).doesNotContain("shop");
    }

    @Test
    void deleting_a_workload_removes_all_that_it_had() {
        deploy("replicas: 2", "env: [{name: A, value: b}]");
        cluster.delete(Kind.DEPLOYMENT, "web");
        cluster.settle();
        cluster.now = cluster.now.plusSeconds(180);
        cluster.settle();

        assertThat(cluster.natives.signed).isEmpty();
        assertThat(cluster.natives.values).isEmpty();
        assertThat(cluster.natives.restarted).isEmpty();
        assertThat(cluster.names(Kind.POD)).isEmpty();
        assertThat(cluster.names(Kind.REPLICA_SET)).isEmpty();
    }

    @Test
    void a_stateful_set_starts_in_order_and_keeps_its_volumes_until_its_claims_are_deleted() {
        String set = workload("StatefulSet", "db", "replicas: 3, " + CLAIMS.formatted(""), "", MOUNT);
        cluster.apply(set);
        cluster.pass();
        cluster.pass();
        assertThat(cluster.names(Kind.POD)).containsExactly("db-0");
        cluster.settle();
        String source = source(Kind.STATEFUL_SET, "db");
        assertThat(cluster.names(Kind.POD)).containsExactly("db-0", "db-1", "db-2");
        assertThat(cluster.get(Kind.PERSISTENT_VOLUME_CLAIM, "data-db-2").text("status", "phase"))
                .isEqualTo("Bound");
        assertThatThrownBy(() -> cluster.delete(Kind.PERSISTENT_VOLUME_CLAIM, "data-db-0"))
                .hasMessageContaining("StatefulSet/db still has");

        cluster.delete(Kind.STATEFUL_SET, "db");
        cluster.apply(set);
        cluster.settle();
        assertThat(source(Kind.STATEFUL_SET, "db")).isEqualTo(source);

        cluster.delete(Kind.STATEFUL_SET, "db");
        cluster.names(Kind.PERSISTENT_VOLUME_CLAIM).forEach(name -> cluster.delete(Kind.PERSISTENT_VOLUME_CLAIM, name));
        cluster.apply(set);
        cluster.settle();
        assertThat(source(Kind.STATEFUL_SET, "db")).isNotEqualTo(source);
    }

    @Test
    void a_replicated_claim_is_pending_while_the_network_refuses_its_volume() {
        cluster.natives.refusesReplicated = true;
        cluster.apply(workload("StatefulSet", "db", CLAIMS.formatted("storageClassName: replicated, "), "", MOUNT));
        cluster.settle();
        JsonObject claim = cluster.get(Kind.PERSISTENT_VOLUME_CLAIM, "data-db-0");
        assertThat(claim.text("status", "phase")).isEqualTo("Pending");
        assertThat(condition(claim, "ProvisioningFailed").text("message")).startsWith("volumes[0].kind");

        cluster.natives.refusesReplicated = false;
        cluster.settle();

        assertThat(cluster.get(Kind.PERSISTENT_VOLUME_CLAIM, "data-db-0").text("status", "capacity", "storage"))
                .isEqualTo("2Gi");
        assertThat(cluster.signed(Kind.STATEFUL_SET, "db").children("volumes").getFirst())
                .containsEntry("kind", "replicated")
                .containsEntry("sizeGiB", 2L);
    }

    @ParameterizedTest
    @CsvSource({"local, true", "replicated, false"})
    void only_a_local_claim_is_shared_between_workloads(String storageClass, boolean isShared) {
        cluster.apply("""
                kind: PersistentVolumeClaim
                metadata: {name: files}
                spec: {storageClassName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(storageClass));
        for (String name : List.of("b", "a")) {
            cluster.apply(workload(
                    "Deployment",
                    name,
                    "",
                    "volumes: [{name: data, persistentVolumeClaim: {claimName: files}}]",
                    MOUNT));
            cluster.settle();
        }

        assertThat(source(Kind.DEPLOYMENT, "b"))
                .isEqualTo(cluster.get(Kind.PERSISTENT_VOLUME_CLAIM, "files").text("spec", "volumeName"));
        assertThat(cluster.signed(Kind.DEPLOYMENT, "a").children("volumes"))
                .isEqualTo(isShared ? cluster.signed(Kind.DEPLOYMENT, "b").children("volumes") : List.of());
    }

    @Test
    void a_job_runs_once_for_each_object_and_expires() {
        cluster.apply(
                workload("Job", "check", "ttlSecondsAfterFinished: 100", "restartPolicy: Never", "image: broken"));
        cluster.settle();
        assertThat(condition(cluster.get(Kind.JOB, "check"), "Failed").text("reason"))
                .isEqualTo("BackoffLimitExceeded");
        assertThat(pod().children("status", "containerStatuses").getFirst().number("state", "terminated", "exitCode"))
                .isEqualTo(3);
        assertThatThrownBy(() -> cluster.patch(Kind.JOB, "check", "{\"spec\": {\"backoffLimit\": 9}}"))
                .hasMessageContaining("cannot change");

        cluster.natives.delete(instance(Kind.JOB, "check"));
        cluster.settle();
        assertThat(cluster.natives.signed).isEmpty();

        cluster.delete(Kind.JOB, "check");
        cluster.apply(workload("Job", "check", "ttlSecondsAfterFinished: 100", "restartPolicy: Never", ""));
        cluster.settle();
        assertThat(cluster.get(Kind.JOB, "check").number("status", "succeeded")).isEqualTo(1);

        cluster.now = cluster.now.plusSeconds(100);
        cluster.settle();
        assertThat(cluster.names(Kind.JOB)).isEmpty();
        assertThat(cluster.natives.signed).isEmpty();
    }

    @Test
    void a_native_deployment_appears_read_only() throws IOException {
        cluster.natives.apply(object("name", "cache", "image", "redis", "replicas", 2));
        cluster.settle();

        assertThat(cluster.get(Kind.DEPLOYMENT, "cache").number("status", "readyReplicas"))
                .isEqualTo(2);
        assertThat(cluster.names(Kind.POD)).containsExactly("cache-1", "cache-2");
        assertThatThrownBy(() -> cluster.patch(Kind.DEPLOYMENT, "cache", "{\"spec\": {\"replicas\": 0}}"))
                .hasMessageContaining("read-only");
        assertThatThrownBy(() -> cluster.delete(Kind.POD, "cache-1")).hasMessageContaining("read-only");
        assertThatThrownBy(() -> cluster.apply(
                        "kind: Service\nmetadata: {name: cache}\nspec: {selector: {a: b}, ports: [{port: 1}]}\n"))
                .hasMessageContaining("the native deployment cache has this name");
        assertThat(cluster.natives.log).containsExactly("apply cache");

        cluster.natives.delete("cache");
        cluster.settle();
        assertThat(cluster.names(Kind.DEPLOYMENT)).isEmpty();
        assertThat(cluster.names(Kind.POD)).isEmpty();
    }

    @Test
    void events_have_a_byte_limit_and_expire() {
        for (int i = 0; i < 300; i++) {
            cluster.writes.ensure(Kind.EVENT.newObject("default", "e" + i).with("message", "x".repeat(4000)));
        }
        cluster.pass();
        assertThat(cluster.store.list(Kind.EVENT, "").stream()
                        .mapToInt(event -> event.toBytes().length)
                        .sum())
                .isBetween(1_000_000, 1 << 20);
        assertThat(cluster.names(Kind.EVENT)).contains("e299").doesNotContain("e0");

        cluster.now = cluster.now.plusSeconds(3600);
        cluster.pass();
        assertThat(cluster.names(Kind.EVENT)).isEmpty();
    }

    @Test
    void the_restart_count_stays_while_the_node_does_not_respond() {
        deploy("", "image: broken");
        cluster.natives.silent = true;
        cluster.settle();
        assertThat(pod().children("status", "containerStatuses").getFirst().number("restartCount"))
                .isEqualTo(4);
    }
}
