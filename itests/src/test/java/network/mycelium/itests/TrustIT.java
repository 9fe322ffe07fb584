package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import network.mycelium.testkit.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Trust as a component of a real node.
@Tag("network")
class TrustIT {
    @TempDir
    Path temp;

    @Test
    @Tag("smoke")
    void components_of_publishers_who_are_not_trusted_enough_are_refused_until_the_settings_say_otherwise()
            throws Exception {
        try (var node = NodeProcess.start(temp.resolve("home"))) {
            node.awaitReady();
            // First, for a component that runs hears of its settings a moment later.
            assertThat(node.run("node", "config", "network.mycelium.trust", "publishers=greeter=0.9")
                            .exit())
                    .isZero();
            assertThat(node.run("component", "load", "trust").exit()).isZero();
            NodeProcess.Answer refused = node.run("component", "load", "greeter");
            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.err()).contains("greeter", "may not be loaded", "needs 0.90");
            assertThat(node.run("node", "config", "network.mycelium.trust", "publishers=greeter=0.1")
                            .exit())
                    .isZero();
            assertThat(node.run("component", "load", "greeter").ok().err()).isEmpty();
            assertThat(node.run("trust", "list").out()).contains("12D3KooW");
            assertThat(node.run("component", "unload", "trust").exit()).isZero();
            assertThat(node.run("trust", "list").exit()).isNotZero();
        }
    }
}
