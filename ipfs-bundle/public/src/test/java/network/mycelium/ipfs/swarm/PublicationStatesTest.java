package network.mycelium.ipfs.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.ipfs.swarm.PublicationStates.Stage;
import org.junit.jupiter.api.Test;

class PublicationStatesTest {
    private static final Publication ROOT = Publication.parse("bafkqaaa");
    private static final Set<Stage> SERVED = Set.of(Stage.ANNOUNCING, Stage.ANNOUNCED);

    private final AtomicLong nanos = new AtomicLong();
    private final PublicationStates states = new PublicationStates(nanos::get);

    @Test
    void a_root_is_announced_only_while_it_is_served_and_again_before_its_record_expires() {
        states.retain(Set.of(ROOT));
        assertThat(states.due(SERVED)).isEmpty();
        states.served(ROOT);
        assertThat(states.due(SERVED)).containsExactly(ROOT);

        states.notAnnounced(ROOT, "offline");
        states.notAnnounced(ROOT, "offline");
        assertThat(states.untilDue(SERVED)).hasSeconds(10);
        states.announced(ROOT, 20, Duration.ofHours(22));
        assertThat(states.due(SERVED)).isEmpty();
        nanos.addAndGet(Duration.ofHours(22).toNanos());
        assertThat(states.due(SERVED)).containsExactly(ROOT);

        states.notServed(ROOT, "no-export");
        states.announced(ROOT, 20, Duration.ZERO);
        states.repeat(_ -> true);
        assertThat(states.due(SERVED)).isEmpty();
    }
}
