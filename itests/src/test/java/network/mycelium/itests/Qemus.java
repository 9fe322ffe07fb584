package network.mycelium.itests;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;

/// The QEMUs of one test, in whatever namespaces they are. Other tests have some at the same time.
///
/// @param begun when the test did
/// @param deployments whose machines they run
record Qemus(Instant begun, String... deployments) {
    /// Hosts whose standbys do not take a busy test machine for a dead node.
    static ContainerNetwork hosts(Path temp, int size) throws Exception {
        var nodes = new TestNetwork(temp);
        nodes.set("network.mycelium.ram", "failure.timeout.millis = 3000");
        return new ContainerNetwork(temp, size, nodes);
    }

    List<ProcessHandle> running() {
        return ProcessHandle.allProcesses()
                .filter(process -> isOurs(process.info().commandLine().orElse("")))
                .filter(process -> process.info().startInstant().orElse(begun).isAfter(begun))
                .toList();
    }

    private boolean isOurs(String command) {
        return command.contains("qemu-system")
                && Stream.of(deployments).anyMatch(name -> command.contains("-name " + name + "-"));
    }
}
