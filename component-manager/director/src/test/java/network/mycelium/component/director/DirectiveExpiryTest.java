package network.mycelium.component.director;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mycelium.component.Directive;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.statement.DirectiveCodec;
import network.mycelium.identity.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No event announces that a directive has expired.
@Tag("slow")
class DirectiveExpiryTest {
    /// A resting director makes only three passes in this time.
    private static final Duration SOON = Duration.ofSeconds(90);

    @Test
    void the_director_does_not_rest_before_an_expiry_and_then_unloads_the_component(@TempDir Path home)
            throws Exception {
        var network = new FakeNetwork(home, 1);
        network.manager.offer("weather", "1.0.0");
        byte[] body = DirectiveCodec.body(Members.directive("weather", "1.0.0", Directive.ALL, 0, null));
        Instant now = Instant.now();
        network.statements.put(
                "directive/weather",
                new Statement(
                        DirectiveCodec.KIND, "weather", 1, now, now.plusSeconds(25), body, List.of(network.self)));
        NetworkDirector director = network.director();
        director.start();
        try {
            await().atMost(SOON).until(() -> !network.manager.components().isEmpty());
            int loaded = network.directed.problemReads.get();

            await().atMost(SOON)
                    .until(() -> network.directed.problemReads.get() > loaded + 4 * DirectorLoop.PASSES_AFTER_EVENT);
            network.statements.clear();

            await().atMost(SOON).until(() -> network.manager.components().isEmpty());
        } finally {
            director.deactivate();
        }
    }
}
