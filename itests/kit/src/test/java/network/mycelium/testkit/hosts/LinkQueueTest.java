package network.mycelium.testkit.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LinkQueueTest {
    private static final long MILLI = 1_000_000;
    /// Takes 10 ms of the link.
    private static final int PACKET = 1250;

    private static LinkQueue link(double loss) {
        return new LinkQueue(1_000_000, Duration.ofMillis(500), Duration.ofMillis(50), loss, new SplittableRandom(1));
    }

    @Test
    void a_burst_arrives_at_the_rate_of_the_link_until_the_queue_is_full() {
        LinkQueue link = link(0);
        long[] arrivals = LongStream.range(0, 100)
                .flatMap(_ -> link.send(PACKET, 0).stream())
                .toArray();
        assertThat(arrivals).hasSize(51).startsWith(60 * MILLI, 70 * MILLI).endsWith(560 * MILLI);
        assertThat(link.send(PACKET, 1000 * MILLI)).hasValue(1060 * MILLI);
    }

    @Test
    void an_idle_link_loses_its_share_of_packets() {
        LinkQueue link = link(0.005);
        assertThat(LongStream.range(0, 100_000)
                        .filter(i -> link.send(PACKET, i * 20 * MILLI).isEmpty())
                        .count())
                .isBetween(400L, 600L);
    }
}
