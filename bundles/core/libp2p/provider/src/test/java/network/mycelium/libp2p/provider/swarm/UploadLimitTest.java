package network.mycelium.libp2p.provider.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.yamux.Uplink;
import network.mycelium.wire.TimedInput;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class UploadLimitTest {
    private static final String PROTOCOL = "/test/copy";
    private static final int SIZE = 300_000;

    @Test
    void a_message_stays_under_the_limit_and_is_not_abandoned_for_taking_longer_than_its_timeout() throws IOException {
        var uplink = new Uplink();
        uplink.limit(50_000);
        try (var two = new TwoSwarms();
                Swarm sender = new Swarm(TwoSwarms.key(), Settings.DEFAULT, new PeerBook(), uplink).start()) {
            two.b.handle(PROTOCOL, stream -> {
                var in = new TimedInput(stream, Duration.ZERO, Duration.ofSeconds(4));
                stream.output().write(in.readNBytes(SIZE).length == SIZE ? 1 : 0);
            });
            long begin = System.nanoTime();

            try (Stream stream = sender.connect(two.b.id(), two.b.addresses()).open(PROTOCOL)) {
                stream.trafficClass(TrafficClass.BULK).write(new byte[SIZE], 0, SIZE);
                assertThat(stream.input().read()).isEqualTo(1);
            }

            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofSeconds(5));
        }
    }
}
