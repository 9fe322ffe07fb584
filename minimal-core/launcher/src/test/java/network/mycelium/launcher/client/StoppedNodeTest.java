package network.mycelium.launcher.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoppedNodeTest {
    @Test
    void who_stops_a_node_waits_for_the_process_that_its_home_names(@TempDir Path home) throws Exception {
        assertEquals(Optional.empty(), StoppedNode.by(List.of("node", "stop"), home));

        ProcessHandle self = ProcessHandle.current();
        Files.createDirectory(home.resolve("run"));
        Files.writeString(home.resolve("run/lock"), Long.toString(self.pid()));

        assertEquals(Optional.of(self), StoppedNode.by(List.of("node", "stop"), home));
        assertEquals(Optional.of(self), StoppedNode.by(List.of("node:stop", "--json"), home));
        for (List<String> other : List.of(
                List.of("node", "stop", "--help"),
                List.of("node", "restart"),
                List.of("network", "on", "a", "node", "stop"))) {
            assertEquals(Optional.empty(), StoppedNode.by(other, home));
        }
    }
}
