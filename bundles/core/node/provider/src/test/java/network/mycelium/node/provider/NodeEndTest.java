package network.mycelium.node.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;

class NodeEndTest {
    @Test
    void the_command_that_ends_a_node_comes_to_its_own_end_first() {
        var stopped = new AtomicBoolean();
        Bundle node = Fakes.of(Bundle.class, Map.of("stop", Fakes.doing(a -> stopped.set(true))));
        var end = new NodeEnd(Fakes.of(BundleContext.class, Map.of("getBundle", a -> node)), Duration.ofHours(1));
        var recorded = new CountDownLatch(1);
        Thread.ofPlatform().start(() -> {
            end.stop();
            try {
                recorded.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException("Nobody interrupts this", e);
            }
        });

        await().during(Duration.ofMillis(500)).until(() -> !stopped.get());
        recorded.countDown();
        await().untilTrue(stopped);
    }

    @Test
    void a_node_that_restarts_takes_no_more_commands_before_it_ends(@TempDir Path home) throws Exception {
        Path run = Files.createDirectory(home.resolve("run"));
        Path control = Files.createFile(run.resolve("control"));
        var stopped = new AtomicBoolean();
        Bundle node = Fakes.of(Bundle.class, Map.of("stop", Fakes.doing(a -> stopped.set(true))));
        BundleContext context =
                Fakes.of(BundleContext.class, Map.of("getProperty", a -> home.toString(), "getBundle", a -> node));

        new NodeEnd(context, Duration.ZERO).restart();

        assertThat(control).doesNotExist();
        assertThat(run.resolve("restart")).exists();
        await().untilTrue(stopped);
    }
}
