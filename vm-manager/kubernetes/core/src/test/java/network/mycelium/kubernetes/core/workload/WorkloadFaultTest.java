package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.workload.SimulatedCluster.condition;
import static network.mycelium.kubernetes.core.workload.SimulatedCluster.instance;
import static network.mycelium.kubernetes.core.workload.SimulatedCluster.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The signer under failures.
@Tag("slow")
class WorkloadFaultTest {
    private static final String WEB = instance(Kind.DEPLOYMENT, "web");

    private final SimulatedCluster cluster = new SimulatedCluster();

    private void write(int replicas, String tag) {
        cluster.apply(workload(
                "Deployment",
                "web",
                "replicas: " + replicas,
                "",
                "image: 'nginx:%1$s', env: [{name: TAG, value: v%1$s}]".formatted(tag)));
    }

    /// As `kubectl rollout status` decides it.
    private boolean isRolledOut() {
        JsonObject deployment = cluster.get(Kind.DEPLOYMENT, "web");
        JsonObject status = deployment.child("status");
        return status.number("observedGeneration") == Metadata.generation(deployment)
                && Stream.of("replicas", "updatedReplicas", "availableReplicas")
                        .allMatch(field -> status.number(field) == deployment.number("spec", "replicas"));
    }

    private void assertRuns(int replicas, String tag) {
        JsonObject signed = cluster.signed(Kind.DEPLOYMENT, "web");
        assertThat(cluster.natives.replicas.getOrDefault(WEB, List.of()))
                .hasSize(replicas)
                .allMatch(replica -> replica.revision() == signed.number("revision"));
        if (replicas > 0) {
            assertThat(signed.text("image")).startsWith("nginx:" + tag + "@");
            assertThat(cluster.natives.values.get(
                            signed.children("setup", "projections").getFirst().text("secret")))
                    .contains("v" + tag);
        }
    }

    @Test
    void the_next_operator_signs_what_a_dead_one_only_stored() {
        Queue<Runnable> unfinished = new ArrayDeque<>();
        cluster.failOver(unfinished::add);
        write(2, "1");
        cluster.pass();
        unfinished.remove().run();
        cluster.pass();
        assertThat(cluster.natives.values).hasSize(1);
        assertThat(cluster.natives.signed).isEmpty();

        cluster.failOver(Runnable::run);
        write(2, "2");
        cluster.settle();
        assertRuns(2, "2");

        // The old signer was only frozen, and completes its outdated change.
        unfinished.remove().run();
        cluster.settle();
        assertRuns(2, "2");
    }

    @Test
    void without_a_majority_nothing_is_signed() {
        write(2, "1");
        cluster.settle();
        cluster.delete(Kind.DEPLOYMENT, "web");
        cluster.hasMajority = false;

        assertThatThrownBy(cluster::pass).hasMessage("no majority");
        assertRuns(2, "1");
    }

    @Test
    void a_lost_object_stops_nothing_and_keeps_its_secrets_and_history() {
        write(2, "1");
        cluster.settle();
        cluster.lost.add(SimulatedCluster.key(Kind.DEPLOYMENT, "web"));
        cluster.settle();
        cluster.now = cluster.now.plusSeconds(7200);
        cluster.settle();

        assertRuns(2, "1");
        assertThat(cluster.names(Kind.REPLICA_SET)).hasSize(1);
        assertThat(cluster.problems).singleElement().asString().startsWith("deployments/default/web is missing");
    }

    @Test
    void a_change_that_needs_more_signatures_is_proposed_once() {
        cluster.natives.needsApproval = true;
        write(1, "1");
        cluster.settle();
        assertThat(condition(cluster.get(Kind.DEPLOYMENT, "web"), "AwaitingApproval")
                        .text("message"))
                .isEqualTo("network approve " + WEB);
        assertThat(cluster.natives.log).hasSize(2);
        assertThat(isRolledOut()).isFalse();

        cluster.natives.approveAll();
        cluster.settle();

        assertThat(isRolledOut()).isTrue();
        assertThat(condition(cluster.get(Kind.DEPLOYMENT, "web"), "AwaitingApproval"))
                .isEmpty();
        assertThat(cluster.natives.log).hasSize(2);
    }

    @Test
    void edits_and_failovers_during_rollouts_never_report_success_early() {
        var random = new Random(1);
        int replicas = 3;
        int tag = 0;
        write(replicas, "0");
        for (int round = 0; round < 150; round++) {
            switch (random.nextInt(12)) {
                case 0 -> write(replicas, Integer.toString(tag = random.nextInt(4)));
                case 1 -> write(replicas = random.nextInt(5), Integer.toString(tag));
                case 2 -> cluster.failOver(Runnable::run);
                default -> cluster.natives.advance(cluster.now);
            }
            cluster.pass();
            if (isRolledOut()) {
                assertRuns(replicas, Integer.toString(tag));
            }
        }
        cluster.settle();

        assertThat(isRolledOut()).isTrue();
        assertThat(cluster.store.list(Kind.REPLICA_SET, ""))
                .hasSize(4)
                .extracting(set -> Annotations.of(set, "deployment.kubernetes.io/revision"))
                .doesNotHaveDuplicates();
    }

    @Test
    void scaling_a_stateful_set_waits_for_its_update() {
        String db = instance(Kind.STATEFUL_SET, "db");
        cluster.apply(workload("StatefulSet", "db", "replicas: 3", "", ""));
        cluster.settle();
        cluster.apply(workload("StatefulSet", "db", "replicas: 3", "", "image: 'nginx:2'"));
        cluster.step();
        cluster.patch(Kind.STATEFUL_SET, "db", "{\"spec\": {\"replicas\": 4}}");
        cluster.pass();
        cluster.pass();
        assertThat(cluster.natives.log.getLast()).isEqualTo("apply " + db);

        cluster.settle();

        assertThat(cluster.get(Kind.STATEFUL_SET, "db").number("status", "updatedReplicas"))
                .isEqualTo(4);
    }

    @Test
    void cron_runs_during_a_failover_appear_once() {
        String backup = instance(Kind.CRON_JOB, "backup");
        cluster.apply("""
                kind: CronJob
                metadata: {name: backup}
                spec:
                  schedule: "* * * * *"
                  successfulJobsHistoryLimit: 2
                  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
                """);
        cluster.settle();
        cluster.natives.begin(backup, cluster.now);
        cluster.pass();
        assertThat(cluster.get(Kind.CRON_JOB, "backup").children("status", "active"))
                .hasSize(1);

        // No operator node is online for two more runs.
        for (int run = 2; run <= 3; run++) {
            cluster.now = cluster.now.plusSeconds(60);
            cluster.natives.end(backup, 0, cluster.now);
            cluster.natives.begin(backup, cluster.now);
        }
        cluster.natives.end(backup, 0, cluster.now);
        cluster.failOver(Runnable::run);
        cluster.settle();

        assertThat(cluster.names(Kind.JOB)).containsExactly("backup-2", "backup-3");
        assertThat(cluster.names(Kind.POD)).containsExactly("backup-2-2", "backup-3-3");
        assertThat(condition(cluster.get(Kind.JOB, "backup-3"), "Complete").text("status"))
                .isEqualTo("True");
        assertThat(cluster.natives.log).containsExactly("apply " + backup);

        cluster.delete(Kind.JOB, "backup-3");
        cluster.settle();
        assertThat(cluster.names(Kind.JOB)).containsExactly("backup-2");
    }
}
