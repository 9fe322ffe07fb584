package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.workload.SimulatedCluster.workload;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.mycelium.kubernetes.core.object.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What claims, `emptyDir` and `hostPath` become.
class PodVolumesTest {
    private static final String CLAIMS =
            "volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], %sresources: {requests: {storage: 1500Mi}}}}]";
    private static final String MOUNT = "volumeMounts: [{name: data, mountPath: /data}]";

    private final SimulatedCluster cluster = new SimulatedCluster();

    private String source(Kind kind, String name) {
        return cluster.signed(kind, name).children("volumes").getFirst().text("source");
    }

    @Test
    void a_local_claim_requests_its_size_and_shows_the_true_one() {
        cluster.apply(workload("StatefulSet", "db", "replicas: 2, " + CLAIMS.formatted(""), "", MOUNT));
        cluster.settle();
        assertThat(cluster.signed(Kind.STATEFUL_SET, "db").children("volumes").getFirst())
                .containsEntry("sizeMiB", 1500L);

        String source = source(Kind.STATEFUL_SET, "db");
        cluster.natives.volumeSizes.putAll(Map.of(source + "/0", 10L << 30, source + "/1", 1500L << 20));
        cluster.settle();

        assertThat(cluster.store.list(Kind.PERSISTENT_VOLUME_CLAIM, ""))
                .extracting(claim -> claim.text("status", "capacity", "storage"))
                .containsExactly("10Gi", "1500Mi");
    }

    @ParameterizedTest
    @CsvSource({"'{}', true", "'{medium: Memory}', false"})
    void an_empty_dir_is_on_disk_unless_it_asks_for_memory(String emptyDir, boolean isOnDisk) {
        cluster.apply(
                workload("Deployment", "web", "", "volumes: [{name: data, emptyDir: %s}]".formatted(emptyDir), MOUNT));
        cluster.settle();
        assertThat(cluster.signed(Kind.DEPLOYMENT, "web")
                        .children("volumes")
                        .getFirst()
                        .isTrue("onDisk"))
                .isEqualTo(isOnDisk);
    }

    @Test
    void a_pod_can_say_that_all_nodes_share_a_host_path() {
        cluster.apply("""
                kind: Pod
                metadata: {name: web, annotations: {volumes.mycelium.network/nopin: "other, nfs"}}
                spec:
                  containers: [{name: a, image: a, volumeMounts: [{name: nfs, mountPath: /a}, {name: own, mountPath: /b}]}]
                  volumes: [{name: nfs, hostPath: {path: /mnt/nfs}}, {name: own, hostPath: {path: /srv}}]
                """);
        cluster.settle();
        assertThat(cluster.signed(Kind.POD, "web").children("volumes"))
                .extracting(volume -> volume.get("pin"))
                .containsExactly(false, null);
    }

    @Test
    void a_pod_with_two_claims_ties_them_for_the_workloads_that_mount_one() {
        for (String name : List.of("a", "b", "c")) {
            cluster.apply("""
                    kind: PersistentVolumeClaim
                    metadata: {name: %s}
                    spec: {volumeName: %1$s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                    """.formatted(name));
            String volumes = "volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}]".formatted(name);
            cluster.apply(workload("Deployment", name, "", volumes, MOUNT));
        }
        cluster.apply(workload(
                "Deployment",
                "both",
                "",
                "volumes: [{name: data, persistentVolumeClaim: {claimName: a}}, {name: more, persistentVolumeClaim: {claimName: b}}]",
                MOUNT));
        cluster.settle();

        assertThat(cluster.signed(Kind.DEPLOYMENT, "b").texts("x-kubernetes", "tied"))
                .containsExactly("a");
        assertThat(cluster.signed(Kind.DEPLOYMENT, "c").texts("x-kubernetes", "tied"))
                .isEmpty();
    }
}
