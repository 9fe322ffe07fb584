package __name__.provider;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// __Name__ on a network of real nodes, each a process. `mvn verify` runs this; `mycelium dev` does not.
class __Name__IT {
    @TempDir
    Path temp;

    @Test
    void all_members_run_what_is_directed() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            // The api and the libraries.
            for (String jar : Files.readString(Path.of("target/runtime.classpath")).split(File.pathSeparator)) {
                network.publish(all.getFirst(), Path.of(jar));
            }
            network.publish(all.getFirst(), Path.of("target/__name__.provider-1.0.0.jar"));
            TestNetwork.direct(all.getFirst(), "__name__");
            for (NodeProcess node : all) {
                await().atMost(SOON)
                        .until(() -> node.send("__name__", "answer", "why?").out().contains("heard: why?"));
            }
        }
    }
}
