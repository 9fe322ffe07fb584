package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CurrentChangeTest {
    @Test
    void a_caller_learns_which_step_of_another_change_it_waits_for(@TempDir Path temp) throws Exception {
        System.clearProperty("test.started");
        try (var bench = new Workbench(temp)) {
            bench.publish(TestBundle.component("a", "1.0.0").activator(Activators.Waits.class));
            var loading = new FutureTask<>(() -> bench.load("a"));
            Thread.ofVirtual().start(loading);
            CurrentChange current = bench.changes.current();
            await().until(() -> current.await(Duration.ZERO).equals(Optional.of("a: starting a 1.0.0")));
            System.setProperty("test.started", "");
            assertThat(current.await(Duration.ofHours(1))).isEmpty();
            loading.get();
        }
    }
}
