package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Follows the page on Helm on two nodes, with the unmodified chart of `helm create`.
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("kubernetes")
class HelmPageIT {
    @TempDir
    Path temp;

    private KubernetesPages reader;

    @ParameterizedTest
    @CsvSource({"helm-4, kubectl-1.34", "helm-3, kubectl-1.31"})
    void the_chart_is_installed_tested_upgraded_rolled_back_and_uninstalled(String helm, String kubectl)
            throws Exception {
        KubernetesPrograms.path(helm);
        List<ConsoleBlock> blocks = KubernetesPages.blocks("docs/helm.md");
        assertThat(blocks).hasSize(5);
        try (var network = new ContainerNetwork(temp, 2)) {
            reader = new KubernetesPages(network, temp.resolve("reader"), helm, kubectl);
            KubernetesPages.importImage(network, ContainerNetwork.image("busybox"), "busybox");
            for (String version : List.of("1.16.0", "1.27")) {
                KubernetesPages.importImage(network, nginx(version), "nginx:" + version);
            }

            reader.startComponent();
            reader.follow(blocks.get(0));
            assertRuns("1.16.0", 1);
            reader.follow(blocks.get(1));
            assertThat(reader.run("kubectl logs shop-web-test-connection")).contains("'index.html' saved");
            assertThat(reader.run("helm template shop ./web | mycelium deploy -f - --dry-run"))
                    .contains("deployment.apps/shop-web unchanged (dry run)");

            reader.follow(blocks.get(2));
            assertRuns("1.27", 3);
            assertThat(reader.run("kubectl get pods -o jsonpath='{.items[*].spec.nodeName}'"))
                    .contains("founder", "node1");

            reader.follow(blocks.get(3));
            assertRuns("1.16.0", 1);

            reader.follow(blocks.get(4));
            reader.awaitOutput("kubectl get deployments,replicasets,pods,services,secrets -o name", "");
            network.awaitGone("");
        }
    }

    /// Like the official image, it has its version in a variable.
    private String nginx(String version) throws Exception {
        String layout = "nginx-" + version;
        reader.run("cp -r '%s' %2$s && umoci config --image %2$s:latest --config.env NGINX_VERSION=%3$s"
                .formatted(ContainerNetwork.image("nginx"), layout, version));
        return reader.directory.resolve(layout).toString();
    }

    private void assertRuns(String version, int replicas) throws Exception {
        reader.run("kubectl rollout status deployment/shop-web --timeout=3m");
        for (String pod : reader.awaitPods("app.kubernetes.io/instance=shop,pod-template-hash", replicas)) {
            assertThat(reader.run("kubectl exec %s -- sh -c 'echo $NGINX_VERSION; wget -qO- shop-web'".formatted(pod)))
                    .isEqualTo(version + "\n<h1>Welcome to nginx!</h1>");
        }
    }
}
