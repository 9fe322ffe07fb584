package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Follows the pages on manifests and on Ingress on two nodes, and reaches the pods of both with kubectl.
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("kubernetes")
class ManifestsPageIT {
    private static final String MANIFESTS = "docs/manifests.md";
    private static final String INGRESS = "docs/ingress.md";
    private static final String KUBECTL = "kubectl-1.34";

    @TempDir
    Path temp;

    private KubernetesPages reader;

    private void prepare(ContainerNetwork network) throws Exception {
        reader = new KubernetesPages(network, temp.resolve("reader"), KUBECTL);
        KubernetesPages.importImage(network, ContainerNetwork.image("busybox"), "busybox");
        reader.save(MANIFESTS, "site.yaml");
    }

    @Test
    void manifests_are_deployed_and_their_pods_are_reached_on_every_node() throws Exception {
        KubernetesPrograms.path(KUBECTL);
        List<ConsoleBlock> blocks = KubernetesPages.blocks(MANIFESTS);
        try (var network = new ContainerNetwork(temp, 2)) {
            prepare(network);
            assertThat(reader.run("mycelium deploy -f site.yaml", 1)).contains("network direct kubernetes");
            reader.connect();
            assertThat(reader.run(
                            "(cat site.yaml; printf -- '---\\napiVersion: v1\\nkind: Widget\\n') | mycelium deploy -f -",
                            1))
                    .contains("no matches for kind \"Widget\"", "Nothing was changed.");

            reader.follow(blocks.getFirst());
            assertThat(reader.run("kubectl get pods -o jsonpath='{.items[*].spec.nodeName}'")
                            .split(" "))
                    .containsExactlyInAnyOrder("founder", "node1");
            for (String pod : reader.awaitPods("app=site", 2)) {
                assertStreams(pod);
                assertForwardsToLoopback(network, pod);
            }
            assertThat(reader.run("mycelium network audit")).contains("exec pods/default/site-", "port-forward pods/");

            reader.follow(blocks.getLast());
            network.awaitGone("site");
        }
    }

    private void assertStreams(String pod) throws Exception {
        assertThat(reader.run("echo typed | kubectl exec -i %s -- sh -c 'cat; exit 7'".formatted(pod), 7))
                .isEqualTo("typed\ncommand terminated with exit code 7");
        // The input of script stays open, because its end would be typed into the terminal.
        assertThat(reader.run(
                        "mkfifo %1$s.in; script -qec 'stty cols 100 rows 30; kubectl exec -it %1$s -- stty size' /dev/null <>%1$s.in"
                                .formatted(pod)))
                .contains("30 100");
        reader.run(
                "head -c 3000000 /dev/urandom >sent && kubectl cp sent %1$s:/srv && kubectl cp %1$s:srv returned && cmp sent returned"
                        .formatted(pod));
        reader.run("kubectl exec %s -- wget -qO- 127.0.0.1:8080/absent".formatted(pod), 1);
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(reader.run("kubectl logs --tail=5 " + pod)).contains("response:404"));
    }

    private void assertForwardsToLoopback(ContainerNetwork network, String pod) throws Exception {
        reader.run("kubectl exec %s -- sh -c 'httpd -p 127.0.0.1:9000 -h /www >/dev/null 2>&1'".formatted(pod));
        Path errors = temp.resolve(pod + ".errors");
        Process forward = new ProcessBuilder(
                        reader.directory.resolve("bin/kubectl").toString(), "port-forward", pod, ":9000", ":9001")
                .redirectError(errors.toFile())
                .start();
        try {
            List<InetSocketAddress> ports = forward.inputReader()
                    .lines()
                    .filter(line -> line.contains("127.0.0.1"))
                    .limit(2)
                    .map(line -> new InetSocketAddress("127.0.0.1", Integer.parseInt(line.replaceAll(".*:| ->.*", ""))))
                    .toList();
            for (int i = 0; i < 3; i++) {
                assertThat(network.ask(0, ports.getFirst(), "/")).isEqualTo("hello");
            }
            reader.run("%s nc 127.0.0.1 %d </dev/null || true"
                    .formatted(
                            String.join(" ", network.host(0).prefix()) + " busybox",
                            ports.getLast().getPort()));
            await().atMost(SOON)
                    .untilAsserted(
                            () -> assertThat(Files.readString(errors)).contains("Cannot connect to localhost:9001"));
        } finally {
            forward.destroyForcibly();
        }
    }

    @Test
    void an_ingress_is_served_on_every_node_and_gets_its_certificate_without_a_restart() throws Exception {
        KubernetesPrograms.path("traefik");
        List<ConsoleBlock> blocks = KubernetesPages.blocks(INGRESS);
        assertThat(blocks).hasSize(5);
        try (var network = new ContainerNetwork(temp, 2)) {
            prepare(network);
            KubernetesPages.importImage(network, ContainerNetwork.image("traefik"), "traefik:v3.7");
            reader.save(INGRESS, "ingress.yaml");
            reader.connect();
            reader.run("mycelium deploy -f site.yaml");
            reader.run(
                    "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop.example.org -addext subjectAltName=DNS:shop.example.org -keyout tls.key -out tls.crt");
            Host laptop = network.laboratory.add();

            reader.follow(blocks.get(0));
            for (Host node : List.of(network.host(0), network.host(1))) {
                reader.follow(blocks.get(1), laptop, node);
            }
            assertThat(reader.run("kubectl get ingress"))
                    .contains(network.host(0).address(), network.host(1).address());
            assertThat(reader.run("kubectl describe ingress site")).contains("the Secret \"site-tls\" does not exist");
            String pods = "kubectl -n kube-system get pods -o jsonpath='{.items[*].metadata.uid} {..restartCount}'";
            String before = reader.run(pods);

            reader.follow(blocks.get(2));
            reader.follow(blocks.get(3), laptop, network.host(1));
            assertThat(reader.run(pods)).isEqualTo(before);

            reader.follow(blocks.get(4));
            network.awaitGone("ingress-traefik");
            await().atMost(SOON).until(() -> listeners(network.host(1)).isEmpty());
        }
    }

    private static String listeners(Host node) throws IOException {
        return node.run("ss", "-Hltn", "src", node.address() + ":443").strip();
    }
}
