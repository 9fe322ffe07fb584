package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node with a tenth of a CPU, as on a busy Raspberry Pi.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("conditions")
@Tag("smoke")
@Tag("small")
class SmallNodeIT {
    @TempDir
    Path temp;

    @Test
    void it_creates_a_network_loads_spores_at_the_first_try_and_stores_a_key() throws Exception {
        try (var network = new TestNetwork(temp).under(Condition.SMALL)) {
            NodeProcess node = network.founder();

            // Unlike a directive, this command is not repeated after a failure.
            node.send("component", "load", "spores").ok();
            TestNetwork.awaitVoters(node, 1);
            node.send("spore", "put", "test/key", "kept").ok();

            assertThat(node.send("spore", "get", "test/key").ok().out()).contains("kept");
            assertThat(rows(node, "component", "history", "spores"))
                    .singleElement()
                    .asString()
                    .contains("LOADED");
        }
    }
}
