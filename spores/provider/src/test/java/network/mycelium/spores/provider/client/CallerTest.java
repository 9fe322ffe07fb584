package network.mycelium.spores.provider.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import network.mycelium.node.Fakes;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import network.mycelium.spores.provider.raft.TestGroup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallerTest {
    @Test
    void a_request_does_not_wait_out_its_timeout_once_the_component_has_stopped(@TempDir Path temp) throws Exception {
        var asked = new CountDownLatch(1);
        PrimaryGroup gone =
                Fakes.of(PrimaryGroup.class, Map.of("here", _ -> Optional.empty(), "why", _ -> "", "members", _ -> {
                    asked.countDown();
                    return List.of();
                }));
        try (var group = new TestGroup(temp, 1)) {
            GroupCoordination stopping = TestClients.on(group.host(9), gone);
            var request = new FutureTask<>(
                    () -> stopping.within(Duration.ofSeconds(90)).get("a"));
            Thread.ofVirtual().start(request);
            asked.await();

            stopping.close();

            assertThatThrownBy(request::get).hasMessageContaining("the component spores has stopped");
        }
    }
}
