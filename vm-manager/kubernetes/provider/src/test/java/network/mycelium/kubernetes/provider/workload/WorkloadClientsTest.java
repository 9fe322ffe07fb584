package network.mycelium.kubernetes.provider.workload;

import static network.mycelium.kubernetes.core.workload.SimulatedCluster.instance;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.MemoryStore;
import network.mycelium.kubernetes.core.workload.SimulatedCluster;
import network.mycelium.kubernetes.core.workload.SimulatedContainers;
import network.mycelium.kubernetes.core.workload.control.WorkloadController;
import network.mycelium.kubernetes.core.workload.policy.WorkloadPolicy;
import network.mycelium.kubernetes.core.workload.sign.Signer;
import network.mycelium.kubernetes.provider.server.TestApiServer;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.testkit.kubernetes.Kubectl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The genuine kubectl and Helm wait for the status that the controller derives from [SimulatedContainers].
@Tag("slow")
class WorkloadClientsTest {
    @TempDir
    Path temp;

    private final SimulatedContainers natives = new SimulatedContainers();
    private TestApiServer server;
    private ControlLoop loop;

    @BeforeEach
    void start() throws Exception {
        server = new TestApiServer(temp, new MemoryStore(), new WorkloadPolicy(natives), (_, _, _) -> {
            throw StatusException.unavailable("no pod runs in this test");
        });
        Clock clock = Clock.systemUTC();
        var controller = new WorkloadController(
                server.store,
                server.writes,
                natives,
                new Signer(natives, Runnable::run, Runnable::run, clock, () -> {}),
                clock);
        loop = ControlLoop.every("workloads", Duration.ofMillis(100), () -> {
                    controller.pass();
                    natives.advance(clock.instant());
                })
                .start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        loop.close();
        loop.join();
        server.close();
    }

    private static String run(Kubectl program, String words) throws Exception {
        return program.run(words.split(" ")).ok().out();
    }

    private List<String> images() {
        return natives.deployments().stream()
                .map(each -> each.signed().text("image").split("@")[0])
                .filter(image -> !image.isEmpty())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"helm-3", "helm-4"})
    void the_chart_of_helm_create_installs_tests_upgrades_and_rolls_back(String version) throws Exception {
        Kubectl helm = server.program(version);
        run(helm, "create shop");

        assertThat(helm.run("install", "a", "shop", "--wait").ok().err()).doesNotContain("ignored by Mycelium");
        assertThat(run(helm, "test a")).contains("Succeeded");
        run(helm, "upgrade a shop --wait --set image.tag=2 --set replicaCount=3");
        assertThat(images()).contains("nginx:2");
        assertThat(run(helm, "test a")).contains("Succeeded");
        run(helm, "rollback a 1 --wait");
        assertThat(images()).contains("nginx:1.16.0");
        run(helm, "uninstall a --wait");
        assertThat(server.store.list(Kind.DEPLOYMENT, "")).isEmpty();
    }

    @Test
    void kubectl_reports_that_debug_is_absent_and_deletes_all() throws Exception {
        Kubectl kubectl = server.program("kubectl-1.34");
        run(kubectl, "create deployment web --image nginx");
        run(kubectl, "rollout status deployment/web --timeout=60s");
        String pod = instance(Kind.DEPLOYMENT, "web") + "-1";

        assertThat(kubectl.run("debug", pod, "--image=busybox").err()).contains("ephemeral containers are disabled");
        assertThat(kubectl.run("delete", "replicasets", "--all").err()).contains("read-only");
        run(kubectl, "delete all -l app=web --timeout=60s");
        assertThat(server.store.list(Kind.REPLICA_SET, "")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Deployment, replicas: 2", "StatefulSet, replicas: 2", "DaemonSet, minReadySeconds: 1"})
    void kubectl_rolls_out_and_undoes(String kind, String spec) throws Exception {
        Kubectl kubectl = server.program("kubectl-1.34");
        kubectl.runWithInput(
                        "apiVersion: apps/v1\n" + SimulatedCluster.workload(kind, "web", spec, "", ""),
                        "apply",
                        "-f",
                        "-")
                .ok();
        String status = "rollout status %s/web --timeout=60s".formatted(kind);
        run(kubectl, status);
        run(kubectl, "set image %s/web main=nginx:2".formatted(kind));
        run(kubectl, status);
        assertThat(images()).containsExactly("nginx:2");

        assertThat(run(kubectl, "rollout undo %s/web".formatted(kind))).contains("rolled back");
        run(kubectl, status);

        assertThat(images()).containsExactly("nginx");
        assertThat(run(kubectl, "rollout history %s/web".formatted(kind))).containsPattern("(?s)\n2 .*\n3 ");
        run(kubectl, "wait --for=condition=Ready pod -l app=web");
        assertThat(run(kubectl, "describe %s,pods,nodes,storageclasses".formatted(kind)))
                .contains("Controlled By:", "ash", "replicated");
        assertThat(run(kubectl, "get pods")).containsPattern("1/1 +Running +0");
        run(kubectl, "delete pod -l app=web --timeout=60s");
        run(kubectl, "delete %s/web --cascade=foreground --timeout=60s".formatted(kind));
    }
}
