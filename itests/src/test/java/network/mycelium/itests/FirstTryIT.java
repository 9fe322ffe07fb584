package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.awaitVersion;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.versions;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An operator's script runs each command once, as soon as the previous one has returned. Nothing is awaited here.
@Tag("network")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FirstTryIT {
    @TempDir
    Path temp;

    @Test
    void a_node_that_says_ready_loads_founds_joins_and_directs_also_after_a_restart() throws Exception {
        try (var network = new TestNetwork(temp);
                var founder = NodeProcess.start(temp.resolve("founder"))) {
            founder.send("component", "load", "greeter").ok();
            network.init(founder);
            String ticket = founder.send("network", "invite").ok().out().strip();
            try (var member = NodeProcess.start(temp.resolve("member"))) {
                member.send("network", "join", ticket, "--name", "member").ok();
                network.publish(founder, "1.0.0");
                direct(founder, "weather");

                founder.terminate();
                try (var again = NodeProcess.start(founder.home)) {
                    network.publish(again, "2.0.0");
                    direct(again, "weather@2.0.0");
                    awaitVersion(List.of(again, member), "2.0.0");
                }
            }
        }
    }

    @Test
    void a_version_can_be_loaded_on_its_node_as_soon_as_it_is_published() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess founder = network.founder();
            for (int major = 1; major <= 10; major++) {
                String version = major + ".0.0";
                network.publish(founder, TestNetwork.weather(version));
                founder.send("component", "load", "weather@" + version).ok();

                assertThat(versions(founder)).contains(version);
                founder.send("component", "unload", "weather@" + version).ok();
            }
        }
    }
}
