package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;

/// A reader of the Kubernetes pages, who works in one directory on the founder's host.
final class KubernetesPages {
    final Path directory;

    private final NodeProcess founder;
    private final DocumentedNodes shell;

    /// @param programs those that the reader has, such as `helm-4`
    KubernetesPages(ContainerNetwork network, Path directory, String... programs) throws IOException {
        this.founder = network.nodes.getFirst();
        this.directory = Files.createDirectories(directory);
        String kubeconfig = directory.resolve("mycelium.kubeconfig").toString();
        shell = new DocumentedNodes(directory, NodeProcess.dist(), Map.of("KUBECONFIG", kubeconfig));
        Files.createSymbolicLink(
                Files.createDirectories(directory.resolve("home/.mycelium")).resolve("node"), founder.home);
        for (String name : programs) {
            Path program = KubernetesPrograms.path(name);
            Path script = directory.resolve("bin").resolve(program.getFileName().toString());
            Files.writeString(
                    script, """
                    #!/bin/sh
                    exec %s env -i -C '%2$s' HOME='%2$s/home' PATH=/usr/bin:/bin KUBECONFIG='%3$s' '%4$s' "$@"
                    """.formatted(String.join(" ", network.host(0).prefix()), directory, kubeconfig, program));
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        }
    }

    static List<ConsoleBlock> blocks(String page) throws IOException {
        List<ConsoleBlock> blocks = ConsoleBlock.of(ForeignPeers.checkout().resolve(page));
        assertThat(blocks).allMatch(ConsoleBlock::isRun);
        return blocks;
    }

    /// @param layout the directory of an OCI layout
    static void importImage(ContainerNetwork network, String layout, String name) throws IOException {
        network.nodes.getFirst().send("component", "load", "containers").ok();
        network.container("import", layout, name).ok();
    }

    /// A person types slowly enough for the component to start. A test does not.
    void startComponent() throws Exception {
        run("mycelium network direct kubernetes");
        TestNetwork.awaitActive(founder, "kubernetes");
    }

    void connect() throws Exception {
        startComponent();
        run("mycelium kubeconfig >mycelium.kubeconfig");
    }

    /// Saves the first YAML block of a page.
    void save(String page, String file) throws IOException {
        String text = Files.readString(ForeignPeers.checkout().resolve(page));
        Files.writeString(directory.resolve(file), text.split("```yaml\n", 2)[1].split("```", 2)[0]);
    }

    void follow(ConsoleBlock block) throws Exception {
        assertNone(shell.run(block));
    }

    /// Follows a block on another host, which knows a node as oak.
    void follow(ConsoleBlock block, Host client, Host node) throws Exception {
        List<String> problems = new PageReader().follow(block, (command, output) -> {
            String line = command.replace("oak", node.address()) + " || true";
            output.addAll(client.run("env", "-i", "-C", directory.toString(), "sh", "-c", line)
                    .lines()
                    .toList());
            return 0;
        });
        assertNone(problems);
    }

    private void assertNone(List<String> problems) throws Exception {
        if (!problems.isEmpty()) {
            fail("%s%n%s", problems, run("kubectl get all,events -A; mycelium services; true"));
        }
    }

    /// @return its output and errors
    String run(String command) throws Exception {
        return run(command, 0);
    }

    String run(String command, int exit) throws Exception {
        List<String> output = new ArrayList<>();
        assertThat(shell.run(command, output))
                .as("%s: %s", command, String.join("\n", output))
                .isEqualTo(exit);
        return String.join("\n", output);
    }

    void awaitOutput(String command, String expected) {
        await().atMost(SOON).untilAsserted(() -> assertThat(run(command)).isEqualTo(expected));
    }

    /// The names of the pods that a selector matches, once so many are left.
    List<String> awaitPods(String selector, int count) throws Exception {
        String list = "kubectl get pods -l %s -o jsonpath='{.items[*].metadata.name}'".formatted(selector);
        awaitOutput(list + " | wc -w", Integer.toString(count));
        return List.of(run(list).split(" "));
    }
}
