package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Http;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Follows the page on the Kubernetes API on two nodes. Its workload then gets a node port, a NetworkPolicy and a
/// quota.
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("kubernetes")
class KubernetesPageIT {
    private static final String KUBECTL = "kubectl-1.34";
    private static final String WELCOME = "<h1>Welcome to nginx!</h1>";
    private static final String REFUSED = "refused";
    private static final int NODE_PORT = 30_080;

    @TempDir
    Path temp;

    private KubernetesPages reader;

    @Test
    void the_page_works_and_node_ports_policies_and_quotas_take_effect() throws Exception {
        KubernetesPrograms.path(KUBECTL);
        List<ConsoleBlock> blocks = KubernetesPages.blocks("docs/kubernetes.md");
        assertThat(blocks).hasSize(2);
        try (var network = new ContainerNetwork(temp, 2)) {
            reader = new KubernetesPages(network, temp.resolve("reader"), KUBECTL);
            KubernetesPages.importImage(network, ContainerNetwork.image("nginx"), "nginx");
            Host laptop = network.laboratory.add();
            List<Host> nodes = List.of(network.host(0), network.host(1));
            reader.startComponent();
            reader.follow(blocks.getFirst());

            reader.run("kubectl create service nodeport web --tcp=80:80 --node-port=" + NODE_PORT);
            awaitNodePorts(laptop, nodes, WELCOME);
            assertPolicyIsolates(laptop, nodes);
            assertQuotaLimits();

            reader.follow(blocks.getLast());
            await().atMost(SOON).ignoreExceptions().until(() -> podsSeenFrom(laptop, nodes.getFirst()) == 5);
        }
    }

    private void assertPolicyIsolates(Host laptop, List<Host> nodes) throws Exception {
        for (String client : List.of("friend", "stranger")) {
            reader.run("kubectl create deployment %s --image nginx".formatted(client));
        }
        awaitAnswers("stranger", WELCOME);
        Files.writeString(reader.directory.resolve("policy.yaml"), """
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: web}
                spec:
                  podSelector: {matchLabels: {app: web}}
                  ingress: [{from: [{podSelector: {matchLabels: {app: friend}}}]}]
                """);
        reader.run("kubectl apply -f policy.yaml");
        awaitAnswers("stranger", REFUSED);
        awaitAnswers("friend", WELCOME);
        awaitNodePorts(laptop, nodes, REFUSED);

        reader.run("kubectl delete -f policy.yaml");
        awaitAnswers("stranger", WELCOME);
        awaitNodePorts(laptop, nodes, WELCOME);
    }

    /// Waits until the Service and both of its pods give a client this answer.
    private void awaitAnswers(String client, String expected) throws Exception {
        reader.run("kubectl rollout status deployment/%s --timeout=3m".formatted(client));
        String pods = reader.run("kubectl get pods -l app=web -o jsonpath='{.items[*].status.podIP}'");
        reader.awaitOutput(
                "kubectl exec deployment/%s -- sh -c 'for to in web %s; do timeout 3 wget -qO- $to 2>/dev/null || echo %s; done'"
                        .formatted(client, pods, REFUSED),
                String.join("\n", expected, expected, expected));
    }

    private static void awaitNodePorts(Host laptop, List<Host> nodes, String expected) {
        for (Host node : nodes) {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(nodePort(laptop, node)).isEqualTo(expected));
        }
    }

    private static String nodePort(Host laptop, Host node) {
        var address = new InetSocketAddress(node.address(), NODE_PORT);
        try {
            return laptop.call(() -> Http.get(address, "/", Duration.ofSeconds(3)))
                    .strip();
        } catch (IOException e) {
            return REFUSED;
        }
    }

    private void assertQuotaLimits() throws Exception {
        reader.run("kubectl create quota pods --hard=pods=5");
        reader.awaitOutput("kubectl get quota pods -o jsonpath={.status.used.pods}", "4");
        assertThat(reader.run("kubectl scale deployment web --replicas 4", 1)).contains("exceeded quota: pods");
        reader.run("kubectl scale deployment web --replicas 3");
        reader.awaitOutput("kubectl get deployment web -o jsonpath={.status.readyReplicas}", "3");
        reader.awaitOutput("kubectl get quota pods -o jsonpath={.status.used.pods}", "5");
        assertThat(reader.run("kubectl create deployment more --image nginx", 1))
                .contains("exceeded quota: pods");
    }

    /// The page's host name exists nowhere, so the file gets the node's address. kubectl's `--server` would also drop
    /// the name that it expects in the certificate.
    private long podsSeenFrom(Host laptop, Host node) throws IOException {
        Path kubeconfig = reader.directory.resolve("ash.kubeconfig");
        Files.writeString(kubeconfig, Files.readString(kubeconfig).replace("ash.example.org", node.address()));
        return laptop.run(
                        "env",
                        "-i",
                        KubernetesPrograms.path(KUBECTL).toString(),
                        "--kubeconfig=" + kubeconfig,
                        "--cache-dir=" + temp.resolve("cache"),
                        "get",
                        "pods",
                        "-o=name")
                .lines()
                .count();
    }
}
