package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Laboratory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/federation-demo.md on two hosts. They share a working directory, in place of copying the files.
@Tag("federation")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FederationPageIT {
    private static final List<String> HOSTS = List.of("alder", "birch");

    @TempDir
    Path temp;

    @Test
    void a_second_network_imports_a_service_and_loses_it_on_revocation() throws Exception {
        Optional<String> missing = ContainerNetwork.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        try (var laboratory = new Laboratory(temp, HOSTS.size());
                var network = new TestNetwork(temp)) {
            List<NodeProcess> nodes = TestNetwork.boot(List.of(
                    () -> network.node(HOSTS.get(0), laboratory.host(0).prefix()),
                    () -> network.node(HOSTS.get(1), laboratory.host(1).prefix())));
            var reader = new PageReader();
            for (ConsoleBlock block : ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/federation-demo.md"))) {
                int host = HOSTS.indexOf(block.machine());
                List<String> prefix = laboratory.host(host).prefix();
                assertThat(reader.follow(block, (command, output) -> run(nodes.get(host), prefix, command, output)))
                        .isEmpty();
            }
        }
    }

    private int run(NodeProcess node, List<String> prefix, String command, List<String> output) throws Exception {
        if (command.startsWith("mycelium deploy")) {
            // The hosts reach no registry.
            node.send("component", "load", "containers").ok();
            node.send("container", "import", ContainerNetwork.image("nginx"), "nginx")
                    .ok();
        }
        List<String> words = new ArrayList<>(prefix);
        words.addAll(List.of("bash", "-c", "cd \"$WORK\"; " + command));
        var builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy"));
        builder.environment()
                .put("WORK", Files.createDirectories(temp.resolve("work")).toString());
        builder.environment().put("MYCELIUM_HOME", node.home.toString());
        builder.environment().merge("PATH", NodeProcess.dist().toString(), (old, dist) -> dist + ":" + old);
        Process process = builder.start();
        process.getOutputStream().close();
        output.addAll(new String(process.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .toList());
        return process.waitFor();
    }
}
