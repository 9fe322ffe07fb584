package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member does not keep another one from stopping in order.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("hostile")
class HostileStopIT {
    private static final List<String> PROTOCOLS = List.of(
            "/mycelium/audit/1.0.0",
            "/mycelium/blobs/1.0.0",
            "/mycelium/join/2.0.0",
            "/mycelium/sealed/1.0.0",
            "/mycelium/shell/1.0.0",
            "/mycelium/statements/2.0.0");

    @Test
    void a_request_of_each_protocol_that_comes_byte_by_byte(@TempDir Path temp) throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            NodeProcess victim = all.getFirst();
            NodeProcess hostile = all.getLast();
            hostile.use(attack(TestNetwork.peer(victim)).write(temp.resolve("jars")), temp.resolve("repository"));
            hostile.send("component", "load", "attack").ok();

            victim.send("node", "stop").ok();

            assertThat(victim.awaitExit()).isZero();
            assertThat(victim.home.resolve("log/node.0.log")).content().doesNotContain("did not stop");
            assertThat(Files.exists(victim.home.resolve("run/control"), LinkOption.NOFOLLOW_LINKS))
                    .as("the control socket, which is among the last to go")
                    .isFalse();
        }
    }

    /// Says on each stream that 127 bytes follow, and sends one a second: so it is never silent for too long.
    private static TestBundle attack(String victim) {
        TestBundle bundle = TestBundle.named("test.attack", "1.0.0")
                .component("attack")
                .activator("""
                var host = context.getService(context.getServiceReference(network.mycelium.libp2p.Host.class));
                for (String protocol : "%s".split(" ")) {
                    // With a second protocol it waits until the first is agreed.
                    var stream = host.open(network.mycelium.libp2p.PeerId.parse("%s"), protocol, "/other");
                    java.util.concurrent.Callable<Void> dripping = () -> {
                        while (true) {
                            stream.write(new byte[] {127}, 0, 1);
                            Thread.sleep(1000);
                        }
                    };
                    Thread.startVirtualThread(new java.util.concurrent.FutureTask<>(dripping));
                }""".formatted(String.join(" ", PROTOCOLS), victim), "");
        bundle.add("Import-Package", "network.mycelium.libp2p;version=\"[1,10)\"");
        return bundle;
    }
}
