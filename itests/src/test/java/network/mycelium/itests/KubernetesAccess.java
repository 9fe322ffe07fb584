package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.stream.Stream;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.kubernetes.Kubectl;
import network.mycelium.testkit.kubernetes.KubernetesClient;
import org.json.JSONObject;

/// kubectl, Helm and raw requests for the Kubernetes API of a node.
public record KubernetesAccess(Path kubeconfig) {
    /// Lets the nodes of a network listen on free ports.
    static TestNetwork withFreePorts(TestNetwork network) {
        return network.set("network.mycelium.kubernetes", "port = 0").set("network.mycelium.http", "port = 0");
    }

    /// Waits until the node serves the API, and creates a token.
    ///
    /// @param options of `kubeconfig`
    public static KubernetesAccess open(NodeProcess node, String... options) throws IOException {
        TestNetwork.awaitActive(node, "kubernetes");
        await().atMost(TestNetwork.SOON)
                .untilAsserted(() -> assertThat(status(node).toMap()).containsEntry("ready", true));
        String[] words = Stream.concat(Stream.of("kubernetes", "kubeconfig"), Stream.of(options))
                .toArray(String[]::new);
        Path directory = Files.createTempDirectory(node.home.getParent(), "kubectl");
        return new KubernetesAccess(Files.writeString(
                directory.resolve("kubeconfig"), node.send(words).ok().out()));
    }

    static JSONObject status(NodeProcess node) throws IOException {
        return new JSONObject(node.send("kubernetes", "status", "--json").ok().out());
    }

    /// Skips the test if the program is not installed.
    ///
    /// @param name such as `kubectl-1.34` or `helm-4`
    public Kubectl program(String name) {
        return new Kubectl(KubernetesPrograms.path(name), kubeconfig);
    }

    public KubernetesClient client() throws IOException, GeneralSecurityException {
        return new KubernetesClient(kubeconfig);
    }
}
